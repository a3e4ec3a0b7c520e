package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.RowsOfFunction;
import io.phenixdb.executor.function.datetime.IntervalArithmetic;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * GENERATE_SERIES(first, last [, step]) over exact numbers, or over dates and timestamps with a
 * step of type INTERVAL. Each value is the one before it plus the step. A NULL argument gives no
 * rows.
 */
final class ExtendedSeriesRows implements RowsOfFunction {
  private final ColumnVector[] arguments;
  private final ZoneId zone;
  private @Nullable Series series;

  /** The values of one series. */
  private interface Series {
    /** Appends the next value; false at the end. */
    boolean append(ColumnBuilder out);
  }

  /** The rows of the series whose bounds and step are in these columns. */
  ExtendedSeriesRows(ColumnVector[] columns, ZoneId zone) {
    this.arguments = columns.clone();
    this.zone = columns[0].type().kind() == TypeKind.TIMESTAMP_TZ ? zone : ZoneOffset.UTC;
  }

  /** Whether it computes the series of these arguments. */
  static boolean takes(ColumnVector[] columns) {
    return Arrays.stream(columns)
        .anyMatch(column ->
            column.type().extension() != null || column.type().kind() == TypeKind.DECIMAL);
  }

  @Override
  public void start(int row) {
    boolean anyNull = Arrays.stream(arguments).anyMatch(argument -> argument.isNull(row));
    series = anyNull ? null : arguments[0].type().isNumeric() ? numbers(row) : moments(row);
  }

  @Override
  public boolean append(List<ColumnBuilder> out) {
    return series != null && series.append(out.getFirst());
  }

  private Series numbers(int row) {
    BigDecimal last = finite(1, row);
    BigDecimal step = arguments.length > 2 ? finite(2, row) : BigDecimal.ONE;
    requireStep(step.signum());
    BigDecimal[] next = {finite(0, row)};
    return out -> {
      if (next[0].compareTo(last) == step.signum()) {
        return false;
      }
      Decimals.append(out, next[0]);
      next[0] = next[0].add(step);
      return true;
    };
  }

  private BigDecimal finite(int argument, int row) {
    if (NumericCodec.get(arguments[argument], row) instanceof BigDecimal finite) {
      return finite;
    }
    throw Errors.invalidArgument("the bounds and the step of GENERATE_SERIES must be finite");
  }

  private Series moments(int row) {
    Interval step = IntervalCodec.get(arguments[2], row);
    long last = micros(1, row);
    long[] next = {micros(0, row)};
    requireStep(step.signum());
    if (DateTimes.isInfinite(next[0])) {
      throw Errors.invalidArgument("the start of GENERATE_SERIES is infinite");
    }
    return out -> {
      if (Long.compare(next[0], last) == step.signum()) {
        return false;
      }
      boolean date = out.type().kind() == TypeKind.DATE;
      if (date && step.micros() % DateTimes.MICROS_PER_DAY != 0) {
        throw Errors.invalidArgument(
            "a series of " + DataType.DATE + " needs a step of whole days");
      }
      out.appendLong(date ? DateTimes.day(next[0]) : next[0]);
      next[0] = IntervalArithmetic.shifted(next[0], step, zone);
      return true;
    };
  }

  private long micros(int argument, int row) {
    long value = ((LongColumn) arguments[argument]).get(row);
    return arguments[argument].type().kind() == TypeKind.DATE ? DateTimes.midnight(value) : value;
  }

  private static void requireStep(int sign) {
    if (sign == 0) {
      throw Errors.invalidArgument("the step of GENERATE_SERIES is zero");
    }
  }
}
