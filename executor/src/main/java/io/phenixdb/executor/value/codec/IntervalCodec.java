package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.parser.datetime.DatetimeSyntaxException;
import io.phenixdb.parser.datetime.IntervalField;
import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.IntervalRange;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** INTERVAL; {@link Interval} describes its values. */
public final class IntervalCodec implements TypeCodec {
  /** Whether a type is one of the three types of intervals. */
  public static boolean isInterval(DataType type) {
    return type.is(ExtendedKind.INTERVAL)
        || type.kind() == TypeKind.INTERVAL_MONTH
        || type.kind() == TypeKind.INTERVAL_MICROS;
  }

  /** The value in a row of a column of any type of intervals. */
  public static Interval get(ColumnVector column, int row) {
    return column instanceof BytesColumn bytes
        ? Interval.decode(bytes.bytes(), bytes.start(row))
        : of(((LongColumn) column).get(row), column.type());
  }

  /** The interval of a value in the layout of any type of intervals, or of TIME. */
  public static Interval of(Object value, DataType type) {
    return switch (type.kind()) {
      case INTERVAL_MONTH -> Interval.of((Long) value, 0, 0);
      case INTERVAL_MICROS -> Interval.ofMicros((Long) value);
      case TIME -> new Interval(0, 0, (Long) value);
      default -> Interval.decode((byte[]) value);
    };
  }

  /** Appends to a column of any type of intervals. */
  public static void append(ColumnBuilder out, Interval interval) {
    BoxedValues.append(out, box(interval, out.type()));
  }

  /** An interval in the layout of a type; 22015 for fields that the type does not have. */
  private static Object box(Interval interval, DataType type) {
    boolean months = type.kind() == TypeKind.INTERVAL_MONTH;
    if (type.extension() != null) {
      return fitted(interval, type);
    } else if (months ? interval.dayTimeMicros() != 0 : interval.months() != 0) {
      throw new DatabaseException(
          SqlState.INTERVAL_FIELD_OVERFLOW,
          "'"
              + IntervalStyle.POSTGRES.text(interval)
              + "' has fields that "
              + type
              + " does not have; use INTERVAL");
    }
    return months ? interval.months() : interval.dayTimeMicros();
  }

  /** Drops the fields below the qualifier's last one, and rounds the seconds. */
  private static byte[] fitted(Interval interval, DataType type) {
    IntervalText fields = new IntervalText(interval.months(), interval.days(), interval.micros());
    fields = fields.truncatedTo(last(IntervalRange.of(type)));
    try {
      fields = type.precision() == DataType.UNBOUNDED ? fields : fields.roundedTo(type.precision());
    } catch (DatetimeSyntaxException e) {
      throw Interval.overflow();
    }
    return Interval.of(fields.months(), fields.days(), fields.micros()).encode();
  }

  private static IntervalField last(IntervalRange range) {
    return switch (range) {
      case YEAR -> IntervalField.YEAR;
      case MONTH, YEAR_TO_MONTH -> IntervalField.MONTH;
      case DAY -> IntervalField.DAY;
      case HOUR, DAY_TO_HOUR -> IntervalField.HOUR;
      case MINUTE, DAY_TO_MINUTE, HOUR_TO_MINUTE -> IntervalField.MINUTE;
      case ALL, WORDS, SECOND, DAY_TO_SECOND, HOUR_TO_SECOND, MINUTE_TO_SECOND ->
          IntervalField.SECOND;
    };
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    IntervalRange range = IntervalRange.of(type);
    IntervalField first =
        range == IntervalRange.MINUTE_TO_SECOND ? IntervalField.MINUTE : IntervalField.DAY;
    return fitted(datetimes.interval(text, first, last(range)), type);
  }

  /** The console has its own forms for months alone, and for days and time alone. */
  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    Interval interval = Interval.decode(value);
    return !output.isPostgres() && standardType(interval, type) instanceof DataType standard
        ? ValueText.of(standard, box(interval, standard), output)
        : output.intervalStyle().text(interval);
  }

  /** INTERVAL YEAR TO MONTH or INTERVAL DAY TO SECOND if that holds a value; else null. */
  public static @Nullable DataType standardType(Interval interval, DataType type) {
    IntervalRange range = IntervalRange.of(type);
    if (range == IntervalRange.WORDS) {
      return null;
    }
    if (interval.months() != 0 || last(range).compareTo(IntervalField.MONTH) <= 0) {
      return interval.days() == 0 && interval.micros() == 0 ? DataType.INTERVAL_MONTH : null;
    }
    double length =
        Math.abs((double) interval.days()) * DateTimes.MICROS_PER_DAY
            + Math.abs((double) interval.micros());
    return length < 0x1p62 ? DataType.INTERVAL_MICROS : null;
  }

  @Override
  public byte[] fit(byte[] value, DataType type) {
    return fitted(Interval.decode(value), type);
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (to.kind() == TypeKind.TIME) {
      return value ->
          DateTimes.roundToPrecision(
              Math.floorMod(of(value, from).micros(), DateTimes.MICROS_PER_DAY), to.precision());
    }
    return (isInterval(from) || from.kind() == TypeKind.TIME) && isInterval(to)
        ? value -> box(of(value, from), to)
        : null;
  }

  /** A Period or a Duration where one holds the value; else its text. */
  @Override
  public Object toJava(byte[] value, DataType type, ZoneId zone) {
    Interval interval = Interval.decode(value);
    DataType standard = standardType(interval, type);
    if (standard == null) {
      return text(value, type, TextOutput.standard(zone));
    }
    return standard.kind() == TypeKind.INTERVAL_MONTH
        ? Period.ofMonths(interval.months()).normalized()
        : Duration.of(interval.dayTimeMicros(), ChronoUnit.MICROS);
  }

  @Override
  @SuppressWarnings("JavaPeriodGetDays")
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return switch (value) {
      case Period period -> fitted(Interval.of(period.toTotalMonths(), period.getDays(), 0), type);
      case Duration duration ->
          fitted(
              Interval.of(
                  0, duration.toDays(), duration.minusDays(duration.toDays()).toNanos() / 1000),
              type);
      default -> null;
    };
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    Interval interval = Interval.decode(value);
    out.integer(interval.micros(), 8).integer(interval.days(), 4).integer(interval.months(), 4);
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    long micros = in.integer(8);
    long days = in.integer(4);
    return IntervalStyle.ISO_8601.text(Interval.of(in.integer(4), days, micros));
  }
}
