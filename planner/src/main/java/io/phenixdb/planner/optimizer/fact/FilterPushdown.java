package io.phenixdb.planner.optimizer.fact;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.rel.LateralRel;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.rel.RowExpansion;
import io.phenixdb.planner.logical.rel.VolatileBarrier;
import io.phenixdb.planner.logical.type.TypeMapping;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a condition on an operator's rows may be applied to its input instead. Every rule
 * that moves a filter or a semi-join down asks here, except for the sides of a join. Stateless.
 */
public final class FilterPushdown {
  private static final Set<SqlKind> LEAKPROOF =
      EnumSet.of(
          SqlKind.AND,
          SqlKind.OR,
          SqlKind.NOT,
          SqlKind.IS_NULL,
          SqlKind.IS_NOT_NULL,
          SqlKind.SEARCH,
          SqlKind.EQUALS,
          SqlKind.NOT_EQUALS,
          SqlKind.LESS_THAN,
          SqlKind.LESS_THAN_OR_EQUAL,
          SqlKind.GREATER_THAN,
          SqlKind.GREATER_THAN_OR_EQUAL);

  private FilterPushdown() {}

  /** Whether a condition may go to the first input, or to all inputs of a set operation. */
  public static boolean passes(RexNode condition, RelNode rel) {
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(condition);
    return RexUtil.isDeterministic(condition)
        && switch (rel) {
          case Filter _, LockRows _ -> true;
          case Project project -> read.allMatch(column -> passes(condition, project, column));
          case Sort sort -> sort.fetch == null && sort.offset == null;
          // The empty grouping set has a row even without input.
          case Aggregate aggregate ->
              !aggregate.hasEmptyGroup()
                  && read.allMatch(column -> isInAllGroups(column, aggregate))
                  && EqualValues.areAlikeTo(condition);
          case Union union -> union.all || EqualValues.areAlikeTo(condition);
          // The inputs have rows that the result has not.
          case SetOp _ ->
              EqualValues.areAlikeTo(condition)
                  && Failure.overColumns(condition) != Failure.POSSIBLE;
          case VolatileBarrier barrier -> !read.intersects(barrier.volatileColumns());
          case OptimizerBarrier barrier -> barrier.isMaterialized() || isLeakproof(condition);
          case Correlate _, LateralRel _, RowExpansion _ ->
              read.length() <= rel.getInput(0).getRowType().getFieldCount();
          default -> false;
        };
  }

  /** A condition that {@link #passes}, over the columns of the input. */
  public static RexNode restated(RexNode condition, RelNode rel) {
    List<RexNode> input = Plans.columns(rel.getInput(0));
    return switch (rel) {
      case Project project -> RelOptUtil.pushPastProject(condition, project);
      case Aggregate aggregate ->
          condition.accept(
              Rewrites.substituted(column -> input.get(aggregate.getGroupSet().nth(column))));
      default -> condition;
    };
  }

  /** The value over the input that a comparison of a column may test instead; null if none. */
  public static @Nullable RexNode comparedBelow(int column, RelNode rel) {
    RexBuilder builder = rel.getCluster().getRexBuilder();
    RexNode value = builder.makeInputRef(rel, column);
    return passes(builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, value), rel)
        ? restated(value, rel)
        : null;
  }

  /** Below windows, a condition must keep or remove whole partitions. */
  private static boolean passes(RexNode condition, Project project, int column) {
    RexNode value = project.getProjects().get(column);
    return RexUtil.isDeterministic(value)
        && (!project.containsOver()
            || (Rewrites.isPartitionKey(project, value)
                && (EqualValues.areIdentical(value.getType())
                    || EqualValues.areAlikeTo(condition))));
  }

  private static boolean isInAllGroups(int column, Aggregate aggregate) {
    return column < aggregate.getGroupCount()
        && aggregate.getGroupSets().stream()
            .allMatch(set -> set.get(aggregate.getGroupSet().nth(column)));
  }

  /** Whether an expression may see hidden rows: no error or side effect reveals one. */
  private static boolean isLeakproof(RexNode node) {
    if (!(node instanceof RexCall call)) {
      // Whether a subquery runs, and fails, may depend on the row.
      return !(node instanceof RexDynamicParam parameter
          && SubqueryParameters.isSubquery(parameter.getIndex()));
    }
    List<RexNode> operands = call.getOperands();
    if (!operands.stream().allMatch(FilterPushdown::isLeakproof)) {
      return false;
    }
    if (ConversionOperator.isConversion(call)) {
      return ValueForms.isWidening(
          TypeMapping.dataType(operands.getFirst().getType()),
          TypeMapping.dataType(call.getType()));
    }
    return call.isA(LEAKPROOF);
  }
}
