package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.rel.StreamedRows;
import io.phenixdb.planner.optimizer.adapter.pgm.PathSource;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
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
            join.getRight(),
            rel ->
                RowOrder.consumesSort(rel)
                    || !Unnesting.supports(rel)
                    || StreamedRows.callOf(rel) != null)
        && !needsStoredLeft(join);
  }

  /** Whether the domain cannot come from a second run of the left side, which may differ. */
  static boolean needsStoredLeft(Correlate join) {
    ImmutableBitSet read = RelOptUtil.correlationColumns(join.getCorrelationId(), join.getRight());
    return !isFunction(join.getRight())
        && !Dependence.hasRepeatableValues(join.getLeft(), read)
        && !(PathSource.isIn(join.getRight())
            && isJoinedByKeys(join)
            && !LateralJoins.usesDomain(join));
  }

  /**
   * Whether a lateral join becomes inner joins by equal keys, which are then ordered together with
   * those around it.
   */
  static boolean givesInnerJoins(Correlate join) {
    return isJoinedByKeys(join) && isValid(join);
  }

  private static boolean isJoinedByKeys(Correlate join) {
    return join.getJoinType() == JoinRelType.INNER
        && !Dependence.readsOuterRow(join)
        && !anyDependent(join.getRight(), rel -> !readsOnlyKeys(rel));
  }

  private static boolean readsOnlyKeys(RelNode rel) {
    return switch (rel) {
      case Project project ->
          !project.containsOver()
              && project.getProjects().stream().noneMatch(RexUtil::containsCorrelation);
      case Filter filter -> readsOnlyKeys(filter.getCondition());
      case Join join ->
          join.getJoinType() == JoinRelType.INNER && readsOnlyKeys(join.getCondition());
      default -> false;
    };
  }

  private static boolean readsOnlyKeys(RexNode condition) {
    return RelOptUtil.conjunctions(condition).stream()
        .filter(RexUtil::containsCorrelation)
        .allMatch(term ->
            term.isA(SqlKind.EQUALS)
                && ((RexCall) term).getOperands().stream().anyMatch(RexInputRef.class::isInstance)
                && ((RexCall) term)
                    .getOperands().stream().anyMatch(RexFieldAccess.class::isInstance));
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
