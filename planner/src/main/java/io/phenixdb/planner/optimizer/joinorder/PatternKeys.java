package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.FilterPushdown;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Joins a pattern with the distinct keys that a join above it asks for, if its search is cheaper
 * from those keys (a magic set).
 *
 * <pre>
 * SemiJoin(s.id = b.id)            SemiJoin(s.id = b.id)
 *   s                       =&gt;       s
 *   pattern                          Join(s.id = b.id)
 *                                      Aggregate(DISTINCT s.id)
 *                                      pattern
 * </pre>
 *
 * <p>This serves the joins that {@link PatternOrder} cannot reorder: semi-joins, anti-joins and
 * outer joins, and those with an aggregate or a union above the pattern. If a second run of {@code
 * s} could give other rows, such as those of a vector search, its rows are stored first.
 */
public final class PatternKeys {
  /** The keys are computed twice, so the search must become this many times cheaper. */
  private static final double MIN_GAIN = 2;

  /**
   * An equality of a join.
   *
   * @param field of the side that is restricted, or of an operator in it
   * @param wanted field of the other side
   */
  private record Key(SqlOperator equality, int field, int wanted) {}

  private final PlanLowering lowering;
  private final PatternOrder order;
  private int names;

  /** The rule for one query. */
  public PatternKeys(PlanLowering lowering) {
    this.lowering = lowering;
    this.order = new PatternOrder(lowering.context());
  }

  /** The plan with such joins. */
  public RelNode rewrite(RelNode plan) {
    return order.hasPattern(plan) ? Rewrites.bottomUp(plan, this::restrictSides) : plan;
  }

  private RelNode restrictSides(RelNode rel) {
    if (!(rel instanceof LogicalJoin join)) {
      return rel;
    }
    for (int side = 1; side >= 0; side--) {
      RelNode source = join.getInput(1 - side);
      boolean reorderable =
          join.getJoinType() == JoinRelType.INNER || (join.isSemiJoin() && side == 0);
      if (needsPartner(join.getJoinType(), side)
          && restricted(join.getInput(side), keys(join, side), source, reorderable)
              instanceof RelNode fewer) {
        if (canRunTwice(source)) {
          return Plans.withInput(join, side, fewer);
        }
        if (!Dependence.readsOuterRow(join)) {
          return withStoredSide(join, 1 - side);
        }
      }
    }
    return rel;
  }

  /** Patterns are not copied either, since each further one would double the plan. */
  private boolean canRunTwice(RelNode source) {
    return Dependence.isRepeatable(source)
        && !Plans.has(source, Correlate.class)
        && !order.hasPattern(source);
  }

  /** Plans a join over a working table with the rows of one side, which can be read twice. */
  private RelNode withStoredSide(Join join, int side) {
    RelNode source = join.getInput(side);
    String name = "$keys" + ++names;
    List<PlanColumn> columns = lowering.columns(source.getRowType());
    RelNode stored = LoweredRel.workingTable(source, name, columns, Plans.rows(source));
    PhysicalPlan body =
        PhysicalPlans.converted(
            lowering.plan(Plans.withInput(join, side, stored)),
            lowering.columns(join.getRowType()));
    PhysicalPlan rows = PhysicalPlans.converted(lowering.plan(source), columns);
    return new LoweredRel(
        join,
        new AdaptivePlan.ParameterizedJoin(name, rows, body, body, Long.MAX_VALUE, body.notes()),
        body.notes().estimatedRows());
  }

  /** Whether the rows of a side matter only if they have a partner. */
  private static boolean needsPartner(JoinRelType type, int side) {
    return type == JoinRelType.INNER
        || type == JoinRelType.SEMI
        || (side == 0
            ? type == JoinRelType.RIGHT
            : type == JoinRelType.LEFT || type == JoinRelType.ANTI);
  }

  private static List<Key> keys(Join join, int side) {
    int width = join.getLeft().getRowType().getFieldCount();
    List<Key> keys = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (conjunct instanceof RexCall call
          && (call.isA(SqlKind.EQUALS) || call.isA(SqlKind.IS_NOT_DISTINCT_FROM))
          && call.getOperands().getFirst() instanceof RexInputRef one
          && call.getOperands().getLast() instanceof RexInputRef other
          && (one.getIndex() < width) != (other.getIndex() < width)
          && haveOneEquality(one.getType(), other.getType())) {
        int left = Math.min(one.getIndex(), other.getIndex());
        int right = Math.max(one.getIndex(), other.getIndex()) - width;
        SqlOperator equality =
            one.getType().isNullable() && other.getType().isNullable()
                ? call.getOperator()
                : SqlStdOperatorTable.EQUALS;
        keys.add(side == 0 ? new Key(equality, left, right) : new Key(equality, right, left));
      }
    }
    return keys;
  }

  /** Otherwise a row could match two distinct keys. */
  private static boolean haveOneEquality(RelDataType one, RelDataType other) {
    return TypeMapping.dataType(one).equals(TypeMapping.dataType(other))
        || (SqlTypeUtil.isIntType(one) && SqlTypeUtil.isIntType(other));
  }

  /**
   * A subplan without the rows that no key wants; null if that gains nothing.
   *
   * @param reorderable whether {@link PatternOrder} can start at the source anyway
   */
  private @Nullable RelNode restricted(
      RelNode rel, List<Key> keys, RelNode source, boolean reorderable) {
    if (keys.isEmpty() || !order.hasPattern(rel)) {
      return null;
    }
    if (rel instanceof Union union && union.all && Plans.hasOneRowType(union)) {
      List<RelNode> inputs =
          union.getInputs().stream()
              .map(input ->
                  Objects.requireNonNullElse(restricted(input, keys, source, false), input))
              .toList();
      return inputs.equals(union.getInputs()) ? null : Plans.replaced(union, inputs);
    }
    if (rel instanceof Join) {
      return reorderable ? null : joinedIfCheaper(rel, keys, source);
    }
    if (!(rel instanceof Project || rel instanceof Filter || rel instanceof Aggregate)) {
      return null;
    }
    List<Key> below = new ArrayList<>();
    for (Key key : keys) {
      if (FilterPushdown.comparedBelow(key.field(), rel) instanceof RexInputRef column) {
        below.add(new Key(key.equality(), column.getIndex(), key.wanted()));
      }
    }
    boolean open = reorderable && !(rel instanceof Aggregate);
    return restricted(rel.getInput(0), below, source, open) instanceof RelNode input
        ? Plans.withInput(rel, 0, input)
        : null;
  }

  private @Nullable RelNode joinedIfCheaper(RelNode pattern, List<Key> keys, RelNode source) {
    if (!JoinGraphReader.isGroup(pattern) || Dependence.isVolatile(pattern)) {
      return null;
    }
    RexBuilder builder = pattern.getCluster().getRexBuilder();
    RelNode values =
        Plans.project(
            source,
            keys.stream().map(key -> builder.makeInputRef(source, key.wanted())).toList(),
            null);
    RelNode distinct =
        LogicalAggregate.create(
            values, List.of(), ImmutableBitSet.range(keys.size()), null, List.of());
    int width = pattern.getRowType().getFieldCount();
    List<RexNode> conditions = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      conditions.add(
          builder.makeCall(
              keys.get(i).equality(),
              builder.makeInputRef(pattern, keys.get(i).field()),
              RexUtil.shift(builder.makeInputRef(distinct, i), width)));
    }
    RelNode joined =
        Plans.join(
            pattern, JoinRelType.INNER, distinct, RexUtil.composeConjunction(builder, conditions));

    return Rule.PATTERN_KEYS.isForced() || MIN_GAIN * order.cost(joined) < order.cost(pattern)
        ? Plans.leadingColumns(joined, pattern)
        : null;
  }
}
