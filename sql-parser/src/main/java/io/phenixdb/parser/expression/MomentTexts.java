package io.phenixdb.parser.expression;

import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.parser.datetime.DatetimeParser;
import io.phenixdb.parser.datetime.DatetimeSyntaxException;
import io.phenixdb.parser.error.ParseError;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * The texts of DATE, TIME and TIMESTAMP literals. A plain text, such as {@code 2026-1-5} or {@code
 * 2026-01-05T10:30}, becomes a literal of Calcite, which its rules can compare. Any other becomes a
 * cast, which the executor evaluates with the session's settings.
 */
public final class MomentTexts {
  private static final Pattern DATE = Pattern.compile("(\\d{4})[-/](\\d{1,2})[-/](\\d{1,2})");
  private static final Pattern TIME =
      Pattern.compile("([01]?\\d|2[0-3]):([0-5]\\d)(?::([0-5]\\d(?:\\.\\d*)?))?");
  private static final Pattern BOTH =
      Pattern.compile("(" + DATE.pattern() + ")[ T](" + TIME.pattern() + ")");

  private MomentTexts() {}

  /** Returns whether a text is a valid value of a type in the plain form. */
  public static boolean isPlain(String text, SqlTypeName type) {
    String trimmed = text.strip();
    if (type == SqlTypeName.TIME) {
      return TIME.matcher(trimmed).matches();
    }
    boolean shaped =
        DATE.matcher(trimmed).matches()
            || (type != SqlTypeName.DATE && BOTH.matcher(trimmed).matches());
    try {
      return shaped && DatetimeParser.timestamp(trimmed, DateOrder.YMD).date() != null;
    } catch (DatetimeSyntaxException e) {
      return false;
    }
  }

  /**
   * Checks the text of a literal if its type is a date or time, so that a mistake is reported with
   * its position even if no row evaluates it.
   *
   * @throws ParseError when the text is invalid in every field order
   */
  public static void check(SqlParserPos position, SqlTypeNameSpec name, SqlNode text) {
    SqlTypeName type =
        name instanceof SqlBasicTypeNameSpec
            ? SqlTypeName.get(name.getTypeName().getSimple())
            : null;
    if (type != null
        && SqlTypeName.DATETIME_TYPES.contains(type)
        && text instanceof SqlCharStringLiteral literal) {
      boolean timeOfDay = type.getFamily() == SqlTypeFamily.TIME;
      check(
          position,
          literal.getValueAs(String.class),
          timeOfDay ? SqlTypeName.TIME : type == SqlTypeName.DATE ? type : SqlTypeName.TIMESTAMP);
    }
  }

  private static void check(SqlParserPos position, String text, SqlTypeName type) {
    DatetimeSyntaxException failure = null;
    for (DateOrder order : DateOrder.values()) {
      try {
        if (type == SqlTypeName.TIME) {
          DatetimeParser.time(text, order);
        } else {
          DatetimeParser.timestamp(text, order);
        }
        return;
      } catch (DatetimeSyntaxException e) {
        failure = failure == null ? e : failure;
      }
    }
    throw invalid(position, text, "value of " + type, Objects.requireNonNull(failure));
  }

  static ParseError invalid(
      SqlParserPos position, String text, String wanted, DatetimeSyntaxException failure) {
    String shown = text.length() <= 60 ? text : text.substring(0, 60) + "...";
    return ParseError.of(
        failure.problem().sqlState(),
        ParseError.Place.of(position),
        "'" + shown + "' is no " + wanted,
        failure.getMessage());
  }

  /** Returns the text in the standard's form; a text that is none of these as it is. */
  public static String completed(String text) {
    String trimmed = text.strip();
    Matcher both = BOTH.matcher(trimmed);
    if (both.matches()) {
      return date(both.group(1)) + " " + time(both.group(5));
    }
    if (DATE.matcher(trimmed).matches()) {
      return date(trimmed);
    }
    return TIME.matcher(trimmed).matches() ? time(trimmed) : text;
  }

  /** The same with midnight behind a date alone. */
  public static String timestamp(String text) {
    String completed = completed(text);
    return DATE.matcher(completed).matches() ? completed + " 00:00:00" : completed;
  }

  private static String date(String text) {
    Matcher date = DATE.matcher(text);
    return date.matches()
        ? String.format(
            Locale.ROOT,
            "%s-%02d-%02d",
            date.group(1),
            Integer.parseInt(date.group(2)),
            Integer.parseInt(date.group(3)))
        : text;
  }

  private static String time(String text) {
    Matcher time = TIME.matcher(text);
    return time.matches()
        ? String.format(
            Locale.ROOT,
            "%02d:%s:%s",
            Integer.parseInt(time.group(1)),
            time.group(2),
            time.group(3) == null ? "00" : time.group(3))
        : text;
  }
}
