package io.phenixdb.jdbc.value;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's text forms of arrays and of hstore. It reads only what the database writes. */
final class PostgresLiterals {
  private PostgresLiterals() {}

  /** The elements of an array. Inner arrays keep their braces. */
  static List<@Nullable String> elements(String array, String elementType) {
    return split(array.substring(1, array.length() - 1), delimiter(elementType));
  }

  private static String delimiter(String elementType) {
    return elementType.equals("box") ? ";" : ",";
  }

  static Map<@Nullable String, @Nullable String> pairs(String hstore) {
    List<@Nullable String> parts = split(hstore, ", =>");
    Map<@Nullable String, @Nullable String> pairs = new HashMap<>();
    for (int i = 0; i < parts.size(); i += 2) {
      pairs.put(parts.get(i), parts.get(i + 1));
    }
    return pairs;
  }

  /** The text of an array from the texts of its elements, which may be arrays themselves. */
  static String array(List<@Nullable String> elements, PgType elementType) {
    String delimiter = delimiter(elementType.element());
    StringJoiner text = new StringJoiner(delimiter, "{", "}");
    for (String element : elements) {
      boolean bare = element != null && (elementType.array() || isBare(element, delimiter));
      text.add(bare ? element : quoted(element));
    }
    return text.toString();
  }

  private static boolean isBare(String element, String delimiter) {
    return !element.isEmpty()
        && !element.equalsIgnoreCase("NULL")
        && !element.contains(delimiter)
        && element.chars().noneMatch(c -> "{}\"\\".indexOf(c) >= 0 || Character.isWhitespace(c));
  }

  /** The text of an element that is no date, time or interval. */
  static @Nullable String text(@Nullable Object value) {
    if (value instanceof Boolean truth) {
      return truth ? "t" : "f";
    } else if (value instanceof Double number) {
      return FloatText.of(number);
    } else if (value instanceof Float number) {
      return FloatText.of(number);
    } else if (value instanceof BigDecimal number) {
      return number.toPlainString();
    } else if (value instanceof byte[] bytes) {
      return "\\x" + HexFormat.of().formatHex(bytes);
    } else if (value instanceof float[] vector) {
      return VectorText.format(vector);
    }
    return value == null ? null : value.toString();
  }

  static String hstore(Map<?, ?> pairs) {
    StringJoiner text = new StringJoiner(", ");
    pairs.forEach((key, value) -> text.add(quoted(key) + "=>" + quoted(value)));
    return text.toString();
  }

  private static String quoted(@Nullable Object value) {
    return value == null
        ? "NULL"
        : '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static List<@Nullable String> split(String text, String separators) {
    List<@Nullable String> parts = new ArrayList<>();
    boolean quoted = false;
    int depth = 0;
    int start = 0;
    for (int at = 0; at <= text.length(); at++) {
      char c = at < text.length() ? text.charAt(at) : separators.charAt(0);
      if (c == '\\') {
        at++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && (c == '{' || c == '}')) {
        depth += c == '{' ? 1 : -1;
      } else if (!quoted && depth == 0 && separators.indexOf(c) >= 0) {
        if (at > start) {
          parts.add(unquoted(text.substring(start, at)));
        }
        start = at + 1;
      }
    }
    return parts;
  }

  private static @Nullable String unquoted(String part) {
    if (!part.startsWith("\"")) {
      return part.equals("NULL") ? null : part;
    }
    StringBuilder text = new StringBuilder();
    for (int at = 1; at < part.length() - 1; at++) {
      text.append(part.charAt(part.charAt(at) == '\\' ? ++at : at));
    }
    return text.toString();
  }
}
