package io.phenixdb.executor.file.text;

import java.text.Normalizer;

/**
 * The notation of a number, inferred from its text. A point or comma can be a thousands separator
 * or a decimal separator; other values of the column may decide which.
 */
enum NumberShape {
  /** No number, or one with a zero before it, which is a code. */
  NONE,
  /** Digits alone. */
  WHOLE,
  /** {@code 12.5}. */
  POINT,
  /** {@code 12,5}. */
  COMMA,
  /** {@code 1.234}: a fraction or a thousand. */
  POINT_OR_THOUSANDS,
  /** {@code 1,234}: a fraction or a thousand. */
  COMMA_OR_THOUSANDS,
  /** With an exponent, infinite or not a number. */
  FLOATING;

  private static final int MOST_CHARACTERS = 60;

  /** The shape of a text without blanks around it. */
  static NumberShape of(CharSequence text) {
    int length = text.length();
    int start = length > 0 && "-+\u2212".indexOf(text.charAt(0)) >= 0 ? 1 : 0;
    if (length == start || length > MOST_CHARACTERS) {
      return NONE;
    }
    int digits = 0;
    int last = -1; // the last point or comma
    int marks = 0;
    boolean grouped = false;
    boolean mixed = false;
    for (int i = start; i < length; i++) {
      char c = text.charAt(i);
      if (c >= '0' && c <= '9') {
        digits++;
      } else if (c == '.' || c == ',') {
        mixed |= last >= 0 && text.charAt(last) != c;
        last = i;
        marks++;
      } else if (isThousandsMark(c) && i > start && digits > 0) {
        grouped = true;
      } else {
        return floating(text.subSequence(start, length).toString());
      }
    }
    if (digits == 0 || (last == length - 1)) {
      return NONE;
    }
    boolean zeroFirst = text.charAt(start) == '0' && start + 1 < length;
    if (last < 0) {
      if (grouped) {
        return groups(text, start, length) ? WHOLE : NONE;
      }
      boolean phone = text.charAt(0) == '+' && digits > 6;
      return zeroFirst || phone ? NONE : WHOLE;
    }
    boolean comma = text.charAt(last) == ',';
    if (mixed || grouped) {
      return groups(text, start, last) ? (comma ? COMMA : POINT) : NONE;
    }
    if (marks > 1) {
      // 1.234.567: the point parts thousands, so that a comma would begin a fraction.
      return groups(text, start, length) ? (comma ? POINT : COMMA) : NONE;
    }
    if (zeroFirst && last > start + 1) {
      return NONE;
    }
    boolean thousands = length - last == 4 && last > start && last - start <= 3 && !zeroFirst;
    return thousands ? (comma ? COMMA_OR_THOUSANDS : POINT_OR_THOUSANDS) : (comma ? COMMA : POINT);
  }

  /**
   * A text with a minus before it in place of the accountants' {@code (3.5)} and {@code 3.5-}, and
   * with ASCII digits for full-width ones.
   */
  static String usual(String text) {
    int last = text.length() - 1;
    if (last < 0 || last > MOST_CHARACTERS) {
      return text;
    }
    String narrow =
        text.charAt(last) >= '\uFF00' ? Normalizer.normalize(text, Normalizer.Form.NFKC) : text;
    if (narrow.startsWith("(") && narrow.endsWith(")")) {
      return "-" + narrow.substring(1, narrow.length() - 1);
    }
    return narrow.endsWith("-") ? "-" + narrow.substring(0, narrow.length() - 1) : narrow;
  }

  /** Whether a number is digits around an E alone, as article codes like {@code 12E3} are. */
  static boolean mayBeCode(String number) {
    int letter = Math.max(number.indexOf('E'), number.indexOf('e'));
    return letter > 0 && number.chars().filter(c -> c < '0' || c > '9').count() == 1;
  }

  /**
   * Whether dropping the separators of a text that has no usual shape leaves the number that was
   * meant: there are none, or the groups are those of India, as in {@code 12,34,567.5}.
   */
  static boolean hasSoundGroups(String text, char decimalSeparator) {
    return text.matches("\\d\\d?(,\\d\\d)+,\\d{3}(\\.\\d+)?")
        || text.chars()
            .noneMatch(
                c -> c != decimalSeparator && (c == '.' || c == ',' || isThousandsMark((char) c)));
  }

  /** Blanks, no-break and thin ones too, and apostrophes. */
  static boolean isThousandsMark(char c) {
    return c == ' '
        || c == '\u00A0'
        || c == '\u202F'
        || c == '\u2009'
        || c == '\''
        || c == '\u2019';
  }

  /** Whether digits stand in groups of three with one and the same mark between them. */
  private static boolean groups(CharSequence text, int start, int end) {
    int sinceMark = 0;
    char mark = 0;
    for (int i = end - 1; i >= start; i--) {
      char c = text.charAt(i);
      if (c >= '0' && c <= '9') {
        sinceMark++;
      } else if (sinceMark == 3 && (mark == 0 || mark == c)) {
        mark = c;
        sinceMark = 0;
      } else {
        return false;
      }
    }
    return sinceMark >= 1 && (sinceMark <= 3 || mark == 0) && text.charAt(start) != '0';
  }

  private static NumberShape floating(String text) {
    return text.matches("(?i)nan|inf(inity)?|\\d+(\\.\\d*)?e[+-]?\\d{1,3}|\\.\\d+e[+-]?\\d{1,3}")
        ? FLOATING
        : NONE;
  }
}
