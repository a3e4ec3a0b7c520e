package io.phenixdb.planner.optimizer.rule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Filters that compare several outer values with one local one:
 *
 * <pre>
 * $0.a = x AND $0.b = x     =&gt;     $0.a = x AND $0.b = $0.a
 * </pre>
 *
 * <p>Decorrelation takes the local value for each outer one that equals it. Below an aggregate
 * without groups it keeps only one of two outer values that it finds in the same column.
 */
final class OuterEqualities extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Filter filter) || !RexUtil.containsFieldAccess(filter.getCondition())) {
      return rel;
    }
    RexBuilder rex = rel.getCluster().getRexBuilder();
    Map<RexNode, RexNode> outerValues = new HashMap<>();
    Map<RexNode, RexNode> localValues = new HashMap<>();
    List<RexNode> conditions = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      conditions.add(separated(condition, outerValues, localValues, rex));
    }
    RexNode condition = RexUtil.composeConjunction(rex, conditions);
    return condition.equals(filter.getCondition())
        ? rel
        : filter.copy(filter.getTraitSet(), filter.getInput(), condition);
  }

  private static RexNode separated(
      RexNode condition,
      Map<RexNode, RexNode> outerValues,
      Map<RexNode, RexNode> localValues,
      RexBuilder rex) {
    if (condition.getKind() != SqlKind.EQUALS) {
      return condition;
    }
    RexCall call = (RexCall) condition;
    RexNode left = call.getOperands().getFirst();
    RexNode right = call.getOperands().getLast();
    if (RexUtil.containsFieldAccess(left) == RexUtil.containsFieldAccess(right)) {
      return condition;
    }
    RexNode outer = RexUtil.containsFieldAccess(left) ? left : right;
    RexNode local = outer == left ? right : left;
    RexNode otherLocal = localValues.putIfAbsent(outer, local);
    if (otherLocal != null && !otherLocal.equals(local)) {
      return rex.makeCall(
          call.getParserPosition(), SqlStdOperatorTable.EQUALS, List.of(local, otherLocal));
    }
    RexNode otherOuter = outerValues.putIfAbsent(local, outer);
    return otherOuter == null || otherOuter.equals(outer)
        ? condition
        : rex.makeCall(
            call.getParserPosition(), SqlStdOperatorTable.EQUALS, List.of(outer, otherOuter));
  }
}
