package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.CanonicalJson;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Functions that take JSON apart: members, elements, paths, keys, types; and containment. */
final class JsonAccess {
  private JsonAccess() {}

  static RowFunction field(Arguments args) {
    return (row, out) -> append(out, field(args, row), false);
  }

  static RowFunction fieldText(Arguments args) {
    return (row, out) -> append(out, field(args, row), true);
  }

  static RowFunction path(Arguments args) {
    return (row, out) -> append(out, path(args, row), false);
  }

  static RowFunction pathText(Arguments args) {
    return (row, out) -> append(out, path(args, row), true);
  }

  static RowFunction arrayLength(Arguments args) {
    return (row, out) -> out.appendLong(elements(reader(args, row), "an array").size());
  }

  static RowFunction typeOf(Arguments args) {
    return (row, out) -> out.appendString(typeOf(reader(args, row)));
  }

  static RowFunction keys(Arguments args) {
    return (row, out) -> keys(args, row, new ArrayList<>(), out);
  }

  static RowFunction sortedKeys(Arguments args) {
    return (row, out) -> keys(args, row, new TreeSet<>(CanonicalJson.ORDER), out);
  }

  static RowFunction contains(Arguments args) {
    return (row, out) ->
        out.appendLong(JsonContainment.contains(args.string(0, row), args.string(1, row)) ? 1 : 0);
  }

  static RowFunction hasAnyKey(Arguments args) {
    return (row, out) ->
        out.appendLong(
            Collections.disjoint(names(args, row), JsonEditing.steps(args, row)) ? 0 : 1);
  }

  static RowFunction hasAllKeys(Arguments args) {
    return (row, out) ->
        out.appendLong(names(args, row).containsAll(JsonEditing.steps(args, row)) ? 1 : 0);
  }

  /** The names of an object's members, the texts in an array, or a text itself. */
  static Set<String> names(Arguments args, int row) {
    JsonItem value = JsonItem.of(args.string(0, row));
    Set<String> names = new HashSet<>();
    if (value.isObject()) {
      JsonPath.members(value.document(), value.start(), (name, start) -> names.add(name));
    }
    for (JsonItem element : value.isArray() ? value.elements() : List.of(value)) {
      if (element.first() == '"') {
        names.add(element.string());
      }
    }
    return names;
  }

  private static JsonText reader(Arguments args, int row) {
    return new JsonText(args.string(0, row).strip());
  }

  private static void append(ColumnBuilder out, @Nullable String value, boolean text) {
    out.appendStringOrNull(value == null || !text ? value : text(value));
  }

  /** A value as text: a string without its quotes, null for JSON's null. */
  static @Nullable String text(String value) {
    return value.equals("null")
        ? null
        : value.charAt(0) == '"' ? new JsonText(value).string(0) : value;
  }

  private static @Nullable String field(Arguments args, int row) {
    JsonText reader = reader(args, row);
    return args.type(1).isCharacter()
        ? member(reader, args.string(1, row))
        : element(reader, args.longAt(1, row));
  }

  private static @Nullable String path(Arguments args, int row) {
    ColumnVector steps = args.arrays(1).elements();
    int at = args.position(1, row);
    String value = reader(args, row).text();
    for (int i = args.arrays(1).offsets()[at];
        value != null && i < args.arrays(1).offsets()[at + 1];
        i++) {
      if (steps.isNull(i)) {
        return null;
      }
      String step = ((BytesColumn) steps).string(i);
      JsonText reader = new JsonText(value);
      value =
          reader.at(0) == '[' && step.matches("-?[0-9]{1,9}")
              ? element(reader, Long.parseLong(step))
              : member(reader, step);
    }
    return value;
  }

  /** The value of a member, the last one of its name; null when there is none. */
  private static @Nullable String member(JsonText reader, String name) {
    String[] found = {null};
    if (reader.at(0) == '{') {
      JsonPath.members(
          reader,
          0,
          (key, start) -> {
            if (key.equals(name)) {
              found[0] = reader.text().substring(start, reader.skipValue(start));
            }
          });
    }
    return found[0];
  }

  private static @Nullable String element(JsonText reader, long index) {
    if (reader.at(0) != '[') {
      // A value that is neither array nor object is taken for an array of one element.
      return reader.at(0) != '{' && (index == 0 || index == -1) ? reader.text() : null;
    }
    List<Integer> starts = JsonPath.elements(reader, 0);
    long at = index < 0 ? starts.size() + index : index;
    if (at < 0 || at >= starts.size()) {
      return null;
    }
    int start = starts.get((int) at);
    return reader.text().substring(start, reader.skipValue(start));
  }

  static List<String> elements(JsonText reader, String wanted) {
    if (reader.at(0) != '[') {
      throw mismatch(wanted, reader);
    }
    List<String> values = new ArrayList<>();
    for (int start : JsonPath.elements(reader, 0)) {
      values.add(reader.text().substring(start, reader.skipValue(start)));
    }
    return values;
  }

  static void elements(Arguments args, int row, boolean text, ColumnBuilder out) {
    for (String value : elements(reader(args, row), "an array")) {
      append(out.elements(), value, text);
    }
    out.endArray();
  }

  private static void keys(Arguments args, int row, Collection<String> keys, ColumnBuilder out) {
    JsonPath.members(object(args, row), 0, (key, start) -> keys.add(key));
    keys.forEach(key -> out.elements().appendString(key));
    out.endArray();
  }

  static void members(Arguments args, int row, ColumnBuilder out) {
    JsonText reader = object(args, row);
    JsonPath.members(
        reader,
        0,
        (key, start) -> {
          StringBuilder pair = new StringBuilder("[");
          JsonText.quote(pair, key);
          pair.append(',').append(reader.text(), start, reader.skipValue(start));
          out.elements().appendString(pair.append(']').toString());
        });
    out.endArray();
  }

  static void lastValues(Arguments args, int row, ColumnBuilder out) {
    JsonText reader = object(args, row);
    Map<String, Integer> last = new HashMap<>();
    JsonPath.members(reader, 0, last::put);
    StringBuilder object = new StringBuilder("{");
    JsonPath.members(
        reader,
        0,
        (key, own) -> {
          int start = last.getOrDefault(key, own);
          JsonText.quote(object.append(object.length() > 1 ? "," : ""), key);
          object.append(':').append(reader.text(), start, reader.skipValue(start));
        });
    out.appendString(object.append('}').toString());
  }

  private static JsonText object(Arguments args, int row) {
    JsonText reader = reader(args, row);
    if (reader.at(0) != '{') {
      throw mismatch("an object", reader);
    }
    return reader;
  }

  static String typeOf(JsonText reader) {
    return typeOf(reader.at(0));
  }

  /** The type of a value by its first character. */
  static String typeOf(char first) {
    return switch (first) {
      case '{' -> "object";
      case '[' -> "array";
      case '"' -> "string";
      case 't', 'f' -> "boolean";
      case 'n' -> "null";
      default -> "number";
    };
  }

  private static DatabaseException mismatch(String wanted, JsonText reader) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        "the JSON value is no "
            + wanted.substring(wanted.indexOf(' ') + 1)
            + " but of type "
            + typeOf(reader));
  }
}
