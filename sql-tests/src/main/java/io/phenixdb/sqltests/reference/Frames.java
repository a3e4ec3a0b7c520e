package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.logical.operator.GroupsOffset;
import io.phenixdb.planner.plan.physical.WindowFrame;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.rex.RexWindowBound;
import org.jspecify.annotations.Nullable;

/**
 * The frames of a window function in one partition.
 *
 * @param inputs the rows in the order of the window
 * @param groups the number of each row's group of peers
 */
record Frames(
    Expressions expressions,
    RexOver call,
    Order order,
    List<Environment> inputs,
    List<Integer> groups) {

  static WindowFrame.Unit unitOf(RexOver call) {
    RexWindow window = call.getWindow();
    if (!window.isRows()) {
      return WindowFrame.Unit.RANGE;
    }
    return GroupsOffset.isIn(window) ? WindowFrame.Unit.GROUPS : WindowFrame.Unit.ROWS;
  }

  /** The arguments of the rows in the frame of a row. */
  List<Row> rows(int current, List<Row> arguments) {
    RexWindow window = call.getWindow();
    return IntStream.range(0, inputs.size())
        .filter(row -> compare(row, window.getLowerBound(), current) >= 0)
        .filter(row -> compare(row, window.getUpperBound(), current) <= 0)
        .filter(row -> !isExcluded(row, current))
        .mapToObj(arguments::get)
        .toList();
  }

  private boolean isExcluded(int row, int current) {
    boolean peer = groups.get(row).equals(groups.get(current));
    return switch (call.getWindow().getExclude()) {
      case EXCLUDE_NO_OTHER -> false;
      case EXCLUDE_CURRENT_ROW -> row == current;
      case EXCLUDE_GROUP -> peer;
      case EXCLUDE_TIES -> peer && row != current;
    };
  }

  /** Whether a row is before, at or after a bound of the current row's frame. */
  private int compare(int row, RexWindowBound bound, int current) {
    if (bound.isUnbounded()) {
      return bound.isPreceding() ? 1 : -1;
    }
    WindowFrame.Unit unit = unitOf(call);
    long distance =
        unit == WindowFrame.Unit.ROWS ? row - current : groups.get(row) - groups.get(current);
    if (bound.isCurrentRow()) {
      return Long.signum(distance);
    }
    BigDecimal offset = number(GroupsOffset.amount(bound), current);
    if (offset == null || offset.signum() < 0) {
      throw new DatabaseException(SqlState.INVALID_ARGUMENT, "a frame offset is NULL or negative");
    }
    offset = bound.isPreceding() ? offset.negate() : offset;
    if (unit != WindowFrame.Unit.RANGE) {
      return BigDecimal.valueOf(distance).compareTo(offset);
    }
    RexNode key = call.getWindow().orderKeys.getFirst().left;
    BigDecimal own = number(key, current);
    BigDecimal other = number(key, row);
    if (own == null || other == null) {
      return Long.signum(distance);
    }
    boolean descending = order.keys().getFirst().descending();
    if (expressions.value(key, inputs.get(current)) instanceof Double base
        && expressions.value(key, inputs.get(row)) instanceof Double value) {
      // The bound of a floating-point key is a double.
      double limit = (descending ? -base : base) + offset.doubleValue();
      return (int) Math.signum((descending ? -value : value) - limit);
    }
    return (descending ? own.subtract(other) : other.subtract(own)).compareTo(offset);
  }

  private @Nullable BigDecimal number(RexNode node, int row) {
    Object value = expressions.value(node, inputs.get(row));
    try {
      return value == null
          ? null
          : new BigDecimal(ValueText.standard(Expressions.typeOf(node), value, ZoneOffset.UTC));
    } catch (NumberFormatException e) {
      throw new NotEvaluated("a RANGE frame over values that are not finite numbers");
    }
  }
}
