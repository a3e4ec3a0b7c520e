package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;

/**
 * Guards a type that was found from the first rows of a file: a later value that a cast would
 * accept, but change, is an error. Stateless.
 */
public final class FoundTypes {
  private static final int DATE_CHARACTERS = "2024-01-31".length();
  private static final int TIMESTAMP_CHARACTERS = "2024-01-31 10:00:00.123456".length();

  /** A DOUBLE keeps every number of this many digits. */
  private static final int SAFE_DOUBLE_DIGITS = 15;

  private static final Set<String> TRUTHS = Set.of("true", "false", "t", "f");

  private FoundTypes() {}

  /** Whether a text in the form of SQL needs no {@link #requireUnchanged}. Quick, may miss some. */
  static boolean isSafe(CharSequence text, DataType type) {
    int length = text.length();
    return switch (type.kind()) {
      case BIGINT, DECIMAL -> !isCode(text);
      case DOUBLE, TIME -> false;
      case DATE -> length <= DATE_CHARACTERS;
      case TIMESTAMP -> length < 6 || (length <= TIMESTAMP_CHARACTERS && isClock(text, length - 6));
      case TIMESTAMP_TZ -> length <= TIMESTAMP_CHARACTERS;
      case BOOLEAN -> length == 4 || length == 5;
      default -> true;
    };
  }

  /** Whether a number has a zero before it, or is a telephone's. */
  private static boolean isCode(CharSequence text) {
    int length = text.length();
    char first = length < 2 ? ' ' : text.charAt(0);
    if (first == '+' && length > 7) {
      return NumberShape.of(text) == NumberShape.NONE;
    }
    int at = first == '-' || first == '+' ? 1 : 0;
    return at + 1 < length && text.charAt(at) == '0' && Character.isDigit(text.charAt(at + 1));
  }

  /** Whether the end of a text has nothing of a zone: only digits, colons and points. */
  private static boolean isClock(CharSequence text, int from) {
    for (int i = from; i < text.length(); i++) {
      if (text.charAt(i) < '.' || text.charAt(i) > ':') {
        return false;
      }
    }
    return true;
  }

  /**
   * Requires that a type keeps all that a text in the form of SQL says.
   *
   * @throws DatabaseException 22003 for digits, 22007 for a time or zone and 22P02 for anything
   *     else that would be lost
   */
  public static void requireUnchanged(String written, DataType type) {
    String text = written.strip();
    switch (type.kind()) {
      case BIGINT, DECIMAL, DOUBLE -> requireNumber(text, type);
      case DATE -> {
        requireShape(text, type);
        if (text.indexOf(':') > 0 && micros(text) % DateTimes.MICROS_PER_DAY != 0) {
          throw lost(SqlState.INVALID_DATETIME_FORMAT, text, "its time", type);
        }
      }
      case TIME -> requireMicroseconds(text, type);
      case TIMESTAMP_TZ -> requireShape(text, type);
      case TIMESTAMP -> {
        requireShape(text, type);
        if (DateShapes.hasZone(text)) {
          throw lost(SqlState.INVALID_DATETIME_FORMAT, text, "its zone", type);
        }
      }
      case BOOLEAN -> {
        if (!TRUTHS.contains(text.toLowerCase(Locale.ROOT))) {
          throw Errors.badText(text, type);
        }
      }
      default -> {}
    }
  }

  /** A word or a code is not read as a date merely because the rows before it were dates. */
  private static void requireShape(String text, DataType type) {
    requireMicroseconds(text, type);
    if (!DateShapes.matches(text)) {
      throw new DatabaseException(
          SqlState.INVALID_DATETIME_FORMAT,
          "'" + text + "' is no value of " + type + "; write year, month and day as in 2026-01-31");
    }
  }

  private static void requireMicroseconds(String text, DataType type) {
    if (DateShapes.hasNanoseconds(text)) {
      throw lost(SqlState.INVALID_DATETIME_FORMAT, text, "its nanoseconds", type);
    }
  }

  /** Whether a DOUBLE keeps the digits of a number of some shape. */
  static boolean fitsDouble(String number, NumberShape shape) {
    if (shape == NumberShape.FLOATING) {
      return fitsDouble(number.replace('\u2212', '-'));
    }
    if (number.length() <= SAFE_DOUBLE_DIGITS) {
      return true;
    }
    ValueStyle style = new ValueStyle(shape == NumberShape.COMMA ? ',' : '.', true, null, null);
    return fitsDouble(style.plain(number, DataType.DOUBLE));
  }

  /** Whether the nearest DOUBLE, printed with as many digits, gives the same number again. */
  private static boolean fitsDouble(String text) {
    boolean plain = text.indexOf('e') < 0 && text.indexOf('E') < 0;
    if ((plain && text.length() <= SAFE_DOUBLE_DIGITS)
        || !Character.isDigit(text.charAt(text.length() - 1))) {
      return true;
    }
    BigDecimal written = CastText.parseDecimal(text, DataType.DOUBLE);
    double nearest = written.doubleValue();
    return Double.isFinite(nearest)
        && (BigDecimal.valueOf(nearest).compareTo(written) == 0
            || new BigDecimal(nearest)
                    .round(new MathContext(written.precision(), RoundingMode.HALF_EVEN))
                    .compareTo(written)
                == 0);
  }

  private static void requireNumber(String text, DataType type) {
    if (isCode(text) || (type.kind() != TypeKind.DOUBLE && NumberShape.mayBeCode(text))) {
      throw lost(SqlState.INVALID_TEXT_REPRESENTATION, text, "its spelling", type);
    }
    if (type.kind() == TypeKind.DOUBLE && !fitsDouble(text)) {
      throw lost(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, text, "digits", type);
    }
    if (type.kind() == TypeKind.DECIMAL
        && CastText.parseDecimal(text, type).scale() > type.scale()) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "'" + text + "' has more digits after the point than " + type);
    }
  }

  private static long micros(String text) {
    return (Long) CastText.parse(text, DataType.TIMESTAMP, ZoneOffset.UTC);
  }

  private static DatabaseException lost(SqlState state, String text, String what, DataType type) {
    return new DatabaseException(state, "'" + text + "' would lose " + what + " as a " + type);
  }
}
