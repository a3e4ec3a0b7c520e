package io.phenixdb.planner.logical.type;

import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The fields of dates and times that EXTRACT, DATE_TRUNC and TIMESTAMPDIFF name. */
public enum DatetimeField {
  MICROSECOND("microseconds usec usecs us sql_tsi_frac_second"),
  MILLISECOND("milliseconds msec msecs ms"),
  SECOND("seconds sec secs s sql_tsi_second"),
  MINUTE("minutes min mins m sql_tsi_minute"),
  HOUR("hours hr hrs h sql_tsi_hour"),
  DAY("days d sql_tsi_day"),
  WEEK("weeks w sql_tsi_week"),
  MONTH("months mon mons sql_tsi_month"),
  QUARTER("quarters qtr sql_tsi_quarter"),
  YEAR("years yr yrs y sql_tsi_year"),
  DECADE("decades dec decs"),
  CENTURY("centuries cent c"),
  MILLENNIUM("millennia millenniums mil mils"),
  ISOYEAR(""),
  JULIAN("j"),
  DOW(""),
  ISODOW(""),
  DOY("dayofyear"),
  EPOCH(""),
  TIMEZONE(""),
  TIMEZONE_HOUR(""),
  TIMEZONE_MINUTE("");

  /** The fractional digits of a second. */
  public static final int MAX_SCALE = 6;

  private static final Map<String, DatetimeField> BY_NAME = byName();

  private final String aliases;

  DatetimeField(String aliases) {
    this.aliases = aliases;
  }

  private static Map<String, DatetimeField> byName() {
    Map<String, DatetimeField> fields = new HashMap<>();
    for (DatetimeField field : values()) {
      String names = field.name().toLowerCase(Locale.ROOT) + " " + field.aliases;
      Arrays.stream(names.strip().split(" ", -1)).forEach(name -> fields.put(name, field));
    }
    return Map.copyOf(fields);
  }

  /** The field of a name in any case; 22023 for no field. */
  public static DatetimeField of(String name) {
    DatetimeField field = BY_NAME.get(name.strip().toLowerCase(Locale.ROOT));
    if (field == null) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "'" + name + "' is no field of a date or time");
    }
    return field;
  }

  /** The length of the field's unit in microseconds if that is at most a day; else 0. */
  public long micros() {
    return switch (this) {
      case MICROSECOND -> 1;
      case MILLISECOND -> TimeUnit.MILLISECONDS.toMicros(1);
      case SECOND -> TimeUnit.SECONDS.toMicros(1);
      case MINUTE -> TimeUnit.MINUTES.toMicros(1);
      case HOUR -> TimeUnit.HOURS.toMicros(1);
      case DAY -> TimeUnit.DAYS.toMicros(1);
      default -> 0;
    };
  }

  /** The length of the field's unit; zero for a field that is no unit. */
  public Interval length() {
    return switch (this) {
      case DAY -> Interval.of(0, 1, 0);
      case WEEK -> Interval.of(0, 7, 0);
      case MONTH -> Interval.of(1, 0, 0);
      case QUARTER -> Interval.of(3, 0, 0);
      case YEAR -> Interval.of(12, 0, 0);
      case DECADE -> Interval.of(120, 0, 0);
      case CENTURY -> Interval.of(1200, 0, 0);
      case MILLENNIUM -> Interval.of(12_000, 0, 0);
      default -> Interval.of(0, 0, micros());
    };
  }

  /** The scale of the DECIMAL that EXTRACT returns. Stored views depend on it. */
  public int scale() {
    return switch (this) {
      case MICROSECOND, MILLISECOND, SECOND, MILLENNIUM, ISOYEAR, JULIAN, EPOCH -> MAX_SCALE;
      default -> 0;
    };
  }
}
