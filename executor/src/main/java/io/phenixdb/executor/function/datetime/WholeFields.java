package io.phenixdb.executor.function.datetime;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.DateTimes;
import io.phenixdb.executor.value.Decimals;
import io.phenixdb.planner.type.DatetimeField;
import io.phenixdb.storage.batch.ColumnBuilder;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.type.Infinity;
import io.phenixdb.storage.type.Layout;
import io.phenixdb.storage.type.TypeKind;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * EXTRACT of a constant field with whole values from dates and timestamps, without an object for
 * each row. Other fields and types, and infinite values, go to {@link FieldExtraction}.
 */
final class WholeFields {
  private WholeFields() {}

  /** The function over a batch; {@code general} computes what this class does not. */
  static RowFunction extract(Arguments args, RowFunction general) {
    TypeKind kind = args.type(1).kind();
    boolean moment =
        kind == TypeKind.DATE || kind == TypeKind.TIMESTAMP || kind == TypeKind.TIMESTAMP_TZ;
    if (!moment
        || !args.constant(0)
        || !(args.column(1) instanceof LongColumn column)
        || column.size() < 2) {
      return general;
    }
    long[] values = column.values();
    ZoneId zone = args.context().zone();
    return new RowFunction() {
      private @Nullable DatetimeField field;
      private long unit;

      @Override
      public void apply(int row, ColumnBuilder out) {
        if (field == null) {
          field = DatetimeField.of(args.string(0, row));
          unit =
              out.type().layout() == Layout.LONG ? Decimals.power(Decimals.scale(out.type())) : 0;
        }
        long value = values[row];
        long whole =
            unit == 0 || Infinity.is(kind, value)
                ? -1
                : kind == TypeKind.DATE
                    ? ofDay(field, value)
                    : ofTimestamp(
                        field, kind == TypeKind.TIMESTAMP ? value : DateTimes.toLocal(value, zone));
        if (whole < 0) {
          general.apply(row, out);
        } else {
          out.appendLong(whole * unit);
        }
      }
    };
  }

  private static long ofTimestamp(DatetimeField field, long micros) {
    return switch (field) {
      case HOUR -> Math.floorMod(micros, DateTimes.MICROS_PER_DAY) / DateTimes.MICROS_PER_HOUR;
      case MINUTE -> Math.floorMod(micros, DateTimes.MICROS_PER_HOUR) / DateTimes.MICROS_PER_MINUTE;
      default -> ofDay(field, Math.floorDiv(micros, DateTimes.MICROS_PER_DAY));
    };
  }

  /** Negative for other fields and for years before 1. Day 0 is a Thursday. */
  private static long ofDay(DatetimeField field, long day) {
    return switch (field) {
      case DOW -> Math.floorMod(day + 4, 7);
      case ISODOW -> Math.floorMod(day + 3, 7) + 1;
      case YEAR -> {
        int year = LocalDate.ofEpochDay(day).getYear();
        yield year > 0 ? year : -1;
      }
      case QUARTER -> (LocalDate.ofEpochDay(day).getMonthValue() + 2) / 3;
      case MONTH -> LocalDate.ofEpochDay(day).getMonthValue();
      case DAY -> LocalDate.ofEpochDay(day).getDayOfMonth();
      default -> -1;
    };
  }
}
