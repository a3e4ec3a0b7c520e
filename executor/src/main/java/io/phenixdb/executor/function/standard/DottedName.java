package io.phenixdb.executor.function.standard;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Splits a qualified name into its identifiers, for {@code parse_ident}. Stateless. */
final class DottedName {
  private DottedName() {}

  /**
   * The identifiers of a name, or null if it is malformed.
   *
   * @param strict whether nothing may follow the last identifier
   */
  static @Nullable List<String> parts(String text, boolean strict) {
    List<String> parts = new ArrayList<>();
    int at = -1;
    do {
      int start = afterBlanks(text, at + 1);
      boolean quoted = text.startsWith("\"", start);
      int end = quoted ? afterQuoted(text, start) : afterWord(text, start);
      if (end <= start + (quoted ? 2 : 0)) {
        return null;
      }
      parts.add(
          quoted
              ? text.substring(start + 1, end - 1).replace("\"\"", "\"")
              : text.substring(start, end).toLowerCase(Locale.ROOT));
      at = afterBlanks(text, end);
    } while (text.startsWith(".", at));
    return strict && at < text.length() ? null : parts;
  }

  private static int afterBlanks(String text, int start) {
    int at = start;
    while (at < text.length() && " \t\n\013\f\r".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    return at;
  }

  /** The position behind the closing quote, or 0 if there is none. */
  private static int afterQuoted(String text, int start) {
    int quote = text.indexOf('"', start + 1);
    while (quote >= 0 && text.startsWith("\"", quote + 1)) {
      quote = text.indexOf('"', quote + 2);
    }
    return quote + 1;
  }

  private static int afterWord(String text, int start) {
    int at = start;
    for (; at < text.length(); at++) {
      char c = text.charAt(at);
      boolean letter = c > Byte.MAX_VALUE || c == '_' || Character.isLetter(c);
      if (!letter && (at == start || (c != '$' && !Character.isDigit(c)))) {
        break;
      }
    }
    return at;
  }
}
