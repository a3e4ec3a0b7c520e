package io.phenixdb.parser.text;

import java.util.HexFormat;

/** Decodes the Unicode escapes of {@code U&'...'} and of the function {@code unistr}. Stateless. */
public final class UnicodeEscapes {
  private UnicodeEscapes() {}

  /**
   * Replaces the escapes of a text. The escape character is followed by itself, by four hexadecimal
   * digits, or by a plus sign and six.
   *
   * @param letters whether {@code u} with four digits and {@code U} with eight are escapes too
   * @throws IllegalArgumentException with the reason, if an escape is malformed
   */
  public static String decode(String text, char escape, boolean letters) {
    if (text.indexOf(escape) < 0) {
      return requirePaired(text);
    }
    StringBuilder out = new StringBuilder(text.length());
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i++);
      char next = i < text.length() ? text.charAt(i) : ' ';
      if (c != escape) {
        out.append(c);
      } else if (next == escape) {
        out.append(text.charAt(i++));
      } else {
        boolean marked = next == '+' || (letters && (next == 'u' || next == 'U'));
        int start = marked ? i + 1 : i;
        i = start + (!marked || next == 'u' ? 4 : next == '+' ? 6 : 8);
        out.appendCodePoint(codePoint(text, start, i));
      }
    }
    return requirePaired(out.toString());
  }

  private static int codePoint(String text, int start, int end) {
    boolean complete = end <= text.length();
    for (int i = start; complete && i < end; i++) {
      complete = HexFormat.isHexDigit(text.charAt(i));
    }
    if (!complete) {
      throw new IllegalArgumentException("a Unicode escape lacks its hexadecimal digits");
    }
    int code = HexFormat.fromHexDigits(text, start, end);
    if (code == 0 || !Character.isValidCodePoint(code)) {
      throw new IllegalArgumentException(
          "there is no character with the code " + text.substring(start, end));
    }
    return code;
  }

  /** Returns a text; throws IllegalArgumentException if it has half of a surrogate pair. */
  public static String requirePaired(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isSurrogate(c)
          && (++i == text.length() || !Character.isSurrogatePair(c, text.charAt(i)))) {
        throw new IllegalArgumentException("a Unicode surrogate pair is incomplete");
      }
    }
    return text;
  }
}
