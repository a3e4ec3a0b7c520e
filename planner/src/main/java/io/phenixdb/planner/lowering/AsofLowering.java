package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.scalar.Comparisons;
import io.phenixdb.planner.optimizer.join.JoinKeys;
import io.phenixdb.planner.plan.physical.AsofCondition;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** Lowers one ASOF join. */
final class AsofLowering {
  private final RelLowering lowering;
  private final AsofJoin join;
  private final int leftWidth;

  /** Values of the two sides in one type; the right one is over right rows alone. */
  private record Pair(Expression left, Expression right) {}

  private AsofLowering(RelLowering lowering, AsofJoin join) {
    this.lowering = lowering;
    this.join = join;
    this.leftWidth = join.getLeft().getRowType().getFieldCount();
  }

  /** The cheapest plan; {@code names} gives that of a working table. */
  static PhysicalPlan lower(RelLowering lowering, AsofJoin join, Supplier<String> names) {
    AsofLowering asof = new AsofLowering(lowering, join);
    AsofLookups lookups = new AsofLookups(lowering, join, asof.limits());
    return Rule.ASOF_LOOKUP.attempt(() -> lookups.lower(names)) instanceof PhysicalPlan plan
        ? plan
        : asof.lower();
  }

  /** The plan that reads both sides whole. */
  static PhysicalPlan whole(RelLowering lowering, AsofJoin join) {
    return new AsofLowering(lowering, join).lower();
  }

  private RexCall match() {
    return (RexCall) join.getMatchCondition();
  }

  /** Which operand of the match condition is the moment of the right side. */
  private int rightPlace() {
    return readsRight(match().getOperands().get(0)) ? 0 : 1;
  }

  private AsofLimits limits() {
    return new AsofLimits(
        leftWidth, match().getOperands().get(rightPlace()), !bound(match(), rightPlace()).above());
  }

  private PhysicalPlan lower() {
    JoinKeys keys = JoinKeys.of(join);
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < keys.left().size(); i++) {
      pairs.add(pair(keys.left().get(i), keys.right().get(i)));
    }
    AsofCondition.Bound moments = bound(match(), rightPlace());
    return new PhysicalPlan.AsofJoin(
        lowering.lower(join.getLeft()),
        lowering.lower(join.getRight()),
        join.getJoinType() == JoinRelType.LEFT_ASOF ? JoinKind.LEFT : JoinKind.INNER,
        pairs.stream().map(Pair::left).toList(),
        pairs.stream().map(Pair::right).toList(),
        keys.nullSafe(),
        moments.left(),
        moments.right(),
        !moments.above(),
        moments.orEqual(),
        condition(keys.rest(), limits()),
        lowering.columns(join.getRowType()),
        lowering.notes(join));
  }

  private @Nullable AsofCondition condition(List<RexNode> conjuncts, AsofLimits analysis) {
    if (conjuncts.isEmpty()) {
      return null;
    }
    List<Expression> limits = new ArrayList<>();
    List<AsofCondition.Bound> bounds = new ArrayList<>();
    for (RexNode conjunct : conjuncts) {
      if (!RexUtil.isDeterministic(conjunct)) {
        continue;
      }
      if (analysis.isLimit(conjunct)) {
        limits.add(lowering.expression(conjunct));
      } else if (conjunct.isA(SqlKind.ORDER_COMPARISON)) {
        List<RexNode> operands = ((RexCall) conjunct).getOperands();
        for (int place = 0; place < 2; place++) {
          if (readsRightAlone(operands.get(place)) && !readsRight(operands.get(1 - place))) {
            bounds.add(bound((RexCall) conjunct, place));
          }
        }
      }
    }
    RexNode whole = RexUtil.composeConjunction(join.getCluster().getRexBuilder(), conjuncts);
    return new AsofCondition(lowering.expression(whole), limits, bounds);
  }

  private boolean readsRight(RexNode node) {
    return RelOptUtil.InputFinder.bits(node).length() > leftWidth;
  }

  private boolean readsRightAlone(RexNode node) {
    return RelOptUtil.InputFinder.bits(node).nextSetBit(0) >= leftWidth;
  }

  /** A comparison whose operand at a place is that of the right side. */
  private AsofCondition.Bound bound(RexCall comparison, int rightPlace) {
    List<RexNode> operands = comparison.getOperands();
    Pair values =
        pair(operands.get(1 - rightPlace), RexUtil.shift(operands.get(rightPlace), -leftWidth));
    SqlKind kind = rightPlace == 0 ? comparison.getKind() : comparison.getKind().reverse();
    return new AsofCondition.Bound(
        values.left(),
        values.right(),
        kind == SqlKind.GREATER_THAN || kind == SqlKind.GREATER_THAN_OR_EQUAL,
        kind == SqlKind.LESS_THAN_OR_EQUAL || kind == SqlKind.GREATER_THAN_OR_EQUAL);
  }

  private Pair pair(RexNode left, RexNode right) {
    Expression leftValue = lowering.expression(left);
    Expression rightValue = lowering.expression(right);
    DataType common =
        Comparisons.common(
            left.getType(),
            leftValue.type(),
            right.getType(),
            rightValue.type(),
            join.getCluster().getTypeFactory());
    return new Pair(RelLowering.keyOf(leftValue, common), RelLowering.keyOf(rightValue, common));
  }
}
