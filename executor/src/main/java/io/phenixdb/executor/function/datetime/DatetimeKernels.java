package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.planner.logical.type.DatetimeField;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * EXTRACT and DATE_TRUNC of a constant field, for a whole column of dates or timestamps. A method
 * returns null for other fields and types, and for a column with a value outside the years 1 to
 * 9999. The caller then computes row by row.
 */
final class DatetimeKernels {
  private static final long DAY = DateTimes.MICROS_PER_DAY;
  private static final long FIRST_DAY = LocalDate.of(1, 1, 2).toEpochDay();
  private static final long LAST_DAY = LocalDate.of(9999, 12, 30).toEpochDay();

  /** A Monday before all those days. Counting from it avoids negative numbers. */
  private static final long ORIGIN = LocalDate.of(1, 1, 1).toEpochDay() * DAY;

  private DatetimeKernels() {}

  /** Arguments: field name, value. */
  static @Nullable LongColumn extract(Arguments args, DataType type) {
    long[] values = type.layout() == Layout.LONG ? localMicros(args) : null;
    if (values == null || !extract(args.prepared(0, 0, DatetimeField::of), values)) {
      return null;
    }
    long unit = Decimals.power(Decimals.scale(type));
    for (int row = 0; unit != 1 && row < values.length; row++) {
      values[row] *= unit;
    }
    return Columns.computed(type, values, args.column(1));
  }

  private static boolean extract(DatetimeField field, long[] values) {
    switch (field) {
      case HOUR -> {
        for (int row = 0; row < values.length; row++) {
          values[row] = (values[row] - ORIGIN) / DateTimes.MICROS_PER_HOUR % 24;
        }
      }
      case MINUTE -> {
        for (int row = 0; row < values.length; row++) {
          values[row] = (values[row] - ORIGIN) / DateTimes.MICROS_PER_MINUTE % 60;
        }
      }
      case DOW -> byDay(values, day -> Math.floorMod(day + 4, 7));
      case ISODOW -> byDay(values, day -> Math.floorMod(day + 3, 7) + 1);
      case YEAR -> byDay(values, day -> LocalDate.ofEpochDay(day).getYear());
      case QUARTER -> byDay(values, day -> (LocalDate.ofEpochDay(day).getMonthValue() + 2) / 3);
      case MONTH -> byDay(values, day -> LocalDate.ofEpochDay(day).getMonthValue());
      case DAY -> byDay(values, day -> LocalDate.ofEpochDay(day).getDayOfMonth());
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Arguments: field name, a timestamp without time zone. */
  static @Nullable LongColumn truncate(Arguments args, DataType type) {
    long[] values = args.type(1).kind() == TypeKind.TIMESTAMP ? localMicros(args) : null;
    if (values == null) {
      return null;
    }
    DatetimeField field = args.prepared(0, 0, DatetimeField::of);
    long unit = field.micros();
    if (unit > 0) {
      for (int row = 0; row < values.length; row++) {
        values[row] = Math.floorDiv(values[row], unit) * unit;
      }
    } else {
      byDay(values, day -> Truncation.floorDate(field, day) * DAY);
    }
    return Columns.computed(type, values, args.column(1));
  }

  /** Replaces each value by a function of its day, called once for a run of equal days. */
  private static void byDay(long[] values, LongUnaryOperator function) {
    long midnight = ORIGIN - DAY;
    long result = 0;
    for (int row = 0; row < values.length; row++) {
      if (Long.compareUnsigned(values[row] - midnight, DAY) >= 0) {
        long day = Math.floorDiv(values[row], DAY);
        midnight = day * DAY;
        result = function.applyAsLong(day);
      }
      values[row] = result;
    }
  }

  /** The second argument as microseconds on the session's clock, in a new array. */
  private static long @Nullable [] localMicros(Arguments args) {
    TypeKind kind = args.type(1).kind();
    if ((kind != TypeKind.DATE && kind != TypeKind.TIMESTAMP && kind != TypeKind.TIMESTAMP_TZ)
        || !args.constant(0)
        || args.isNull(0, 0)
        || args.constant(1)
        || !(args.column(1) instanceof LongColumn column)
        || isAllNull(column)) {
      return null;
    }
    long[] values = column.values();
    long[] micros = Arrays.copyOf(values, column.size());
    long factor = kind == TypeKind.DATE ? DAY : 1;
    long first = FIRST_DAY * DAY / factor;
    long last = LAST_DAY * DAY / factor;
    long outside = 0;
    for (int row = 0; row < micros.length; row++) {
      outside |= micros[row] - first | last - micros[row];
    }
    if (outside < 0) {
      return null;
    }
    for (int row = 0; kind == TypeKind.DATE && row < micros.length; row++) {
      micros[row] *= DAY;
    }
    ZoneId zone = args.context().zone();
    for (int row = 0; kind == TypeKind.TIMESTAMP_TZ && row < micros.length; row++) {
      micros[row] = DateTimes.toLocal(micros[row], zone);
    }
    return micros;
  }

  /** Then an invalid field is no error. */
  private static boolean isAllNull(LongColumn column) {
    return IntStream.range(0, column.size()).allMatch(column::isNull);
  }
}
