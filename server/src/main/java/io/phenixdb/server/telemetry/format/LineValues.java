package io.phenixdb.server.telemetry.format;

import com.fasterxml.jackson.core.io.NumberInput;
import io.phenixdb.server.telemetry.store.ColumnValues;
import io.phenixdb.server.telemetry.store.ValueKind;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Parses the field values and timestamps of line protocol. A bad one raises 22P02. */
final class LineValues {
  private static final Set<String> TRUE = Set.of("t", "T", "true", "True", "TRUE");
  private static final Set<String> FALSE = Set.of("f", "F", "false", "False", "FALSE");

  /**
   * So many digits and their power of ten are exact doubles, so their quotient rounds correctly.
   */
  private static final int EXACT_DIGITS = 15;

  private static final int LONG_DIGITS = 18;

  private LineValues() {}

  /** What a value is, by its first or last character. It is not empty. */
  static ValueKind kind(byte[] body, int start, int end) {
    return switch (body[start]) {
      case '"' -> ValueKind.STRING;
      case 't', 'T', 'f', 'F' -> ValueKind.BOOLEAN;
      default ->
          switch (body[end - 1]) {
            case 'i' -> ValueKind.INTEGER;
            case 'u' -> ValueKind.UNSIGNED;
            default -> ValueKind.FLOAT;
          };
    };
  }

  /** Gives a value of a {@link #kind} to the current row of a column. */
  static void add(byte[] body, int start, int end, ValueKind kind, ColumnValues column) {
    try {
      switch (kind) {
        case STRING -> column.addString(LineText.string(body, start, end));
        case BOOLEAN -> column.addBoolean(bool(body, start, end));
        case INTEGER -> column.addInteger(integer(body, start, end - 1));
        case UNSIGNED -> column.addUnsigned(unsigned(body, start, end - 1));
        default -> column.addFloat(floating(body, start, end));
      }
    } catch (NumberFormatException e) {
      throw invalid(body, start, end);
    }
  }

  static long timestamp(byte[] body, int start, int end) {
    try {
      return integer(body, start, end);
    } catch (NumberFormatException e) {
      throw LineText.malformed(
          LineText.shown(body, start, end) + " is not a timestamp, which is a 64-bit integer");
    }
  }

  private static DatabaseException invalid(byte[] body, int start, int end) {
    return LineText.malformed(
        LineText.shown(body, start, end)
            + " is not a finite float, a 64-bit integer, a boolean or a string in double quotes");
  }

  private static boolean bool(byte[] body, int start, int end) {
    String text = ascii(body, start, end);
    if (!TRUE.contains(text) && !FALSE.contains(text)) {
      throw invalid(body, start, end);
    }
    return TRUE.contains(text);
  }

  private static long integer(byte[] body, int start, int end) {
    int first = start < end && body[start] == '-' ? start + 1 : start;
    int safeEnd = Math.min(end, first + LONG_DIGITS + 1);
    long value = 0;
    for (int at = first; at < safeEnd; at++) {
      if (!isDigit(body[at])) {
        throw new NumberFormatException();
      }
      value = value * 10 + (body[at] - '0');
    }
    // Nineteen digits fit into 64 bits, so an overflow shows as the sign.
    if (first == end || safeEnd < end || value < 0) {
      return Long.parseLong(ascii(body, start, end));
    }
    return first == start ? value : -value;
  }

  private static long unsigned(byte[] body, int start, int end) {
    if (!isDigit(body[start])) {
      throw new NumberFormatException();
    }
    return Long.parseUnsignedLong(ascii(body, start, end));
  }

  private static double floating(byte[] body, int start, int end) {
    boolean negative = body[start] == '-';
    long mantissa = 0;
    long divisor = 0;
    int digits = 0;
    for (int at = negative ? start + 1 : start; at < end; at++) {
      if (isDigit(body[at]) && digits++ < EXACT_DIGITS) {
        mantissa = mantissa * 10 + (body[at] - '0');
        divisor *= 10;
      } else if (body[at] == '.' && divisor == 0) {
        divisor = 1;
      } else {
        return longFloating(body, start, end);
      }
    }
    if (digits == 0) {
      throw new NumberFormatException();
    }
    double value = (double) mantissa / (double) Math.max(1, divisor);
    return negative ? -value : value;
  }

  /** The library also takes Java's notations, such as NaN and 0x1p3, which the protocol lacks. */
  private static double longFloating(byte[] body, int start, int end) {
    for (int at = start; at < end; at++) {
      if (!isDigit(body[at]) && "+-.eE".indexOf(body[at]) < 0) {
        throw new NumberFormatException();
      }
    }
    double value = NumberInput.parseDouble(ascii(body, start, end), true);
    if (Double.isInfinite(value)) {
      throw new NumberFormatException();
    }
    return value;
  }

  private static boolean isDigit(byte b) {
    return b >= '0' && b <= '9';
  }

  private static String ascii(byte[] body, int start, int end) {
    return new String(body, start, end - start, StandardCharsets.US_ASCII);
  }
}
