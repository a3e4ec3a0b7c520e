package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateStyle.Format;
import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The settings that the texts of values depend on.
 *
 * @param console whether values have the notation of the console, not that of PostgreSQL
 * @param escapesBytes whether binary values are written in the escape format, not in hexadecimal
 */
public record TextOutput(
    boolean console,
    ZoneId zone,
    DateStyle dateStyle,
    IntervalStyle intervalStyle,
    boolean escapesBytes) {
  private static final DateTimeFormatter ABBREVIATION = pattern("zzz");
  private static final DateTimeFormatter NAMES_DAY_FIRST = pattern("EEE dd MMM");
  private static final DateTimeFormatter NAMES_MONTH_FIRST = pattern("EEE MMM dd");

  private static DateTimeFormatter pattern(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
  }

  /** The output in PostgreSQL's notation. */
  public TextOutput(
      ZoneId zone, DateStyle dateStyle, IntervalStyle intervalStyle, boolean escapesBytes) {
    this(false, zone, dateStyle, intervalStyle, escapesBytes);
  }

  /** The output in PostgreSQL's default styles. */
  public static TextOutput postgres(ZoneId zone) {
    return new TextOutput(zone, DateStyle.DEFAULT, IntervalStyle.POSTGRES, false);
  }

  /** The output in the console and in files. */
  public static TextOutput standard(ZoneId zone) {
    return new TextOutput(true, zone, DateStyle.DEFAULT, IntervalStyle.POSTGRES, false);
  }

  boolean isPostgres() {
    return !console;
  }

  /** The output inside rows and ranges, which only have PostgreSQL's syntax. */
  TextOutput forFields() {
    return isPostgres() ? this : postgres(zone);
  }

  /** The text of a date, a time, a timestamp or an interval. */
  public String text(DataType type, long value) {
    TypeKind kind = type.kind();
    if (IntervalCodec.isInterval(type) && isPostgres()) {
      return intervalStyle.text(IntervalCodec.of(value, type));
    }
    boolean styled = dateStyle.format() != Format.ISO && !Infinity.is(kind, value);
    return switch (kind) {
      case INTERVAL_MONTH -> DatetimeText.months(value);
      case INTERVAL_MICROS -> DatetimeText.dayTime(value);
      case TIME -> DatetimeText.time(value);
      case DATE -> styled ? date(LocalDate.ofEpochDay(value)) : DatetimeText.date(value);
      case TIMESTAMP -> styled ? timestamp(value, "") : DatetimeText.timestamp(value);
      case TIMESTAMP_TZ ->
          styled
              ? timestamp(DateTimes.toLocal(value, zone), " " + zoneName(DateTimes.instant(value)))
              : DatetimeText.timestampWithZone(value, zone);
      default -> throw new IllegalArgumentException(type + " is no date, time or interval");
    };
  }

  private String date(LocalDate date) {
    return numbers(date) + DatetimeText.era(date);
  }

  private String timestamp(long localMicros, String zoneName) {
    LocalDate date = LocalDate.ofEpochDay(DateTimes.day(localMicros));
    String time = DatetimeText.time(Math.floorMod(localMicros, DateTimes.MICROS_PER_DAY));
    String text =
        dateStyle.format() == Format.POSTGRES
            ? (isDayFirst() ? NAMES_DAY_FIRST : NAMES_MONTH_FIRST).format(date)
                + (" " + time + " " + year(date))
            : numbers(date) + " " + time;
    return text + zoneName + DatetimeText.era(date);
  }

  private boolean isDayFirst() {
    return dateStyle.format() == Format.GERMAN || dateStyle.order() == DateOrder.DMY;
  }

  private String numbers(LocalDate date) {
    char separator =
        dateStyle.format() == Format.GERMAN ? '.' : dateStyle.format() == Format.SQL ? '/' : '-';
    int first = isDayFirst() ? date.getDayOfMonth() : date.getMonthValue();
    int second = isDayFirst() ? date.getMonthValue() : date.getDayOfMonth();
    return String.format(
        Locale.ROOT, "%02d%c%02d%c%s", first, separator, second, separator, year(date));
  }

  private static String year(LocalDate date) {
    int year = date.getYear();
    return String.format(Locale.ROOT, "%04d", year > 0 ? year : 1 - year);
  }

  /** The zone's abbreviation if it reads back as the same offset, else the offset. */
  private String zoneName(Instant instant) {
    var offset = zone.getRules().getOffset(instant);
    String name = ABBREVIATION.format(instant.atZone(zone));
    ZoneId read = name.chars().allMatch(Character::isLetter) ? TimeZones.ofMoment(name) : null;
    if (read == null || !read.getRules().getOffset(instant).equals(offset)) {
      return DatetimeText.offset(offset);
    }
    return name.equals("Z") ? "UTC" : name;
  }
}
