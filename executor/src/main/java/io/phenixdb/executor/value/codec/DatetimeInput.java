package io.phenixdb.executor.value.codec;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_DAY;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.parser.datetime.DatetimeFields;
import io.phenixdb.parser.datetime.DatetimeFields.Word;
import io.phenixdb.parser.datetime.DatetimeParser;
import io.phenixdb.parser.datetime.DatetimeSyntaxException;
import io.phenixdb.parser.datetime.IntervalField;
import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The input routine of dates, times, timestamps and intervals, with the settings that it depends
 * on.
 *
 * @param zone of a TIMESTAMP WITH TIME ZONE whose text names none, and of {@code today}
 * @param order the field order of the setting DateStyle
 * @param clock gives the value of {@code now}
 * @param standardSign whether a single, leading minus applies to all fields of an interval
 */
public record DatetimeInput(
    ZoneId zone, DateOrder order, InstantSource clock, boolean standardSign) {
  private static final Pattern UNITLESS = Pattern.compile("[-+\\s\\d.]+");

  /** The input with the SQL standard's reading of an interval's sign. */
  public DatetimeInput(ZoneId zone, DateOrder order, InstantSource clock) {
    this(zone, order, clock, true);
  }

  /** The input outside of a session, which accepts no date with an ambiguous field order. */
  public static DatetimeInput in(ZoneId zone) {
    return new DatetimeInput(zone, DateOrder.YMD, InstantSource.system());
  }

  /**
   * The value of a text in the layout of its type.
   *
   * @throws DatabaseException 22007 for a malformed text, 22008 or 22015 for a field out of range,
   *     22009 for an offset out of range, 22023 for an unknown region
   */
  public long parse(String text, DataType type) {
    try {
      return switch (type.kind()) {
        case DATE -> date(text);
        case TIME -> DateTimes.roundToPrecision(time(text), type.precision());
        case TIMESTAMP, TIMESTAMP_TZ ->
            DateTimes.roundToPrecision(timestamp(text, type), type.precision());
        case INTERVAL_MONTH, INTERVAL_MICROS -> interval(text, type);
        default -> throw new IllegalArgumentException("no date or time: " + type);
      };
    } catch (DatetimeSyntaxException e) {
      throw failure(e, text, type);
    }
  }

  /** The interval of a text with the qualifier {@code first TO last}; errors as {@link #parse}. */
  public Interval interval(String text, IntervalField first, IntervalField last) {
    try {
      IntervalText fields = IntervalText.parse(text, first, last, standardSign);
      if (fields.days() != (int) fields.days()) {
        throw Errors.badDatetime(
            SqlState.INTERVAL_FIELD_OVERFLOW, text, DataType.INTERVAL, "it is out of range");
      }
      return Interval.of(fields.months(), fields.days(), fields.micros());
    } catch (DatetimeSyntaxException e) {
      throw failure(e, text, DataType.INTERVAL);
    }
  }

  /** The fields of an interval's text, in which a number without a unit counts days. */
  public static IntervalText intervalFields(String text) {
    try {
      return IntervalText.parse(text, IntervalField.DAY, IntervalField.DAY);
    } catch (DatetimeSyntaxException e) {
      throw failure(e, text, DataType.INTERVAL_MICROS);
    }
  }

  private static DatabaseException failure(DatetimeSyntaxException e, String text, DataType type) {
    SqlState state =
        switch (e.problem()) {
          case FORMAT -> SqlState.INVALID_DATETIME_FORMAT;
          case FIELD_RANGE -> SqlState.DATETIME_FIELD_OVERFLOW;
          case OFFSET_RANGE -> SqlState.INVALID_TIME_ZONE_DISPLACEMENT;
          case INTERVAL_RANGE -> SqlState.INTERVAL_FIELD_OVERFLOW;
        };
    return Errors.badDatetime(state, text, type, String.valueOf(e.getMessage()));
  }

  private long date(String text) {
    long plain = PlainText.day(text);
    if (plain != PlainText.OTHER) {
      return plain;
    }
    DatetimeFields fields = DatetimeParser.timestamp(text, order);
    zoneOf(fields, text, DataType.DATE);
    return day(fields);
  }

  private long day(DatetimeFields fields) {
    return switch (fields.word()) {
      case null -> DateTimes.finiteDate(Objects.requireNonNull(fields.date()).toEpochDay());
      case EPOCH -> 0;
      case INFINITY -> Infinity.DATE;
      case NEGATIVE_INFINITY -> -Infinity.DATE;
      case NOW, TODAY -> DateTimes.day(localNow());
      case TOMORROW -> DateTimes.day(localNow()) + 1;
      case YESTERDAY -> DateTimes.day(localNow()) - 1;
    };
  }

  private long localNow() {
    return DateTimes.toLocal(DateTimes.micros(clock.instant()), zone);
  }

  private long time(String text) {
    long plain = PlainText.time(text, 0, text.length());
    if (plain != PlainText.OTHER) {
      return plain;
    }
    DatetimeFields fields = DatetimeParser.time(text, order);
    zoneOf(fields, text, DataType.TIME);
    Long micros = fields.timeMicros();
    return micros == null ? Math.floorMod(localNow(), MICROS_PER_DAY) : micros;
  }

  /** A time of day with the offset of its zone on its date, or today; errors as {@link #parse}. */
  public ZonedTime zonedTime(String text) {
    try {
      DatetimeFields fields = DatetimeParser.time(text, order);
      ZoneId textZone = zoneOf(fields, text, DataType.TIMETZ);
      long micros = time(text);
      long day = fields.date() == null ? DateTimes.day(localNow()) : fields.date().toEpochDay();
      long instant = DateTimes.toUtc(DateTimes.plus(DateTimes.midnight(day), micros), textZone);
      return new ZonedTime(micros, ZonedTime.at(instant, textZone).offsetSeconds());
    } catch (DatetimeSyntaxException e) {
      throw failure(e, text, DataType.TIMETZ);
    }
  }

  /** A type without a time zone ignores the zone of the text, as in ISO SQL and PostgreSQL. */
  private long timestamp(String text, DataType type) {
    boolean instant = type.kind() == TypeKind.TIMESTAMP_TZ;
    long plain = PlainText.timestamp(text, instant ? zone : null);
    if (plain != PlainText.OTHER) {
      return plain;
    }
    DatetimeFields fields = DatetimeParser.timestamp(text, order);
    if (fields.word() == Word.NOW) {
      return instant ? DateTimes.micros(clock.instant()) : localNow();
    }
    ZoneId textZone = fields.word() == Word.EPOCH ? ZoneOffset.UTC : zoneOf(fields, text, type);
    long local =
        DateTimes.plus(
            DateTimes.midnight(day(fields)), Objects.requireNonNullElse(fields.timeMicros(), 0L));
    return instant
        ? DateTimes.toUtc(
            local,
            fields.zoneName() instanceof String name
                ? TimeZones.at(name, textZone, local)
                : textZone)
        : local;
  }

  /** The zone that a text names, or the session's. An unknown name is an error for every type. */
  private ZoneId zoneOf(DatetimeFields fields, String text, DataType type) {
    String name = fields.zoneName();
    if (name == null) {
      return Objects.requireNonNullElse(fields.offset(), zone);
    }
    ZoneId named = TimeZones.ofMoment(name);
    if (named == null) {
      SqlState state =
          name.contains("/") ? SqlState.INVALID_ARGUMENT : SqlState.INVALID_DATETIME_FORMAT;
      throw Errors.badDatetime(state, text, type, "'" + name + "' is no time zone");
    }
    return named;
  }

  /**
   * A number without a unit counts months in an INTERVAL YEAR TO MONTH. It is refused in an
   * INTERVAL DAY TO SECOND, which also stands for stored columns that were declared with any of its
   * fields.
   */
  private long interval(String text, DataType type) {
    boolean months = type.kind() == TypeKind.INTERVAL_MONTH;
    IntervalField unit = months ? IntervalField.MONTH : IntervalField.DAY;
    IntervalText interval = IntervalText.parse(text, unit, unit, standardSign);
    if (!months && interval.dayTimeMicros() != 0 && UNITLESS.matcher(text).matches()) {
      throw Errors.badDatetime(
          SqlState.INVALID_DATETIME_FORMAT, text, type, "write its unit, as in '15 minutes'");
    }
    if (months ? interval.dayTimeMicros() != 0 : interval.months() != 0) {
      throw Errors.badDatetime(
          SqlState.INVALID_DATETIME_FORMAT,
          text,
          type,
          months
              ? "days and smaller units need an INTERVAL DAY TO SECOND"
              : "years and months need an INTERVAL YEAR TO MONTH");
    }
    return months ? interval.months() : interval.dayTimeMicros();
  }
}
