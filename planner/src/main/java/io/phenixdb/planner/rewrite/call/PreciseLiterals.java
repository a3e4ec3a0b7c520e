package io.phenixdb.planner.rewrite.call;

import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.sql.SqlAbstractDateTimeLiteral;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.parser.SqlParserUtil;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * Times, timestamps and intervals with digits below a millisecond. Calcite compares and folds its
 * literals in milliseconds, so these stay texts with a cast, which the executor evaluates once.
 * Stateless.
 */
public final class PreciseLiterals {
  /** The digits behind the point that Calcite keeps. */
  public static final int MILLISECOND_DIGITS = 3;

  private static final Pattern FRACTION = Pattern.compile(":\\d\\d?\\.(\\d{0,8}[1-9])");
  private static final Pattern BELOW_MILLISECOND = Pattern.compile("\\d\\.\\d{3}(0*+[1-9]\\d*+)");

  private static final int MAX_CHARACTERS = 1_000;

  private static final long MICROS_PER_DAY = 86_400_000_000L;

  private PreciseLiterals() {}

  /** How many digits the seconds in a text have behind the point, without zeros at the end. */
  public static int fractionDigits(String text) {
    Matcher fraction = FRACTION.matcher(text);
    return fraction.find() ? fraction.group(1).length() : 0;
  }

  private static boolean isPrecise(String text) {
    return fractionDigits(text) > MILLISECOND_DIGITS;
  }

  /** The cast that stands for a literal with such digits; any other literal as it is. */
  public static SqlNode of(SqlLiteral literal) {
    SqlParserPos position = literal.getParserPosition();
    if (literal.getValue() instanceof SqlIntervalLiteral.IntervalValue interval) {
      Matcher rest = BELOW_MILLISECOND.matcher(interval.getIntervalLiteral());
      return rest.find()
          ? cast(
              words(micros(interval, rest.group(1)), interval.getIntervalQualifier()),
              interval.getIntervalQualifier(),
              position)
          : literal;
    }
    if (literal instanceof SqlUnknownLiteral typed && typed.getValue().length() > MAX_CHARACTERS) {
      throw StatementErrors.at(
          literal,
          SqlState.INVALID_DATETIME_FORMAT,
          "a "
              + typed.tag
              + " literal is longer than the limit of "
              + MAX_CHARACTERS
              + " characters");
    }
    if (literal instanceof SqlUnknownLiteral typed && isPrecise(typed.getValue())) {
      SqlTypeName type =
          switch (typed.tag) {
            case "TIME" -> SqlTypeName.TIME;
            case "TIMESTAMP", "DATETIME" -> SqlTypeName.TIMESTAMP;
            default -> null;
          };
      return type == null ? literal : cast(typed.getValue(), type, position);
    }
    if (literal instanceof SqlAbstractDateTimeLiteral moment
        && isPrecise(moment.toFormattedString())) {
      return cast(moment.toFormattedString(), literal.getTypeName(), position);
    }
    return literal;
  }

  /** Days stay days, because they are not always 24 hours long. */
  private static String words(long micros, SqlIntervalQualifier qualifier) {
    long days = qualifier.getStartUnit() == TimeUnit.DAY ? micros / MICROS_PER_DAY : 0;
    return (days == 0 ? "" : days + " days ") + (micros - days * MICROS_PER_DAY) + " microseconds";
  }

  /** The length of an interval whose fraction of a millisecond has some digits. */
  private static long micros(SqlIntervalLiteral.IntervalValue interval, String digits) {
    String text = interval.getIntervalLiteral();
    long rest =
        new BigDecimal("0." + digits)
            .movePointRight(3)
            .setScale(0, RoundingMode.HALF_UP)
            .longValue();
    String millis = text.substring(0, text.lastIndexOf(digits));
    long whole = Math.abs(SqlParserUtil.intervalToMillis(millis, interval.getIntervalQualifier()));
    int sign = interval.getSign() * (text.strip().startsWith("-") ? -1 : 1);
    return sign * Math.addExact(Math.multiplyExact(whole, 1_000), rest);
  }

  private static SqlNode cast(String text, SqlTypeName type, SqlParserPos position) {
    return cast(
        text, new SqlDataTypeSpec(new SqlBasicTypeNameSpec(type, position), position), position);
  }

  private static SqlNode cast(String text, SqlNode type, SqlParserPos position) {
    return SqlStdOperatorTable.CAST.createCall(
        position, SqlLiteral.createCharString(text, position), type);
  }
}
