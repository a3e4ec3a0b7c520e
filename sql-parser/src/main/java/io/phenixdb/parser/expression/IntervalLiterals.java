package io.phenixdb.parser.expression;

import io.phenixdb.parser.datetime.DatetimeSyntaxException;
import io.phenixdb.parser.datetime.IntervalField;
import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.parser.error.ParseError;
import java.util.EnumSet;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.parser.SqlParserUtil;

/** Makes the standard's interval literals of intervals in any form that PostgreSQL accepts. */
public final class IntervalLiterals {
  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;
  private static final int FRACTION_DIGITS = 6;

  private IntervalLiterals() {}

  /**
   * Returns {@code INTERVAL 'text'} as an interval of years and months, one of days and time, or an
   * {@link IntervalSum}.
   *
   * @throws ParseError 22007 when the text is no interval
   */
  public static SqlNode of(SqlParserPos position, String text) {
    return of(position, text, IntervalField.DAY, IntervalField.SECOND);
  }

  /** The same for the text of a cast, whose type gives numbers without a unit their meaning. */
  public static SqlNode of(SqlParserPos position, String text, SqlIntervalQualifier type) {
    return of(position, text, field(type.getStartUnit()), lastField(type));
  }

  private static SqlNode of(
      SqlParserPos position, String text, IntervalField first, IntervalField last) {
    try {
      IntervalText interval = IntervalText.parse(text, first, last);
      if (first == IntervalField.DAY && last == IntervalField.SECOND && hasAmbiguousSign(text)) {
        return SqlLiteral.createUnknown("INTERVAL", text, position);
      }
      if (!fitsStandard(interval)) {
        return exact(position, interval);
      }
      if (interval.months() != 0 && interval.dayTimeMicros() != 0) {
        boolean plain = last == IntervalField.SECOND && first == IntervalField.DAY;
        SqlNode months = months(position, interval.months());
        return plain
            ? IntervalSum.literal(position, text, months, micros(position, interval))
            : IntervalSum.of(position, months, micros(position, interval));
      }
      return single(position, interval, last);
    } catch (DatetimeSyntaxException e) {
      throw MomentTexts.invalid(position, text, "interval", e);
    }
  }

  /**
   * Returns {@code INTERVAL 'text' qualifier}. A text with other fields than the standard wants for
   * the qualifier is read as in PostgreSQL: fields below the qualifier's last one are dropped.
   *
   * @param sign -1 for a minus before the text, else 1
   */
  public static SqlLiteral qualified(
      SqlParserPos position, int sign, String text, SqlIntervalQualifier qualifier) {
    if (isStandard(text, qualifier)) {
      return SqlParserUtil.parseIntervalLiteral(position, sign, text, qualifier);
    }
    try {
      IntervalField last = lastField(qualifier);
      int digits = qualifier.getFractionalSecondPrecisionPreservingDefault();
      IntervalText interval =
          IntervalText.parse(text, field(qualifier.getStartUnit()), last)
              .truncatedTo(last)
              .roundedTo(digits < 0 ? FRACTION_DIGITS : Math.min(digits, FRACTION_DIGITS));
      if (!fitsStandard(interval) || (interval.months() != 0 && interval.dayTimeMicros() != 0)) {
        return exact(position, sign < 0 ? interval.negated() : interval);
      }
      return single(position, sign < 0 ? interval.negated() : interval, last);
    } catch (DatetimeSyntaxException e) {
      throw MomentTexts.invalid(position, text, "interval", e);
    }
  }

  /**
   * Whether the standard applies the leading minus of a text to more fields than PostgreSQL does.
   */
  public static boolean hasAmbiguousSign(String text) {
    try {
      return !IntervalText.parse(text)
          .equals(IntervalText.parse(text, IntervalField.DAY, IntervalField.SECOND, false));
    } catch (DatetimeSyntaxException e) {
      return false; // Reading the text reports it.
    }
  }

  /** Whether the standard's literals tell the days of an interval from its time. */
  private static boolean fitsStandard(IntervalText interval) {
    return Math.abs(interval.micros() / MICROS_PER_SECOND / 3_600) <= Integer.MAX_VALUE
        && interval.months() != Integer.MIN_VALUE
        && Math.abs((long) interval.days()) < Long.MAX_VALUE / MICROS_PER_DAY
        && (interval.days() == 0
            || (Math.abs(interval.micros()) < MICROS_PER_DAY
                && Long.signum(interval.days()) * interval.micros() >= 0));
  }

  /** A literal with the tag INTERVAL, whose text has each field. */
  private static SqlLiteral exact(SqlParserPos position, IntervalText interval) {
    return SqlLiteral.createUnknown(
        "INTERVAL",
        String.format(
            java.util.Locale.ROOT,
            "%+d months %+d days %+d microseconds",
            interval.months(),
            interval.days(),
            interval.micros()),
        position);
  }

  /** Whether a text has exactly the fields of its qualifier. */
  private static boolean isStandard(String text, SqlIntervalQualifier qualifier) {
    TimeUnit start = qualifier.getStartUnit();
    if (start == TimeUnit.WEEK || start == TimeUnit.QUARTER) {
      return true;
    }
    IntervalField last = lastField(qualifier);
    StringBuilder shape = new StringBuilder("\\s*[+-]?\\d+");
    for (IntervalField field : EnumSet.range(field(start), last)) {
      if (field != field(start)) {
        shape
            .append(field == IntervalField.MONTH ? "-" : field == IntervalField.HOUR ? " " : ":")
            .append("\\d+");
      }
    }
    return text.matches(shape + (last == IntervalField.SECOND ? "(\\.\\d+)?\\s*" : "\\s*"));
  }

  private static IntervalField lastField(SqlIntervalQualifier qualifier) {
    return field(
        qualifier.getEndUnit() == null ? qualifier.getStartUnit() : qualifier.getEndUnit());
  }

  private static IntervalField field(TimeUnit unit) {
    return switch (unit) {
      case YEAR -> IntervalField.YEAR;
      case QUARTER, MONTH -> IntervalField.MONTH;
      case WEEK, DAY -> IntervalField.DAY;
      case HOUR -> IntervalField.HOUR;
      case MINUTE -> IntervalField.MINUTE;
      default -> IntervalField.SECOND;
    };
  }

  /**
   * The literal of an interval that has months or days and time; the last field decides for zero.
   */
  private static SqlLiteral single(
      SqlParserPos position, IntervalText interval, IntervalField last) {
    boolean yearMonth = last == IntervalField.YEAR || last == IntervalField.MONTH;
    return interval.months() != 0 || (yearMonth && interval.dayTimeMicros() == 0)
        ? months(position, interval.months())
        : micros(position, interval);
  }

  private static SqlLiteral months(SqlParserPos position, long months) {
    long size = Math.absExact(months);
    String years = Long.toString(size / 12);
    return SqlLiteral.createInterval(
        months < 0 ? -1 : 1,
        years + "-" + size % 12,
        new SqlIntervalQualifier(
            TimeUnit.YEAR, Math.max(2, years.length()), TimeUnit.MONTH, -1, position),
        position);
  }

  private static SqlLiteral micros(SqlParserPos position, IntervalText interval) {
    long micros = interval.dayTimeMicros();
    long size = Math.absExact(micros);
    long seconds = size / MICROS_PER_SECOND;
    if (interval.days() == 0 && size != 0) {
      return hours(position, micros);
    }
    String days = Long.toString(seconds / 86_400);
    if (size != 0 && size % MICROS_PER_DAY == 0) {
      return SqlLiteral.createInterval(
          micros < 0 ? -1 : 1,
          days,
          new SqlIntervalQualifier(TimeUnit.DAY, Math.max(2, days.length()), null, -1, position),
          position);
    }
    String text =
        String.format(
            java.util.Locale.ROOT,
            "%s %02d:%02d:%02d.%06d",
            days,
            seconds / 3_600 % 24,
            seconds / 60 % 60,
            seconds % 60,
            size % MICROS_PER_SECOND);
    return SqlLiteral.createInterval(
        micros < 0 ? -1 : 1,
        text,
        new SqlIntervalQualifier(
            TimeUnit.DAY, Math.max(2, days.length()), TimeUnit.SECOND, FRACTION_DIGITS, position),
        position);
  }

  /** Hours and less: as long everywhere, also where clocks change. */
  private static SqlLiteral hours(SqlParserPos position, long micros) {
    long size = Math.absExact(micros);
    long seconds = size / MICROS_PER_SECOND;
    String hours = Long.toString(seconds / 3_600);
    return SqlLiteral.createInterval(
        micros < 0 ? -1 : 1,
        String.format(
            java.util.Locale.ROOT,
            "%s:%02d:%02d.%06d",
            hours,
            seconds / 60 % 60,
            seconds % 60,
            size % MICROS_PER_SECOND),
        new SqlIntervalQualifier(
            TimeUnit.HOUR, Math.max(2, hours.length()), TimeUnit.SECOND, FRACTION_DIGITS, position),
        position);
  }

  /**
   * The fields of an interval in any form that PostgreSQL accepts.
   *
   * @throws ParseError 22007 when the text is no interval
   */
  public static IntervalText parse(SqlParserPos position, String text) {
    try {
      return IntervalText.parse(text);
    } catch (DatetimeSyntaxException e) {
      throw MomentTexts.invalid(position, text, "interval", e);
    }
  }

  /** The fields of a literal. A sign in its text belongs to all of them, as the standard says. */
  public static IntervalText value(SqlIntervalLiteral literal) {
    SqlIntervalLiteral.IntervalValue value =
        literal.getValueAs(SqlIntervalLiteral.IntervalValue.class);
    SqlIntervalQualifier qualifier = value.getIntervalQualifier();
    String text = value.getIntervalLiteral().strip();
    String digits = text.replaceFirst("^[+-]", "");
    try {
      IntervalText size =
          switch (qualifier.getStartUnit()) {
            case WEEK -> IntervalText.parse(digits + " weeks");
            case QUARTER -> IntervalText.parse(digits + " months");
            default ->
                IntervalText.parse(digits, field(qualifier.getStartUnit()), lastField(qualifier));
          };
      if (qualifier.getStartUnit() == TimeUnit.QUARTER) {
        size = new IntervalText(Math.multiplyExact(size.months(), 3), 0, 0);
      }
      int fraction = qualifier.getFractionalSecondPrecisionPreservingDefault();
      size = fraction >= 0 && fraction < FRACTION_DIGITS ? size.roundedTo(fraction) : size;
      return text.startsWith("-") == (value.getSign() < 0) ? size : size.negated();
    } catch (DatetimeSyntaxException e) {
      throw MomentTexts.invalid(literal.getParserPosition(), text, "interval", e);
    }
  }
}
