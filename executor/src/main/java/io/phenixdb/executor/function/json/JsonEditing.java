package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Functions that make a new JSON value of another: {@code ||} and {@code jsonb_set} with the rules
 * of PostgreSQL. Members keep their order, new ones come last.
 */
final class JsonEditing {
  private JsonEditing() {}

  static RowFunction set(Arguments args) {
    return (row, out) -> {
      boolean create = args.count() < 4 || args.longAt(3, row) != 0;
      out.appendString(set(args.string(0, row), steps(args, row), 0, args.string(2, row), create));
    };
  }

  static RowFunction insert(Arguments args) {
    return (row, out) -> {
      List<String> path = steps(args, row);
      boolean after = args.count() > 3 && args.longAt(3, row) != 0;
      out.appendString(
          path.isEmpty()
              ? args.string(0, row)
              : inserted(args.string(0, row), path, 0, args.string(2, row), after));
    };
  }

  static RowFunction removePath(Arguments args) {
    return (row, out) ->
        out.appendString(JsonRemoval.withoutPath(args.string(0, row), steps(args, row), 0));
  }

  static RowFunction pretty(Arguments args) {
    return (row, out) -> {
      StringBuilder text = new StringBuilder();
      indented(JsonItem.of(args.string(0, row)), "", text);
      out.appendString(text.toString());
    };
  }

  /**
   * Two objects as one, in which the second's members win; anything else as the elements of one
   * array.
   */
  static String merged(String left, String right) {
    JsonText first = new JsonText(left.strip());
    JsonText second = new JsonText(right.strip());
    if (first.at(0) == '{' && second.at(0) == '{') {
      Map<String, String> members = members(first);
      members.putAll(members(second));
      return object(members);
    }
    List<String> elements = elements(first);
    elements.addAll(elements(second));
    return array(elements);
  }

  static Map<String, String> members(JsonText object) {
    Map<String, String> members = new LinkedHashMap<>();
    JsonPath.members(
        object,
        0,
        (key, start) -> members.put(key, object.text().substring(start, object.skipValue(start))));
    return members;
  }

  /** The elements of an array, or the value itself. */
  static List<String> elements(JsonText value) {
    List<String> elements = new ArrayList<>();
    if (value.at(0) != '[') {
      elements.add(value.text());
      return elements;
    }
    for (int start : JsonPath.elements(value, 0)) {
      elements.add(value.text().substring(start, value.skipValue(start)));
    }
    return elements;
  }

  static String object(Map<String, String> members) {
    StringBuilder text = new StringBuilder("{");
    members.forEach((name, value) -> {
      text.append(text.length() == 1 ? "" : ", ");
      JsonText.quote(text, name);
      text.append(": ").append(value);
    });
    return text.append('}').toString();
  }

  static String array(List<String> elements) {
    return "[" + String.join(", ", elements) + "]";
  }

  static List<String> steps(Arguments args, int row) {
    ColumnVector steps = args.arrays(1).elements();
    int at = args.position(1, row);
    List<String> path = new ArrayList<>();
    for (int i = args.arrays(1).offsets()[at]; i < args.arrays(1).offsets()[at + 1]; i++) {
      if (steps.isNull(i)) {
        throw Errors.invalidArgument("step " + (path.size() + 1) + " of the JSON path is NULL");
      }
      path.add(((BytesColumn) steps).string(i));
    }
    return path;
  }

  /** A value with another one at the end of a path; itself where the path leads nowhere. */
  private static String withNull(Arguments args, int row, String treatment, boolean create) {
    String json = args.string(0, row);
    return switch (treatment) {
      case "use_json_null" -> set(json, steps(args, row), 0, "null", create);
      case "delete_key" -> JsonRemoval.withoutPath(json, steps(args, row), 0);
      case "return_target" -> json;
      case "raise_exception" ->
          throw new DatabaseException(
              SqlState.NULL_VALUE_NOT_ALLOWED, "the new JSON value is NULL");
      default ->
          throw Errors.invalidArgument(
              "null_value_treatment must be 'delete_key', 'return_target', 'use_json_null' or 'raise_exception'");
    };
  }

  private static String set(
      String json, List<String> path, int step, String value, boolean create) {
    JsonText reader = new JsonText(json.strip());
    if (step == path.size()) {
      return step == 0 ? reader.text() : value;
    }
    boolean last = step == path.size() - 1;
    String name = path.get(step);
    if (reader.at(0) == '{') {
      Map<String, String> members = members(reader);
      String member = members.get(name);
      if (member != null) {
        members.put(name, set(member, path, step + 1, value, create));
      } else if (last && create) {
        members.put(name, value);
      }
      return object(members);
    }
    return reader.at(0) == '[' ? element(reader, path, step, value, create) : reader.text();
  }

  private static String element(
      JsonText reader, List<String> path, int step, String value, boolean create) {
    List<String> elements = elements(reader);
    int at = position(path.get(step), step, elements.size());
    if (at >= 0 && at < elements.size()) {
      elements.set(at, set(elements.get(at), path, step + 1, value, create));
    } else if (create && step == path.size() - 1) {
      elements.add(at < 0 ? 0 : elements.size(), value);
    }
    return array(elements);
  }

  /** The position, from 0, that a step of a path means in an array; negative before its begin. */
  static int position(String name, int step, int size) {
    if (!name.matches("-?[0-9]{1,9}")) {
      throw new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "step " + (step + 1) + " of the JSON path is no position in an array: " + name);
    }
    int index = Integer.parseInt(name);
    return index < 0 ? size + index : index;
  }

  /** A value with another one before or behind the place where a path ends. */
  private static String inserted(
      String json, List<String> path, int step, String value, boolean after) {
    JsonText reader = new JsonText(json.strip());
    boolean last = step == path.size() - 1;
    String name = path.get(step);
    if (reader.at(0) == '{') {
      Map<String, String> members = members(reader);
      if (last && members.putIfAbsent(name, value) != null) {
        throw Errors.invalidArgument(
            "the JSON object has a member \"" + name + "\" already; jsonb_set replaces it");
      }
      if (!last) {
        members.computeIfPresent(
            name, (key, member) -> inserted(member, path, step + 1, value, after));
      }
      return object(members);
    }
    if (reader.at(0) != '[') {
      return reader.text();
    }
    List<String> elements = elements(reader);
    int at = position(name, step, elements.size());
    if (last) {
      elements.add(Math.clamp((long) at + (after ? 1 : 0), 0, elements.size()), value);
    } else if (at >= 0 && at < elements.size()) {
      elements.set(at, inserted(elements.get(at), path, step + 1, value, after));
    }
    return array(elements);
  }

  /** A value with a line for each member and element, as jsonb_pretty writes it. */
  private static void indented(JsonItem item, String indent, StringBuilder out) {
    if (!item.isObject() && !item.isArray()) {
      out.append(item.text());
      return;
    }
    String inner = indent + "    ";
    String[] separator = {"\n"};
    out.append(item.first());
    if (item.isObject()) {
      JsonPath.members(
          item.document(),
          item.start(),
          (name, value) -> {
            JsonText.quote(out.append(separator[0]).append(inner), name);
            indented(new JsonItem(item.document(), value), inner, out.append(": "));
            separator[0] = ",\n";
          });
    } else {
      for (JsonItem element : item.elements()) {
        indented(element, inner, out.append(separator[0]).append(inner));
        separator[0] = ",\n";
      }
    }
    out.append('\n').append(indent).append(item.isObject() ? '}' : ']');
  }

  /** Arguments: those of {@link #set(Arguments)}, then what a new value that is NULL means. */
  static RowFunction setLax(Arguments args) {
    RowFunction plain = set(args);
    return (row, out) -> {
      if (args.isNull(0, row) || args.isNull(1, row) || (args.count() > 3 && args.isNull(3, row))) {
        out.appendNull();
      } else if (args.count() > 4 && args.isNull(4, row)) {
        throw Errors.invalidArgument("null_value_treatment is NULL");
      } else if (args.isNull(2, row)) {
        String treatment = args.count() > 4 ? args.string(4, row) : "use_json_null";
        out.appendString(
            withNull(args, row, treatment, args.count() < 4 || args.longAt(3, row) != 0));
      } else {
        plain.apply(row, out);
      }
    };
  }
}
