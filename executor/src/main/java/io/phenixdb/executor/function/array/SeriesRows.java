package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.RowsOfFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.ZoneId;
import java.util.List;

/**
 * GENERATE_SERIES(first, last [, step]) over integers, dates and timestamps, last included. The
 * step is an integer, or an interval for dates and timestamps; 22023 when it is zero. A NULL
 * argument gives no rows.
 */
public final class SeriesRows implements RowsOfFunction {
  private final LongColumn[] arguments;
  private final ZoneId zone;
  private final TypeKind kind;
  private final TypeKind stepKind;
  private long first;
  private long last;
  private long step;
  private long index;
  private boolean done;

  /** The rows of the series whose bounds and step are in these columns. */
  public static RowsOfFunction of(ColumnVector[] columns, ZoneId zone) {
    return ExtendedSeriesRows.takes(columns)
        ? new ExtendedSeriesRows(columns, zone)
        : new SeriesRows(columns, zone);
  }

  private SeriesRows(ColumnVector[] columns, ZoneId zone) {
    this.zone = zone;
    this.kind = columns[0].type().kind();
    if (!(columns[0] instanceof LongColumn)) {
      throw Errors.notSupported(
          "GENERATE_SERIES over "
              + columns[0].type()
              + " is not supported; use exact numbers, dates"
              + " or timestamps");
    }
    this.arguments = new LongColumn[columns.length];
    for (int i = 0; i < columns.length; i++) {
      arguments[i] = (LongColumn) columns[i];
    }
    this.stepKind = columns.length > 2 ? columns[2].type().kind() : TypeKind.BIGINT;
  }

  @Override
  public void start(int row) {
    done = false;
    index = 0;
    for (LongColumn argument : arguments) {
      done |= argument.isNull(row);
    }
    first = arguments[0].get(row);
    last = arguments[1].get(row);
    step = arguments.length > 2 ? arguments[2].get(row) : 1;
    if (!done && Infinity.is(kind, first)) {
      throw Errors.invalidArgument("the start of GENERATE_SERIES is infinite");
    }
    if (!done && step == 0) {
      throw Errors.invalidArgument("the step of GENERATE_SERIES is zero");
    }
  }

  @Override
  public boolean append(List<ColumnBuilder> out) {
    if (done) {
      return false;
    }
    long value;
    try {
      long distance = Math.multiplyExact(step, index);
      value = plus(distance);
    } catch (ArithmeticException e) {
      done = true; // beyond the type's range there is nothing up to the last value
      return false;
    }
    if (step > 0 ? value > last : value < last) {
      done = true;
      return false;
    }
    out.getFirst().appendLong(value);
    if (stepKind == TypeKind.INTERVAL_MONTH) {
      // Each value from the one before it: from the 31st on the day falls and stays there.
      first = value;
      index = 1;
    } else {
      index++;
    }
    return true;
  }

  private long plus(long distance) {
    if (stepKind == TypeKind.INTERVAL_MONTH) {
      return switch (kind) {
        case DATE -> DateTimes.plusMonths(first, distance);
        case TIMESTAMP_TZ ->
            DateTimes.toUtc(
                DateTimes.plusMonthsMicros(DateTimes.toLocal(first, zone), distance), zone);
        default -> DateTimes.plusMonthsMicros(first, distance);
      };
    }
    if (kind == TypeKind.TIMESTAMP_TZ && step % DateTimes.MICROS_PER_DAY == 0) {
      return DateTimes.plusDaysAndTime(first, distance, zone);
    }
    if (stepKind == TypeKind.INTERVAL_MICROS && kind == TypeKind.DATE) {
      if (step % DateTimes.MICROS_PER_DAY != 0) {
        throw Errors.invalidArgument(
            "a series of " + DataType.DATE + " needs a step of whole days");
      }
      return Math.addExact(first, distance / DateTimes.MICROS_PER_DAY);
    }
    return Math.addExact(first, distance);
  }
}
