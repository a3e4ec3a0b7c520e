package io.phenixdb.executor.function.cast;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Conversions between dates, times and timestamps; zones are the session's. */
final class DatetimeConversions {
  private DatetimeConversions() {}

  static Conversion of(ColumnVector column, DataType to, EvaluationContext context) {
    LongColumn values = (LongColumn) column;
    TypeKind from = column.type().kind();
    ZoneId zone = context.zone();
    return (row, out) -> {
      long local = local(values.get(row), from, context, zone, to);
      out.appendLong(
          switch (to.kind()) {
            case DATE -> DateTimes.day(local);
            case TIME ->
                from == TypeKind.TIME
                    ? DateTimes.roundToPrecision(local, to.precision())
                    : timeOfDay(local, to);
            case TIMESTAMP -> DateTimes.roundToPrecision(local, to.precision());
            default ->
                DateTimes.roundToPrecision(
                    from == TypeKind.TIMESTAMP_TZ ? values.get(row) : DateTimes.toUtc(local, zone),
                    to.precision());
          });
    };
  }

  /** Converts timestamps to TIME or TIMETZ. An infinite one has no time of day, and gives NULL. */
  static Conversion toTime(LongColumn timestamps, DataType to, EvaluationContext context) {
    Conversion ofFinite =
        to.kind() == TypeKind.TIME
            ? of(timestamps, to, context)
            : ExtendedConversions.of(timestamps, to, context);
    return (row, out) -> {
      if (DateTimes.isInfinite(timestamps.get(row))) {
        out.appendNull();
      } else {
        ofFinite.convert(row, out);
      }
    };
  }

  /** Casts a whole column of timestamps to dates; null for any other cast. */
  static @Nullable ColumnVector whole(ColumnVector column, DataType to) {
    if (column.type().kind() != TypeKind.TIMESTAMP || to.kind() != TypeKind.DATE) {
      return null;
    }
    long[] micros = ((LongColumn) column).values();
    long[] days = new long[column.size()];
    for (int row = 0; row < days.length; row++) {
      days[row] = DateTimes.day(micros[row]);
    }
    return Columns.computed(to, days, column);
  }

  private static long timeOfDay(long local, DataType to) {
    long micros = Math.floorMod(local, DateTimes.MICROS_PER_DAY);
    return DateTimes.roundToPrecision(micros, to.precision()) % DateTimes.MICROS_PER_DAY;
  }

  /** The value as microseconds on a clock in the session's zone. */
  private static long local(
      long value, TypeKind from, EvaluationContext context, ZoneId zone, DataType to) {
    return switch (from) {
      case DATE -> DateTimes.midnight(value);
      case TIME -> {
        if (to.kind() == TypeKind.TIME) {
          yield value;
        }
        long now = DateTimes.toLocal(DateTimes.micros(context.statementStart()), zone);
        yield Math.floorDiv(now, DateTimes.MICROS_PER_DAY) * DateTimes.MICROS_PER_DAY + value;
      }
      case TIMESTAMP_TZ -> DateTimes.toLocal(value, zone);
      default -> value;
    };
  }
}
