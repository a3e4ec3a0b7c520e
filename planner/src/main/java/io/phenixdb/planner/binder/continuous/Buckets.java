package io.phenixdb.planner.binder.continuous;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;
import static io.phenixdb.planner.logical.scalar.BucketWidth.DAY;

import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.scalar.BucketWidth;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * The buckets into which a continuous aggregate cuts its time.
 *
 * @param call the bound TIME_BUCKET or DATE_TRUNC
 * @param time the column that it cuts
 * @param shortestMicros no bucket is shorter, but for a change of clocks
 * @param longestMicros none is longer, but for a change of clocks
 * @param zoned whether they follow the clocks of a zone
 */
record Buckets(
    RexCall call, RexInputRef time, long shortestMicros, long longestMicros, boolean zoned) {
  /** More than clocks are ever set back. */
  private static final long CLOCK_CHANGE = DAY / 8;

  /** The buckets of a bound item; null unless it cuts a column by a constant width. */
  static @Nullable Buckets of(RexNode item) {
    if (!(unconverted(item) instanceof RexCall call)
        || !(BucketWidth.of(call) instanceof BucketWidth width)
        || !(unconverted(call.getOperands().get(1)) instanceof RexInputRef time)
        || !Casts.isMoment(typeOf(time))) {
      return null;
    }
    List<RexNode> options = call.getOperands().subList(2, call.getOperands().size());
    Buckets buckets =
        new Buckets(
            call,
            time,
            width.shortestMicros(),
            width.longestMicros(),
            options.stream().anyMatch(option -> typeOf(option).isCharacter()));
    // Stale spans are times of the table, and are compared with the buckets.
    boolean typed =
        buckets.areOfDates() && BuiltinOperator.functionOf(call) == DatetimeFunction.DATE_TRUNC
            ? typeOf(item).equals(DataType.DATE) || buckets.areMidnightsOfSession()
            : item.equals(call) && call.getOperands().get(1).equals(time);
    return typed && options.stream().noneMatch(RexUtil::containsInputRef) ? buckets : null;
  }

  /** A value before its conversions among dates and timestamps. */
  static RexNode unconverted(RexNode value) {
    return ConversionOperator.isConversion(value) && Casts.isMoment(typeOf(value))
        ? unconverted(((RexCall) value).getOperands().getFirst())
        : value;
  }

  /** Whether the call is DATE_TRUNC of a date, which gives midnight in the session's zone. */
  boolean areMidnightsOfSession() {
    return areOfDates() && typeOf(call).kind() == TypeKind.TIMESTAMP_TZ;
  }

  /** Whether all buckets are {@link #length} long. */
  boolean areEven() {
    return !zoned && shortestMicros == longestMicros && !areOfDates();
  }

  /** A length that no bucket exceeds, in the unit of the time. */
  long length() {
    return areOfDates() ? longestMicros / DAY + 2 : longestMicros + (zoned ? DAY : 0);
  }

  /** A lower bound for the distance of two times with a whole bucket between them. */
  long gap() {
    return areOfDates() ? shortestMicros / DAY : shortestMicros;
  }

  /** How far buckets can be out of the order of their times. */
  long margin() {
    return zoned ? CLOCK_CHANGE : 0;
  }

  private boolean areOfDates() {
    return typeOf(time).kind() == TypeKind.DATE;
  }
}
