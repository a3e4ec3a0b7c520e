package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexWindow;

/**
 * Decides whether a lateral join may become an ordinary one. If not, its right side runs once for
 * each left row. Stateless.
 */
final class Decorrelation {
  private Decorrelation() {}

  /** Whether a lateral join that reads no outer row has the same result when decorrelated. */
  static boolean isValid(Correlate join) {
    // Decorrelation computes the left side twice, and the right side once for equal values.
    return !VolatileCalls.areIn(join)
        && !anyDependent(join.getRight(), Decorrelation::needsOwnRun)
        && !needsStoredLeft(join);
  }

  /** Whether the domain needs a second run of the left side, which may return other rows. */
  static boolean needsStoredLeft(Correlate join) {
    return RowOrder.leavesRowsOpen(join.getLeft()) && OuterDomain.mustBeExact(join);
  }

  /** Whether an operator that depends on an outer row passes a test. */
  static boolean anyDependent(RelNode rel, Predicate<RelNode> test) {
    return isDependent(rel)
        && (test.test(rel)
            || rel.getInputs().stream().anyMatch(input -> anyDependent(input, test)));
  }

  /** Whether a plan reads an outer row. */
  static boolean isDependent(RelNode rel) {
    return !RelOptUtil.getVariablesUsed(rel).isEmpty();
  }

  /** Whether an operator cannot be computed for all outer rows together. */
  private static boolean needsOwnRun(RelNode rel) {
    return RowOrder.consumesSort(rel)
        || switch (rel) {
          // The decorrelator would take it for an ordinary join.
          case AsofJoin _ -> true;
          // The empty set has a row for an outer row without input, and the other sets have none.
          case Aggregate aggregate ->
              aggregate.hasEmptyGroup() && aggregate.getGroupSets().size() > 1;
          case Project project ->
              Rewrites.windows(project.getProjects()).stream()
                  .anyMatch(Decorrelation::hasOuterOrderOrFrame);
          default -> false;
        };
  }

  /** The decorrelator would leave outer columns in these parts of a window. */
  private static boolean hasOuterOrderOrFrame(RexOver over) {
    RexWindow window = over.getWindow();
    return window.orderKeys.stream().anyMatch(key -> RexUtil.containsCorrelation(key.left))
        || Stream.of(window.getLowerBound(), window.getUpperBound())
            .anyMatch(bound ->
                bound.getOffset() instanceof RexNode offset && RexUtil.containsCorrelation(offset));
  }
}
