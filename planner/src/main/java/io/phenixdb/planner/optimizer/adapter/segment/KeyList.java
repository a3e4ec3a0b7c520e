package io.phenixdb.planner.optimizer.adapter.segment;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUnknownAs;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.Sarg;
import org.jspecify.annotations.Nullable;

/**
 * A condition that gives a column one of several values: {@code c IN (1, 2)}, {@code c = ? OR c =
 * ?}, or {@code c = ANY (array)}.
 *
 * @param field the column
 * @param values constants of the list, or the one array when {@code isArray}
 */
record KeyList(int field, List<RexNode> values, boolean isArray) {

  /** The list of a condition, or null when it is anything else. */
  static @Nullable KeyList of(RexNode condition, RexBuilder builder) {
    if (!(condition instanceof RexCall call)) {
      return null;
    }
    return switch (call.getKind()) {
      case SEARCH -> ofPoints(call, builder);
      case OR -> ofEqualities(RelOptUtil.disjunctions(call));
      case OTHER_FUNCTION ->
          call.getOperator().getName().equals("ARRAY_CONTAINS")
                  && call.getOperands().get(1) instanceof RexInputRef column
                  && RexUtil.isConstant(call.getOperands().get(0))
              ? new KeyList(column.getIndex(), List.of(call.getOperands().get(0)), true)
              : null;
      default -> null;
    };
  }

  private static @Nullable KeyList ofEqualities(List<RexNode> parts) {
    int field = -1;
    List<RexNode> values = new ArrayList<>();
    for (RexNode part : parts) {
      int equal = Selectivity.equalField(part);
      if (equal < 0 || (field >= 0 && equal != field)) {
        return null;
      }
      field = equal;
      RexCall call = (RexCall) part;
      values.add(call.getOperands().get(call.getOperands().get(0) instanceof RexInputRef ? 1 : 0));
    }
    return new KeyList(field, values, false);
  }

  @SuppressWarnings({
    "unchecked",
    "rawtypes"
  }) // Calcite's Sarg is generic in a Comparable that only it knows
  private static @Nullable KeyList ofPoints(RexCall search, RexBuilder builder) {
    RexLiteral literal = (RexLiteral) search.getOperands().get(1);
    Sarg<?> sarg = Objects.requireNonNull(literal.getValueAs(Sarg.class));
    if (!(search.getOperands().get(0) instanceof RexInputRef column)
        || !sarg.isPoints()
        || sarg.nullAs == RexUnknownAs.TRUE) {
      return null;
    }
    List<RexNode> values = new ArrayList<>();
    for (Object range : ((RangeSet) ((Sarg) sarg).rangeSet).asRanges()) {
      Object point = ((Range) range).lowerEndpoint();
      values.add(builder.makeLiteral(point, literal.getType(), true, true));
    }
    return new KeyList(column.getIndex(), values, false);
  }

  /** Whether the values are known to differ. */
  boolean isDistinct() {
    return !isArray
        && values.stream().allMatch(value -> value.getKind() == SqlKind.LITERAL)
        && values.stream().distinct().count() == values.size();
  }
}
