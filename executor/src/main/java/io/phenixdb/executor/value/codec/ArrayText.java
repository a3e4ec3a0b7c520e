package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brackets, commas and quotes of the text of an array. */
public final class ArrayText {
  private ArrayText() {}

  /** What separates the elements of a type, or of its arrays, in PostgreSQL's form. */
  public static char delimiter(DataType type) {
    if (type.component() instanceof DataType component) {
      return delimiter(component);
    }
    return type.equals(DataType.BOX) ? ';' : ',';
  }

  static boolean needsQuotes(String text) {
    if (text.isEmpty()
        || text.equalsIgnoreCase("null")
        || text.charAt(0) == ' '
        || text.endsWith(" ")) {
      return true;
    }
    for (int i = 0; i < text.length(); i++) {
      if ("[]{},\"\\".indexOf(text.charAt(i)) >= 0) {
        return true;
      }
    }
    return false;
  }

  static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /**
   * The elements of {@code {a,"b"}}, as PostgreSQL writes arrays, and of {@code ["a",'b']}, as JSON
   * and Python write lists; null for NULL and None. An element that is an array stays a text.
   */
  public static List<@Nullable String> split(String text, DataType type) {
    String trimmed = text.strip();
    boolean list = trimmed.startsWith("[") && trimmed.endsWith("]");
    boolean braces = trimmed.startsWith("{") && trimmed.endsWith("}");
    if (trimmed.length() < 2 || !(list || braces)) {
      throw Errors.badText(text, type);
    }
    List<@Nullable String> out = new ArrayList<>();
    String body = trimmed.substring(1, trimmed.length() - 1);
    int start = 0;
    while (start <= body.length() && !(out.isEmpty() && body.isBlank())) {
      int end = endOfElement(body, start, list, list ? ',' : delimiter(type));
      String element = trimmed(body.substring(start, Math.max(start, end)));
      // In braces, nothing may follow the quote that closes an element.
      if (end < 0
          || (braces
              && element.startsWith("\"")
              && closingQuote(element, 0) < element.length() - 1)) {
        throw Errors.badText(text, type);
      }
      out.add(element(element, list));
      HeapLimits.requireFew(out.size(), "elements in the array");
      start = end + 1;
    }
    return out;
  }

  /** An element without the ASCII white space around it, unless a backslash escapes that. */
  private static String trimmed(String element) {
    int start = -1;
    int end = 0;
    for (int i = 0; i < element.length(); i++) {
      char c = element.charAt(i);
      if (" \t\n\013\f\r".indexOf(c) < 0) {
        start = start < 0 ? i : start;
        i += c == '\\' && i + 1 < element.length() ? 1 : 0;
        end = i + 1;
      }
    }
    return element.substring(Math.max(0, start), end);
  }

  /**
   * The place of the delimiter behind an element, or the end; -1 when brackets or quotes are open.
   */
  private static int endOfElement(String body, int start, boolean list, char delimiter) {
    int depth = 0;
    int i = start;
    boolean blank = true;
    while (i < body.length()) {
      char c = body.charAt(i);
      if (c == delimiter && depth == 0) {
        return i;
      }
      boolean first = blank || depth > 0;
      blank &= Character.isWhitespace(c);
      if (c == '"' || (c == '\'' && list && first)) {
        int close = closingQuote(body, i);
        if (close < 0 && c == '"') {
          return -1;
        }
        i = Math.max(i, close); // an apostrophe alone is a character like others
      } else if (c == '\\') {
        i++;
      } else {
        depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
      }
      i++;
    }
    return depth == 0 ? body.length() : -1;
  }

  /** The place of the quote that closes one, with a comma, bracket or the end behind it; or -1. */
  private static int closingQuote(String body, int open) {
    char quote = body.charAt(open);
    for (int i = open + 1; i < body.length(); i++) {
      if (body.charAt(i) == '\\') {
        i++;
      } else if (body.charAt(i) == quote) {
        int next = i + 1;
        while (next < body.length() && Character.isWhitespace(body.charAt(next))) {
          next++;
        }
        if (quote == '"' || next == body.length() || ",]}".indexOf(body.charAt(next)) >= 0) {
          return i;
        }
      }
    }
    return -1;
  }

  private static @Nullable String element(String text, boolean list) {
    int last = text.length() - 1;
    char first = last < 0 ? ' ' : text.charAt(0);
    if (last > 0 && text.charAt(last) == first && (first == '"' || (first == '\'' && list))) {
      return unescaped(text.substring(1, last), list);
    }
    boolean nothing = text.equalsIgnoreCase("null") || (list && text.equals("None"));
    boolean nested = first == '[' || first == '{';
    return nothing ? null : nested ? text : unescaped(text, false);
  }

  /** Without backslashes; in lists they write line ends, tabs and code points too. */
  private static String unescaped(String text, boolean list) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    StringBuilder out = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '\\' || i + 1 == text.length()) {
        out.append(c);
        continue;
      }
      c = text.charAt(++i);
      int letter = list ? "nrtbf".indexOf(c) : -1;
      if (letter >= 0) {
        out.append("\n\r\t\b\f".charAt(letter));
      } else if (list
          && c == 'u'
          && i + 5 <= text.length()
          && text.substring(i + 1, i + 5).chars().allMatch(HexFormat::isHexDigit)) {
        out.append((char) Integer.parseInt(text.substring(i + 1, i + 5), 16));
        i += 4;
      } else {
        out.append(c);
      }
    }
    return out.toString();
  }
}
