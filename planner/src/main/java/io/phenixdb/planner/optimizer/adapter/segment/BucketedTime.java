package io.phenixdb.planner.optimizer.adapter.segment;

import static io.phenixdb.planner.logical.scalar.BucketWidth.DAY;

import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.scalar.BucketWidth;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * A column of timestamps under TIME_BUCKET or DATE_TRUNC. A bound of its buckets is one of its
 * times too, once it is widened.
 *
 * @param beforeMicros no time is further before the start of its bucket
 * @param afterMicros none is further after it
 */
record BucketedTime(RexInputRef time, long beforeMicros, long afterMicros) {
  /** More than the offsets of one zone ever differ. */
  private static final long CLOCK_CHANGE = 2 * DAY;

  /** Bounds further from 1970 are not widened, which could overflow, but dropped. */
  private static final long REACH = 500 * 366 * DAY;

  /** What an expression cuts into buckets; null if it does not, or if an offset moves them. */
  static @Nullable BucketedTime of(RexNode bucket) {
    if (!(bucket instanceof RexCall call)
        || !(BucketWidth.of(call) instanceof BucketWidth width)
        || !(call.getOperands().get(1) instanceof RexInputRef time)
        || width.shortestMicros() <= 0
        || width.longestMicros() > REACH) {
      return null;
    }
    List<DataType> options = call.getOperands().stream().skip(2).map(BucketedTime::typeOf).toList();
    DataType type = typeOf(time);
    boolean plain =
        (type.kind() == TypeKind.TIMESTAMP || type.kind() == TypeKind.TIMESTAMP_TZ)
            && typeOf(call).kind() == type.kind()
            && options.stream()
                .allMatch(option -> option.isCharacter() || option.kind() == type.kind());
    long margin =
        options.stream().anyMatch(DataType::isCharacter)
                || (type.kind() == TypeKind.TIMESTAMP_TZ
                    && BuiltinOperator.functionOf(call) != DatetimeFunction.TIME_BUCKET)
            ? CLOCK_CHANGE
            : 0;
    return plain ? new BucketedTime(time, margin, width.longestMicros() + margin) : null;
  }

  private static DataType typeOf(RexNode node) {
    return TypeMapping.dataType(node.getType());
  }

  /** A lower bound of the times whose bucket starts at or after another. */
  Expression lower(Expression start) {
    return beforeMicros == 0 ? start : shifted(start, -beforeMicros);
  }

  /** An upper bound of the times whose bucket starts at or before another. */
  Expression upper(Expression start) {
    return shifted(start, afterMicros);
  }

  private static Expression shifted(Expression start, long micros) {
    DataType type = start.type();
    Expression none = new Expression.Constant(Long.signum(micros) * Infinity.TIMESTAMP, type);
    if (start instanceof Expression.Constant(Long known, DataType _)) {
      return known > -REACH && known < REACH ? new Expression.Constant(known + micros, type) : none;
    }
    Expression amount =
        new Expression.Constant(Interval.of(0, 0, micros).encode(), DataType.INTERVAL);
    return new Expression.Case(
        List.of(
            compared(start, LogicOperator.LESS, -REACH),
            compared(start, LogicOperator.LESS, REACH)),
        List.of(
            none,
            new Expression.Call(DatetimeFunction.DATETIME_PLUS, List.of(start, amount), type)),
        none,
        type);
  }

  private static Expression compared(Expression time, LogicOperator operator, long micros) {
    return new Expression.Call(
        operator, List.of(time, new Expression.Constant(micros, time.type())), DataType.BOOLEAN);
  }
}
