package io.phenixdb.executor.value;

import static io.phenixdb.executor.value.DateTimes.MICROS_PER_DAY;
import static io.phenixdb.executor.value.DateTimes.MICROS_PER_HOUR;
import static io.phenixdb.executor.value.DateTimes.MICROS_PER_MINUTE;

import java.math.BigDecimal;
import java.util.Locale;

/** The setting IntervalStyle: how the PostgreSQL port writes intervals. */
public enum IntervalStyle {
  /** {@code 1 day 02:03:04}. */
  POSTGRES,
  /** {@code @ 1 day 2 hours 3 mins 4 secs ago}. */
  POSTGRES_VERBOSE,
  /** {@code 1 2:03:04}. */
  SQL_STANDARD,
  /** {@code P1DT2H3M4S}. */
  ISO_8601;

  /** The style of a name in any case; 22023 for no style. */
  public static IntervalStyle of(String name) {
    for (IntervalStyle style : values()) {
      if (style.name().equalsIgnoreCase(name.strip())) {
        return style;
      }
    }
    throw Errors.invalidArgument(
        "setting intervalstyle cannot be '"
            + name
            + "'; allowed: postgres, postgres_verbose, sql_standard, iso_8601");
  }

  /** The value as SHOW prints it. */
  public String settingValue() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The text of an interval that has either months or microseconds. */
  String text(long months, long micros) {
    return switch (this) {
      case POSTGRES ->
          months == 0 ? PostgresIntervals.ofMicros(micros) : PostgresIntervals.ofMonths(months);
      case POSTGRES_VERBOSE -> verbose(months, micros);
      case SQL_STANDARD -> months == 0 ? standard(micros) : DatetimeText.months(months);
      case ISO_8601 -> iso(months, micros);
    };
  }

  private static String standard(long micros) {
    if (micros == 0) {
      return "0";
    }
    long days = Math.abs(micros / MICROS_PER_DAY);
    String clock = DatetimeText.time(Math.abs(micros % MICROS_PER_DAY));
    return (micros < 0 ? "-" : "")
        + (days == 0 ? "" : days + " ")
        + (clock.startsWith("0") ? clock.substring(1) : clock);
  }

  /** Years, months, days, hours, minutes and seconds, each with the sign of the whole. */
  private static BigDecimal[] fields(long months, long micros) {
    return new BigDecimal[] {
      BigDecimal.valueOf(months / 12),
      BigDecimal.valueOf(months % 12),
      BigDecimal.valueOf(micros / MICROS_PER_DAY),
      BigDecimal.valueOf(micros / MICROS_PER_HOUR % 24),
      BigDecimal.valueOf(micros / MICROS_PER_MINUTE % 60),
      BigDecimal.valueOf(micros % MICROS_PER_MINUTE, 6).stripTrailingZeros()
    };
  }

  private static String verbose(long months, long micros) {
    String[] units = {"year", "mon", "day", "hour", "min", "sec"};
    BigDecimal[] fields = fields(months, micros);
    StringBuilder out = new StringBuilder("@");
    for (int i = 0; i < fields.length; i++) {
      if (fields[i].signum() != 0) {
        String count = fields[i].abs().toPlainString();
        out.append(' ').append(count).append(' ').append(units[i]);
        out.append(count.equals("1") ? "" : "s");
      }
    }
    return out.length() == 1 ? "@ 0" : out + (months < 0 || micros < 0 ? " ago" : "");
  }

  private static String iso(long months, long micros) {
    BigDecimal[] fields = fields(months, micros);
    StringBuilder out = new StringBuilder("P");
    for (int i = 0; i < fields.length; i++) {
      char designator = "YMDHMS".charAt(i);
      if (designator == 'H' && micros % MICROS_PER_DAY != 0) {
        out.append('T');
      }
      if (fields[i].signum() != 0) {
        out.append(fields[i].toPlainString()).append(designator);
      }
    }
    return out.length() == 1 ? "PT0S" : out.toString();
  }
}
