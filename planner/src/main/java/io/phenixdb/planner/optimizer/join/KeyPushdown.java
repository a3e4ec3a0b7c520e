package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.fact.FilterPushdown;
import io.phenixdb.planner.optimizer.fact.ValueForms;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Restricts a subplan to the rows with some keys, by a semi-join at the tables where an index finds
 * them. The result has all rows with such a key, and perhaps others of the subplan.
 *
 * @param keys the relation that has the wanted values
 * @param isRestriction whether a join was added by another pushdown
 */
record KeyPushdown(PlanLowering lowering, LoweredRel keys, Predicate<Join> isRestriction) {
  /** A smaller table is scanned in about the time that passing keys to it takes. */
  static final double MIN_TABLE_ROWS = 1_000;

  /**
   * An equality with a wanted value.
   *
   * @param value over the operator that is restricted
   * @param wanted over {@code keys}
   */
  record Key(RexNode value, RexNode wanted, boolean nullSafe) {
    private Key with(RexNode other) {
      return new Key(other, wanted, nullSafe);
    }

    private int field() {
      return ((RexInputRef) value).getIndex();
    }
  }

  /** The restricted plan, or null if no table would be read through an index. */
  @Nullable RelNode restricted(RelNode rel, List<Key> given) {
    List<Key> wanted =
        given.stream()
            .map(key -> key.with(withoutCasts(key.value())))
            .filter(key -> key.value() instanceof RexInputRef)
            .toList();
    if (wanted.isEmpty()) {
      return null;
    }
    if (AccessPath.of(rel) instanceof AccessPath path) {
      return path.optTable().getRowCount() >= MIN_TABLE_ROWS || Rule.KEY_PUSHDOWN.isForced()
          ? ofTable(rel, wanted)
          : null;
    }
    return switch (rel) {
      case SingleRel _, Correlate _ -> below(rel, 0, ofInput(rel, wanted));
      case Join join when !(join instanceof AsofJoin) && !isRestriction.test(join) ->
          joined(join, wanted);
      case SetOp operation -> branches(operation, wanted);
      default -> null;
    };
  }

  /** A lookup does not find NULL, so a key that may match it also reads all rows that have it. */
  private @Nullable RelNode ofTable(RelNode table, List<Key> wanted) {
    Join join = semiJoin(table, wanted);
    if (TurnedJoin.lower(lowering, join) != null) {
      return join;
    }
    for (Key key : wanted) {
      if (key.nullSafe()
          && ofTable(table, List.of(new Key(key.value(), key.wanted(), false)))
              instanceof RelNode found) {
        RexBuilder builder = table.getCluster().getRexBuilder();
        RexNode isNull =
            builder.makeCall(SqlStdOperatorTable.IS_NULL, builder.makeInputRef(table, key.field()));
        return LogicalUnion.create(
            List.of(found, SegmentScans.gather(Plans.filter(table, List.of(isNull)))), true);
      }
    }
    return null;
  }

  /** A value without the conversions that do not change what it equals. */
  private static RexNode withoutCasts(RexNode value) {
    if (!ConversionOperator.isConversion(value)) {
      return value;
    }
    RexNode operand = ((RexCall) value).getOperands().getFirst();
    DataType from = TypeMapping.dataType(operand.getType());
    DataType to = TypeMapping.dataType(value.getType());
    return ValueForms.isWidening(from, to) && ValueForms.areAlike(from, to)
        ? withoutCasts(operand)
        : value;
  }

  private @Nullable RelNode below(RelNode rel, int side, List<Key> wanted) {
    RelNode input = restricted(rel.getInput(side), wanted);
    return input == null ? null : Plans.withInput(rel, side, input);
  }

  private static List<Key> ofInput(RelNode rel, List<Key> wanted) {
    return wanted.stream()
        .flatMap(
            key -> Stream.ofNullable(FilterPushdown.comparedBelow(key.field(), rel)).map(key::with))
        .toList();
  }

  private static List<Key> ofSide(RelNode join, int side, List<Key> wanted) {
    int width = join.getInput(0).getRowType().getFieldCount();
    RelDataType input = join.getInput(side).getRowType();
    return wanted.stream()
        .filter(key -> (key.field() < width ? 0 : 1) == side)
        .map(key -> key.with(RexInputRef.of(key.field() - side * width, input)))
        .toList();
  }

  /** Restricts one side. The join passes that side's keys on to the other when it is lowered. */
  private @Nullable RelNode joined(Join join, List<Key> wanted) {
    JoinRelType type = join.getJoinType();
    List<Key> left = type.generatesNullsOnLeft() ? List.of() : ofSide(join, 0, wanted);
    List<Key> right = type.generatesNullsOnRight() ? List.of() : ofSide(join, 1, wanted);
    if (type != JoinRelType.INNER && type != JoinRelType.SEMI) {
      return left.isEmpty() ? below(join, 1, right) : below(join, 0, left);
    }
    JoinKeys equal = JoinKeys.of(join);
    RelNode byLeft = below(join, 0, withEquals(left, right, equal.right(), equal.left()));
    RelNode byRight = below(join, 1, withEquals(right, left, equal.left(), equal.right()));
    return byLeft == null
            || (byRight != null && Plans.rows(byRight.getInput(1)) < Plans.rows(byLeft.getInput(0)))
        ? byRight
        : byLeft;
  }

  /** The keys of one side, and those of the other side that the join equates with its columns. */
  private static List<Key> withEquals(
      List<Key> own, List<Key> others, List<RexNode> from, List<RexNode> to) {
    List<Key> all = new ArrayList<>(own);
    for (Key key : others) {
      int position = from.indexOf(key.value());
      if (position >= 0
          && ValueForms.areAlike(
              TypeMapping.dataType(key.value().getType()),
              TypeMapping.dataType(to.get(position).getType()))) {
        all.add(key.with(to.get(position)));
      }
    }
    return all;
  }

  /** Branches may keep different rows of unwanted keys, so those are removed above them. */
  private @Nullable RelNode branches(SetOp operation, List<Key> wanted) {
    List<RelNode> inputs = new ArrayList<>();
    for (RelNode input : operation.getInputs()) {
      List<Key> own =
          wanted.stream()
              .map(key -> key.with(RexInputRef.of(key.field(), input.getRowType())))
              .toList();
      inputs.add(Objects.requireNonNullElse(restricted(input, own), input));
    }
    return inputs.equals(operation.getInputs())
        ? null
        : semiJoin(Plans.replaced(operation, inputs), wanted);
  }

  private Join semiJoin(RelNode rel, List<Key> wanted) {
    RexBuilder builder = rel.getCluster().getRexBuilder();
    int width = rel.getRowType().getFieldCount();
    List<RexNode> conditions = new ArrayList<>();
    for (Key key : wanted) {
      conditions.add(
          builder.makeCall(
              key.nullSafe()
                  ? SqlStdOperatorTable.IS_NOT_DISTINCT_FROM
                  : SqlStdOperatorTable.EQUALS,
              builder.makeInputRef(rel, key.field()),
              RexUtil.shift(key.wanted(), width)));
    }
    return Plans.join(rel, JoinRelType.SEMI, keys, RexUtil.composeConjunction(builder, conditions));
  }
}
