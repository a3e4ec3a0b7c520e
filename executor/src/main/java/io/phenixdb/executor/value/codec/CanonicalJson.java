package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.HeapLimits;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/**
 * The canonical text of a JSON value: members are sorted, and the last duplicate wins. There are
 * two forms: that of JSONB, and one for keys, which also normalizes numbers so that equal values
 * have equal texts.
 */
public final class CanonicalJson {
  /** How JSONB orders the names of members: by their bytes, shorter ones first. */
  public static final Comparator<String> ORDER =
      Comparator.comparingInt(CanonicalJson::lengthBytes).thenComparing(Comparator.naturalOrder());

  /** Exponents up to which a number is written out. */
  private static final int MAX_ZEROS = 1_000;

  private final JsonText reader;
  private final boolean key;
  private final StringBuilder out = new StringBuilder();

  private CanonicalJson(String json, boolean key) {
    this.reader = new JsonText(json);
    this.key = key;
  }

  private static int lengthBytes(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) > Byte.MAX_VALUE) {
        return name.getBytes(StandardCharsets.UTF_8).length;
      }
    }
    return name.length();
  }

  /** The key of a value in UTF-8. */
  public static byte[] of(byte[] json, int start, int end) {
    return of(new String(json, start, end - start, StandardCharsets.UTF_8))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The key of a value. */
  public static String of(String json) {
    return new CanonicalJson(json, true).written();
  }

  /** The text that JSONB has for a value, as PostgreSQL writes it. */
  public static String text(String json) {
    return new CanonicalJson(json, false).written();
  }

  private String written() {
    value(reader.skipBlanks(0));
    return out.toString();
  }

  /** Appends the value at a position, and returns where it ends. */
  private int value(int position) {
    return switch (reader.at(position)) {
      case '{' -> object(position);
      case '[' -> array(position);
      case '"' -> {
        string(reader.string(position));
        yield reader.skipString(position);
      }
      case 't', 'f', 'n' -> {
        int end = reader.skipValue(position);
        out.append(reader.text(), position, end);
        yield end;
      }
      default -> {
        int end = reader.skipValue(position);
        out.append(number(reader.text().substring(position, end)));
        yield end;
      }
    };
  }

  private String number(String text) {
    try {
      BigDecimal number = new BigDecimal(text);
      if (!key) {
        return Math.abs((long) number.scale()) > MAX_ZEROS ? text : number.toPlainString();
      }
      return number.signum() == 0 ? "0" : number.stripTrailingZeros().toString();
    } catch (ArithmeticException | NumberFormatException e) {
      return text; // an exponent beyond all that can be computed with
    }
  }

  private int array(int position) {
    out.append('[');
    int i = reader.skipBlanks(position + 1);
    while (reader.at(i) != ']') {
      i = reader.skipBlanks(value(i));
      if (reader.at(i) == ',') {
        out.append(key ? "," : ", ");
        i = reader.skipBlanks(i + 1);
      }
    }
    out.append(']');
    return i + 1;
  }

  private int object(int position) {
    Map<String, Integer> members = new TreeMap<>(key ? Comparator.naturalOrder() : ORDER);
    int i = reader.skipBlanks(position + 1);
    while (reader.at(i) != '}') {
      String name = reader.string(i);
      int value = reader.skipBlanks(reader.skipBlanks(reader.skipString(i)) + 1);
      members.put(name, value);
      HeapLimits.requireFew(members.size(), "members in the JSON object");
      i = reader.skipBlanks(reader.skipValue(value));
      if (reader.at(i) == ',') {
        i = reader.skipBlanks(i + 1);
      }
    }
    out.append('{');
    String separator = "";
    for (Map.Entry<String, Integer> member : members.entrySet()) {
      out.append(separator);
      string(member.getKey());
      out.append(key ? ":" : ": ");
      value(member.getValue());
      separator = key ? "," : ", ";
    }
    out.append('}');
    return i + 1;
  }

  private void string(String text) {
    if (!key) {
      JsonText.quote(out, text);
      return;
    }
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        out.append('\\');
      }
      out.append(c);
    }
    out.append('"');
  }
}
