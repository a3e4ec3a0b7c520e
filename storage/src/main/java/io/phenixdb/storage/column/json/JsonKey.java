package io.phenixdb.storage.column.json;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/**
 * The key of a JSONB value. Equal values have the same text but for their numbers, such as 1 and
 * 1.0. Stateless.
 */
public final class JsonKey {
  private JsonKey() {}

  /** A text in UTF-8 with one spelling for each number. */
  public static byte[] of(byte[] json, int from, int to) {
    ByteArrayOutputStream key = new ByteArrayOutputStream(to - from);
    int copied = from;
    for (int at = from; at < to; ) {
      if (json[at] == '"') {
        at = endOfString(json, at + 1, to);
      } else if (json[at] == '-' || isDigit(json[at])) {
        int end = endOfNumber(json, at, to);
        if (!isNormalized(json, at, end)) {
          key.write(json, copied, at - copied);
          String number = new String(json, at, end - at, StandardCharsets.US_ASCII);
          key.writeBytes(normalized(number).getBytes(StandardCharsets.US_ASCII));
          copied = end;
        }
        at = end;
      } else {
        at++;
      }
    }
    key.write(json, copied, to - copied);
    return key.toByteArray();
  }

  private static int endOfString(byte[] json, int from, int to) {
    int at = from;
    while (at < to && json[at] != '"') {
      at += json[at] == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  private static int endOfNumber(byte[] json, int from, int to) {
    int at = from;
    while (at < to && (isDigit(json[at]) || "+-.eE".indexOf(json[at]) >= 0)) {
      at++;
    }
    return at;
  }

  private static boolean isDigit(byte character) {
    return character >= '0' && character <= '9';
  }

  /** Whether a number has no exponent, and no zero as its first or last digit. */
  private static boolean isNormalized(byte[] json, int from, int to) {
    for (int at = from; at < to; at++) {
      if (json[at] == 'e' || json[at] == 'E') {
        return false;
      }
    }
    return json[to - 1] != '0' && json[json[from] == '-' ? from + 1 : from] != '0';
  }

  private static String normalized(String number) {
    try {
      return new BigDecimal(number).stripTrailingZeros().toString();
    } catch (ArithmeticException | NumberFormatException e) {
      return number; // Comparisons also take the text of a number with such an exponent.
    }
  }
}
