package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;

/**
 * A reader of JSON text (RFC 8259) that finds where values start and end without building a tree.
 * Each method takes a position and returns one. Nesting is bounded.
 */
public final class JsonText {
  private static final int MAX_DEPTH = 512;

  private final String text;
  private int longestNumber;

  /** A reader of some text. */
  public JsonText(String text) {
    this.text = text;
  }

  /** Raises 22P02 unless the text is one JSON value. */
  public static void validate(String text) {
    JsonText reader = new JsonText(text);
    int end = reader.skipBlanks(reader.skipValue(reader.skipBlanks(0), 0));
    if (end != text.length()) {
      throw reader.error(end);
    }
    CastText.requireShortNumber(reader.longestNumber);
  }

  /** Appends a text as a JSON string. */
  public static void quote(StringBuilder out, String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\b' -> out.append("\\b");
        case '\f' -> out.append("\\f");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (c < ' ' || isHalf(text, i)) {
            out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
          } else {
            out.append(c);
          }
        }
      }
    }
    out.append('"');
  }

  /** Whether a character is one half of a pair without the other, which UTF-8 cannot have. */
  private static boolean isHalf(String text, int index) {
    char c = text.charAt(index);
    if (Character.isHighSurrogate(c)) {
      return index + 1 == text.length() || !Character.isLowSurrogate(text.charAt(index + 1));
    }
    return Character.isLowSurrogate(c)
        && (index == 0 || !Character.isHighSurrogate(text.charAt(index - 1)));
  }

  /** The text that is read. */
  public String text() {
    return text;
  }

  /** The position of the first character that is no blank. */
  public int skipBlanks(int position) {
    int i = position;
    while (i < text.length() && isBlank(text.charAt(i))) {
      i++;
    }
    return i;
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\n' || c == '\t' || c == '\r';
  }

  /** The character at a position; 22P02 at the end. */
  public char at(int position) {
    if (position >= text.length()) {
      throw error(position);
    }
    return text.charAt(position);
  }

  /** The end of the value that starts at a position. */
  public int skipValue(int position) {
    return skipValue(position, 0);
  }

  private int skipValue(int position, int depth) {
    if (depth > MAX_DEPTH) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "JSON is nested deeper than " + MAX_DEPTH + " levels");
    }
    return switch (at(position)) {
      case '{' -> skipObject(position, depth);
      case '[' -> skipArray(position, depth);
      case '"' -> skipString(position);
      case 't' -> skipWord(position, "true");
      case 'f' -> skipWord(position, "false");
      case 'n' -> skipWord(position, "null");
      default -> skipNumber(position);
    };
  }

  private int skipObject(int position, int depth) {
    int i = skipBlanks(position + 1);
    if (at(i) == '}') {
      return i + 1;
    }
    while (true) {
      i = skipBlanks(skipString(i));
      if (at(i) != ':') {
        throw error(i);
      }
      i = skipBlanks(skipValue(skipBlanks(i + 1), depth + 1));
      if (at(i) == '}') {
        return i + 1;
      }
      if (at(i) != ',') {
        throw error(i);
      }
      i = skipBlanks(i + 1);
    }
  }

  private int skipArray(int position, int depth) {
    int i = skipBlanks(position + 1);
    if (at(i) == ']') {
      return i + 1;
    }
    while (true) {
      i = skipBlanks(skipValue(i, depth + 1));
      if (at(i) == ']') {
        return i + 1;
      }
      if (at(i) != ',') {
        throw error(i);
      }
      i = skipBlanks(i + 1);
    }
  }

  /** The end of the string that starts at a position. */
  public int skipString(int position) {
    if (at(position) != '"') {
      throw error(position);
    }
    int i = position + 1;
    while (at(i) != '"') {
      if (text.charAt(i) < ' ') {
        throw error(i);
      }
      if (text.charAt(i) == '\\') {
        i++;
        if ("\"\\/bfnrtu".indexOf(at(i)) < 0) {
          throw error(i);
        }
        if (text.charAt(i) == 'u') {
          for (int k = 1; k <= 4; k++) {
            if (Character.digit(at(i + k), 16) < 0) {
              throw error(i + k);
            }
          }
          i += 4;
        }
      }
      i++;
    }
    return i + 1;
  }

  /** The characters of the string that starts at a position, escapes resolved. */
  public String string(int position) {
    int end = skipString(position) - 1;
    if (text.indexOf('\\', position, end) < 0) {
      return text.substring(position + 1, end);
    }
    StringBuilder out = new StringBuilder(end - position);
    for (int i = position + 1; i < end; i++) {
      char c = text.charAt(i);
      if (c != '\\') {
        out.append(c);
        continue;
      }
      char escape = text.charAt(++i);
      switch (escape) {
        case 'b' -> out.append('\b');
        case 'f' -> out.append('\f');
        case 'n' -> out.append('\n');
        case 'r' -> out.append('\r');
        case 't' -> out.append('\t');
        case 'u' -> {
          out.append((char) Integer.parseInt(text, i + 1, i + 5, 16));
          i += 4;
        }
        default -> out.append(escape);
      }
    }
    return out.toString();
  }

  private int skipWord(int position, String word) {
    if (!text.startsWith(word, position)) {
      throw error(position);
    }
    return position + word.length();
  }

  private int skipNumber(int position) {
    int i = position;
    if (at(i) == '-') {
      i++;
    }
    if (at(i) == '0') {
      i++;
    } else {
      i = skipDigits(i);
    }
    if (i < text.length() && text.charAt(i) == '.') {
      i = skipDigits(i + 1);
    }
    if (i < text.length() && (text.charAt(i) == 'e' || text.charAt(i) == 'E')) {
      i++;
      if (at(i) == '+' || at(i) == '-') {
        i++;
      }
      i = skipDigits(i);
    }
    longestNumber = Math.max(longestNumber, i - position);
    return i;
  }

  private int skipDigits(int position) {
    int i = position;
    while (i < text.length() && text.charAt(i) >= '0' && text.charAt(i) <= '9') {
      i++;
    }
    if (i == position) {
      throw error(position);
    }
    return i;
  }

  private DatabaseException error(int position) {
    return new DatabaseException(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "the text is no JSON: unexpected "
            + (position >= text.length() ? "end" : "'" + text.charAt(position) + "'")
            + " at character "
            + (position + 1));
  }
}
