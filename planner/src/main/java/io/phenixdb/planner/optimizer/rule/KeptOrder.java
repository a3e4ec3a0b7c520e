package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.optimizer.adapter.segment.OptimizerBarrier;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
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
        switch (rel) {
          // A window keeps the order of its input among peers.
          case Project project -> wanted || project.containsOver();
          case Filter filter -> wanted;
          case OptimizerBarrier barrier -> wanted;
          case Aggregate aggregate -> readsInOrder(aggregate);
          // LIMIT takes the first rows of that order.
          case Sort limit -> limit.getCollation().getFieldCollations().isEmpty();
          default -> false;
        };
    List<RelNode> inputs = new ArrayList<>();
    rel.getInputs().forEach(input -> inputs.add(of(input, passedOn)));
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  private static boolean readsInOrder(Aggregate aggregate) {
    return aggregate.getAggCallList().stream()
        .anyMatch(call ->
            call.getAggregation() instanceof AggregateOperator operator
                && (operator.function() == AggregateFunction.ARRAY_AGG
                    || operator.function() == AggregateFunction.LISTAGG));
  }
}
