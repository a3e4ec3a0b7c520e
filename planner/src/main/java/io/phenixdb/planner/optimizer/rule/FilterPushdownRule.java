package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.adapter.segment.ValueForms;
import io.phenixdb.planner.optimizer.fact.EqualValues;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;

/**
 * Moves conditions below the operators that Calcite's rules do not pass: barriers, sorts and
 * windows.
 */
final class FilterPushdownRule extends RelOptRule {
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

  FilterPushdownRule() {
    super(operand(Filter.class, operand(SingleRel.class, any())), "FilterPushdownRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Filter filter = call.rel(0);
    SingleRel rel = call.rel(1);
    List<RexNode> above = new ArrayList<>();
    List<RexNode> below = new ArrayList<>();
    for (RexNode term : RelOptUtil.conjunctions(filter.getCondition())) {
      if (passes(term, rel)) {
        below.add(
            rel instanceof Project project ? RelOptUtil.pushPastProject(term, project) : term);
      } else {
        above.add(term);
      }
    }
    if (!below.isEmpty()) {
      call.transformTo(
          Plans.filter(Plans.withInput(rel, 0, Plans.filter(rel.getInput(), below)), above));
    }
  }

  private static boolean passes(RexNode term, RelNode rel) {
    return switch (rel) {
      case VolatileBarrier barrier ->
          RexUtil.isDeterministic(term)
              && !RelOptUtil.InputFinder.bits(term).intersects(barrier.volatileColumns());
      case OptimizerBarrier barrier ->
          barrier.isMaterialized() ? RexUtil.isDeterministic(term) : isLeakproof(term);
      case Sort sort -> sort.fetch == null && sort.offset == null && RexUtil.isDeterministic(term);
      case PerRowJoin join ->
          RexUtil.isDeterministic(term)
              && RelOptUtil.InputFinder.bits(term).length()
                  <= join.getInput().getRowType().getFieldCount();
      case Project project when project.containsOver() ->
          RexUtil.isDeterministic(term)
              && RelOptUtil.InputFinder.bits(term)
                  .allMatch(field -> keepsPartitions(term, project, field));
      default -> false;
    };
  }

  /** Whether a condition on a column keeps or removes whole partitions of the windows. */
  private static boolean keepsPartitions(RexNode term, Project project, int field) {
    RexNode key = project.getProjects().get(field);
    return RexUtil.isDeterministic(key)
        && Rewrites.isPartitionKey(project, key)
        && (EqualValues.areIdentical(key.getType()) || EqualValues.areAlikeTo(term));
  }

  /** Whether an expression reveals nothing of a row by an error or a side effect. */
  private static boolean isLeakproof(RexNode node) {
    if (!(node instanceof RexCall call)) {
      // Whether a subquery runs, and fails, may depend on the row.
      return !(node instanceof RexDynamicParam parameter
          && SubqueryParameters.isSubquery(parameter.getIndex()));
    }
    List<RexNode> operands = call.getOperands();
    if (!operands.stream().allMatch(FilterPushdownRule::isLeakproof)) {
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
