package io.phenixdb.planner.logical.scalar;

import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.NlsString;
import org.jspecify.annotations.Nullable;

/**
 * How long the buckets of TIME_BUCKET or DATE_TRUNC are, but for a change of clocks.
 *
 * @param shortestMicros no bucket is shorter
 * @param longestMicros none is longer
 */
public record BucketWidth(long shortestMicros, long longestMicros) {
  /** The microseconds of a day. */
  public static final long DAY = 86_400_000_000L;

  /** No part of a width that is known is larger, so that sums of them do not overflow. */
  private static final long MAX_DAYS = 10_000 * 366;

  /** The width of a call; null unless it makes buckets of a constant width. */
  public static @Nullable BucketWidth of(RexCall call) {
    if (!(interval(call) instanceof Interval width)
        || Math.abs(width.months() * 31.0)
                + Math.abs((double) width.days())
                + Math.abs((double) width.micros()) / DAY
            > MAX_DAYS) {
      return null;
    }
    long micros = width.dayTimeMicros();
    return new BucketWidth(
        width.months() * 28L * DAY + micros, width.months() * 31L * DAY + micros);
  }

  private static @Nullable Interval interval(RexCall call) {
    return switch (BuiltinOperator.functionOf(call)) {
      case DatetimeFunction.TIME_BUCKET -> constant(call.getOperands().getFirst());
      case DatetimeFunction.DATE_TRUNC, DatetimeFunction.DATE_TRUNC_IN_ZONE ->
          call.getOperands().getFirst() instanceof RexLiteral literal
                  && literal.getValue() instanceof NlsString unit
              ? DatetimeField.of(unit.getValue()).length()
              : null;
      case null, default -> null;
    };
  }

  private static @Nullable Interval constant(RexNode width) {
    if (!(width instanceof RexCall call && call.getOperator() instanceof ConstantOperator known)) {
      return null;
    }
    return switch (known.constant().value()) {
      case Long months when known.constant().type().kind() == TypeKind.INTERVAL_MONTH ->
          Interval.of(months, 0, 0);
      case Long micros -> Interval.ofMicros(micros);
      case byte[] value -> Interval.decode(value);
      case null, default -> null;
    };
  }
}
