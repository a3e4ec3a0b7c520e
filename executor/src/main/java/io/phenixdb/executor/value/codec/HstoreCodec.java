package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** HSTORE: {@code "a"=>"1", "b"=>NULL}. {@link Hstore} describes its values. */
public final class HstoreCodec implements TypeCodec {
  private static final String TEXT =
      "(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|((?:[^\"\\s%s\\\\]|\\\\.)(?:[^\\s%<s\\\\]++|\\\\.)*+))";
  private static final Pattern PAIR =
      Pattern.compile(
          "\\s*" + TEXT.formatted("=") + "\\s*=>\\s*" + TEXT.formatted(",") + "\\s*(?:,\\s*|$)",
          Pattern.DOTALL);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

  /** The pairs of a value, in order. The caller may change the map. */
  public static Map<String, @Nullable String> pairs(byte[] value) {
    Map<String, @Nullable String> pairs = new LinkedHashMap<>();
    for (Hstore.Pair pair : Hstore.decode(value, 0, value.length).pairs()) {
      pairs.put(pair.name().toString(), pair.value() == null ? null : pair.value().toString());
    }
    return pairs;
  }

  /** The value of a map. */
  public static byte[] box(Map<String, @Nullable String> map) {
    List<Hstore.Pair> pairs = new ArrayList<>();
    map.forEach((name, value) ->
        pairs.add(
            new Hstore.Pair(Hstore.Text.of(name), value == null ? null : Hstore.Text.of(value))));
    return Hstore.of(pairs).encode();
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    Map<String, @Nullable String> pairs = new LinkedHashMap<>();
    Matcher pair = PAIR.matcher(text);
    for (int at = text.isBlank() ? text.length() : 0; at < text.length(); at = pair.end()) {
      if (!pair.region(at, text.length()).lookingAt()) {
        throw Errors.badText(text, type);
      }
      if (!pairs.containsKey(unescaped(pair, 1))) {
        pairs.put(
            unescaped(pair, 1), "null".equalsIgnoreCase(pair.group(4)) ? null : unescaped(pair, 3));
      }
    }
    return box(pairs);
  }

  private static String unescaped(Matcher pair, int group) {
    return ESCAPE
        .matcher(pair.group(pair.group(group) == null ? group + 1 : group))
        .replaceAll("$1");
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return text(pairs(value));
  }

  private static String text(Map<String, @Nullable String> pairs) {
    StringJoiner text = new StringJoiner(", ");
    pairs.forEach(
        (name, value) -> text.add(quoted(name) + "=>" + (value == null ? "NULL" : quoted(value))));
    return text.toString();
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** The JSON object of a value, whose members are strings and nulls. */
  public static String json(Map<String, @Nullable String> pairs) {
    StringBuilder json = new StringBuilder("{");
    pairs.forEach((name, text) -> {
      JsonText.quote(json.append(json.length() == 1 ? "" : ", "), name);
      if (text == null) {
        json.append(": null");
      } else {
        JsonText.quote(json.append(": "), text);
      }
    });
    return json.append('}').toString();
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    @Nullable Object[] texts = new PackedReader(value, 0, value.length).all();
    out.integer(texts.length / 2, 4);
    for (Object text : texts) {
      out.value(DataType.VARCHAR, text);
    }
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    Map<String, @Nullable String> pairs = new LinkedHashMap<>();
    for (long count = in.integer(4); count > 0; count--) {
      String name = in.valueText(PostgresType.TEXT.oid());
      if (name == null) {
        throw BinaryInput.malformed(type, "has a name that is NULL");
      }
      pairs.put(name, in.valueText(PostgresType.TEXT.oid()));
    }
    return text(pairs);
  }

  @Override
  public @Nullable String castText(byte[] value, DataType to) {
    return to.kind() == TypeKind.JSON ? json(pairs(value)) : null;
  }
}
