package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Decides whether a lateral join may become an ordinary one. If not, its right side runs once for
 * each left row. Stateless.
 */
final class Decorrelation {
  private Decorrelation() {}

  /** Whether a lateral join that reads no outer row has the same result when decorrelated. */
  static boolean isValid(Correlate join) {
    // Decorrelation computes the left side twice, and the right side once for equal values.
    return !Dependence.isVolatile(join)
        && !isFunction(join.getRight())
        && !anyDependent(
            join.getRight(), rel -> RowOrder.consumesSort(rel) || !Unnesting.supports(rel))
        && !needsStoredLeft(join);
  }

  /** Whether the domain cannot come from a second run of the left side, which may differ. */
  static boolean needsStoredLeft(Correlate join) {
    ImmutableBitSet read = RelOptUtil.correlationColumns(join.getCorrelationId(), join.getRight());
    return !isFunction(join.getRight()) && !Dependence.hasRepeatableValues(join.getLeft(), read);
  }

  /** Whether an operator that depends on an outer row passes a test. */
  static boolean anyDependent(RelNode rel, Predicate<RelNode> test) {
    return Dependence.readsOuterRow(rel)
        && (test.test(rel)
            || rel.getInputs().stream().anyMatch(input -> anyDependent(input, test)));
  }

  /**
   * Whether the rows of a function are all that a right side adds. It has an operator of its own.
   */
  private static boolean isFunction(RelNode rel) {
    return switch (rel) {
      case Uncollect _ -> true;
      case Project project -> !project.containsOver() && isFunction(project.getInput());
      case Filter filter -> isFunction(filter.getInput());
      case Correlate inner -> isFunction(inner.getLeft()) && isFunction(inner.getRight());
      default -> false;
    };
  }
}
