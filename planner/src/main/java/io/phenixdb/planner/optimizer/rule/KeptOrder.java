package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;

/**
 * Preserves the order of a subquery or view in an outer query without ORDER BY, as PostgreSQL does:
 * {@code SELECT * FROM (SELECT ... ORDER BY x) AS t}. A sort that has no effect is omitted.
 * Stateless.
 */
final class KeptOrder {
  private KeptOrder() {}

  /** The plan without sorts whose order is lost. */
  static RelNode of(RelNode plan) {
    return of(plan, true);
  }

  private static RelNode of(RelNode rel, boolean wanted) {
    if (rel instanceof Sort sort && sort.fetch == null && sort.offset == null && !wanted) {
      return of(sort.getInput(), false);
    }
    boolean passedOn =
        rel instanceof LockRows
            || RowOrder.useBy(rel) != RowOrder.Use.NONE
            || (wanted && RowOrder.isKeptBy(rel));
    List<RelNode> inputs = new ArrayList<>();
    rel.getInputs().forEach(input -> inputs.add(of(input, passedOn && inputs.isEmpty())));
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }
}
