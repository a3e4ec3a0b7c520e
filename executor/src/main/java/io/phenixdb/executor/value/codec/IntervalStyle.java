package io.phenixdb.executor.value.codec;

import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_HOUR;
import static io.phenixdb.executor.value.codec.DateTimes.MICROS_PER_MINUTE;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.Interval;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** The setting IntervalStyle: how intervals are written. */
public enum IntervalStyle {
  /** {@code 1 day 02:03:04}. */
  POSTGRES,
  /** {@code @ 1 day 2 hours 3 mins 4 secs ago}. */
  POSTGRES_VERBOSE,
  /** {@code 1 2:03:04}. */
  SQL_STANDARD,
  /** {@code P1DT2H3M4S}. */
  ISO_8601;

  private static final List<String> UNITS = List.of("year", "mon", "day", "hour", "min", "sec");
  private static final int DATE_FIELDS = 3;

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

  /** The text of an interval. */
  public String text(Interval interval) {
    BigDecimal[] fields = fields(interval);
    return switch (this) {
      case POSTGRES -> postgres(fields, interval.micros());
      case POSTGRES_VERBOSE -> verbose(fields);
      case SQL_STANDARD -> standard(interval);
      case ISO_8601 -> iso(fields, interval.micros());
    };
  }

  /** Years, months, days, hours, minutes and seconds. */
  private static BigDecimal[] fields(Interval interval) {
    long micros = interval.micros();
    return new BigDecimal[] {
      BigDecimal.valueOf(interval.months() / 12),
      BigDecimal.valueOf(interval.months() % 12),
      BigDecimal.valueOf(interval.days()),
      BigDecimal.valueOf(micros / MICROS_PER_HOUR),
      BigDecimal.valueOf(micros / MICROS_PER_MINUTE % 60),
      BigDecimal.valueOf(micros % MICROS_PER_MINUTE, 6).stripTrailingZeros()
    };
  }

  /** A positive field that follows a negative one has a plus sign. */
  private static String postgres(BigDecimal[] fields, long micros) {
    StringJoiner out = new StringJoiner(" ");
    boolean afterNegative = false;
    for (int i = 0; i < DATE_FIELDS; i++) {
      long count = fields[i].longValue();
      if (count != 0) {
        out.add(
            (afterNegative && count > 0 ? "+" : "")
                + count
                + " "
                + UNITS.get(i)
                + (count == 1 ? "" : "s"));
        afterNegative = count < 0;
      }
    }
    if (micros != 0 || out.length() == 0) {
      String clock = clock(micros);
      out.add(
          (micros < 0 ? "-" : afterNegative ? "+" : "")
              + (clock.indexOf(':') == 1 ? "0" : "")
              + clock);
    }
    return out.toString();
  }

  /** Hours without a leading zero, minutes and seconds; no sign. */
  private static String clock(long micros) {
    String belowHour = DatetimeText.time(Math.abs(micros % MICROS_PER_HOUR));
    return Math.abs(micros / MICROS_PER_HOUR) + belowHour.substring(2);
  }

  /** The first field is positive; "ago" negates all of them. */
  private static String verbose(BigDecimal[] fields) {
    StringBuilder out = new StringBuilder("@");
    int sign = 0;
    for (int i = 0; i < fields.length; i++) {
      if (fields[i].signum() != 0) {
        sign = sign == 0 ? fields[i].signum() : sign;
        String count = (sign < 0 ? fields[i].negate() : fields[i]).toPlainString();
        boolean one = count.equals("1") || (i == fields.length - 1 && count.equals("-1"));
        out.append(' ').append(count).append(' ').append(UNITS.get(i)).append(one ? "" : "s");
      }
    }
    return sign == 0 ? "@ 0" : out + (sign < 0 ? " ago" : "");
  }

  /** An interval that the standard does not have is written with all fields and all signs. */
  private static String standard(Interval interval) {
    long months = interval.months();
    long days = interval.days();
    long micros = interval.micros();
    if (interval.equals(Interval.ZERO)) {
      return "0";
    } else if (days == 0 && micros == 0) {
      return DatetimeText.months(months);
    } else if (months == 0 && Long.signum(days) * Long.signum(micros) >= 0) {
      return (days < 0 || micros < 0 ? "-" : "")
          + (days == 0 ? "" : Math.abs(days) + " ")
          + clock(micros);
    }
    return String.join(
        " ",
        sign(months) + DatetimeText.months(Math.abs(months)),
        sign(days) + Math.abs(days),
        sign(micros) + clock(micros));
  }

  private static String sign(long field) {
    return field < 0 ? "-" : "+";
  }

  private static String iso(BigDecimal[] fields, long micros) {
    StringBuilder out = new StringBuilder("P");
    for (int i = 0; i < fields.length; i++) {
      if (i == DATE_FIELDS && micros != 0) {
        out.append('T');
      }
      if (fields[i].signum() != 0) {
        out.append(fields[i].toPlainString()).append("YMDHMS".charAt(i));
      }
    }
    return out.length() == 1 ? "PT0S" : out.toString();
  }
}
