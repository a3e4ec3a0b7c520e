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
import java.util.List;
import java.util.Map;

/**
 * Functions that make a new JSON value of another: {@code ||} and {@code jsonb_set} with the rules
 * of PostgreSQL. Members keep their order, new ones come last.
 */
final class JsonEditing {
  private JsonEditing() {}

  static RowFunction set(Arguments args) {
    return (row, out) -> set(args, row, JsonSlice.of(args, 2, row)).appendTo(out);
  }

  private static JsonSlice set(Arguments args, int row, JsonSlice value) {
    boolean create = args.count() < 4 || args.longAt(3, row) != 0;
    List<String> path = steps(args, row);
    JsonSlice json = container(args, row);
    return path.isEmpty() ? json : set(json, path, 0, value, create);
  }

  static RowFunction insert(Arguments args) {
    return (row, out) -> {
      List<String> path = steps(args, row);
      boolean after = args.count() > 3 && args.longAt(3, row) != 0;
      JsonSlice json = container(args, row);
      (path.isEmpty() ? json : inserted(json, path, 0, JsonSlice.of(args, 2, row), after))
          .appendTo(out);
    };
  }

  static RowFunction removePath(Arguments args) {
    return (row, out) ->
        JsonRemoval.withoutPath(container(args, row), steps(args, row), 0).appendTo(out);
  }

  /** The first argument; 22023 if it is a scalar. */
  static JsonSlice container(Arguments args, int row) {
    JsonSlice json = JsonSlice.of(args, 0, row);
    if (json.kind() != '{' && json.kind() != '[') {
      throw Errors.invalidArgument(
          "a JSON " + JsonAccess.typeOf(json.kind()) + " has no members or elements to change");
    }
    return json;
  }

  static RowFunction pretty(Arguments args) {
    return (row, out) -> {
      StringBuilder text = new StringBuilder();
      indented(JsonItem.of(args, 0, row), "", text);
      out.appendString(text.toString());
    };
  }

  /**
   * Two objects as one, in which the second's members win; anything else as the elements of one
   * array.
   */
  static RowFunction merge(Arguments args) {
    return (row, out) -> {
      JsonSlice first = JsonSlice.of(args, 0, row);
      JsonSlice second = JsonSlice.of(args, 1, row);
      if (first.kind() == '{' && second.kind() == '{') {
        Map<JsonSlice, JsonSlice> members = first.members();
        members.putAll(second.members());
        JsonSlice.object(members).appendTo(out);
      } else {
        List<JsonSlice> elements = first.elements();
        elements.addAll(second.elements());
        JsonSlice.array(elements).appendTo(out);
      }
    };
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

  private static JsonSlice withNull(Arguments args, int row, String treatment) {
    return switch (treatment) {
      case "use_json_null" -> set(args, row, JsonSlice.NULL);
      case "delete_key" -> JsonRemoval.withoutPath(container(args, row), steps(args, row), 0);
      case "return_target" -> JsonSlice.of(args, 0, row);
      case "raise_exception" ->
          throw new DatabaseException(
              SqlState.NULL_VALUE_NOT_ALLOWED, "the new JSON value is NULL");
      default ->
          throw Errors.invalidArgument(
              "null_value_treatment must be 'delete_key', 'return_target', 'use_json_null' or 'raise_exception'");
    };
  }

  /** A value with another one at the end of a path; itself where the path leads nowhere. */
  private static JsonSlice set(
      JsonSlice json, List<String> path, int step, JsonSlice value, boolean create) {
    if (step == path.size()) {
      return value;
    }
    boolean adds = create && step == path.size() - 1;
    if (json.kind() == '{') {
      Map<JsonSlice, JsonSlice> members = json.members();
      members.compute(
          JsonSlice.string(path.get(step)),
          (_, old) -> old != null ? set(old, path, step + 1, value, create) : adds ? value : null);
      return JsonSlice.object(members);
    }
    if (json.kind() != '[') {
      return json;
    }
    List<JsonSlice> elements = json.elements();
    if (elements.isEmpty() && step == 0 && !create) {
      return json;
    }
    int at = position(path.get(step), step, elements.size());
    if (at >= 0 && at < elements.size()) {
      elements.set(at, set(elements.get(at), path, step + 1, value, create));
    } else if (adds) {
      elements.add(at < 0 ? 0 : elements.size(), value);
    }
    return JsonSlice.array(elements);
  }

  /** The position, from 0, that a step of a path means in an array; negative before its begin. */
  static int position(String name, int step, int size) {
    if (!JsonAccess.POSITION.matcher(name).matches()) {
      throw new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "step " + (step + 1) + " of the JSON path is no position in an array: " + name);
    }
    int index = Integer.parseInt(name);
    return index < 0 ? size + index : index;
  }

  /** A value with another one before or behind the place where a path ends. */
  private static JsonSlice inserted(
      JsonSlice json, List<String> path, int step, JsonSlice value, boolean after) {
    boolean last = step == path.size() - 1;
    String name = path.get(step);
    if (json.kind() == '{') {
      Map<JsonSlice, JsonSlice> members = json.members();
      if (!last) {
        members.computeIfPresent(
            JsonSlice.string(name), (_, member) -> inserted(member, path, step + 1, value, after));
      } else if (members.putIfAbsent(JsonSlice.string(name), value) != null) {
        throw Errors.invalidArgument(
            "the JSON object has a member \"" + name + "\" already; jsonb_set replaces it");
      }
      return JsonSlice.object(members);
    }
    if (json.kind() != '[') {
      return json;
    }
    List<JsonSlice> elements = json.elements();
    int at = position(name, step, elements.size());
    if (last) {
      elements.add(Math.clamp((long) at + (after ? 1 : 0), 0, elements.size()), value);
    } else if (at >= 0 && at < elements.size()) {
      elements.set(at, inserted(elements.get(at), path, step + 1, value, after));
    }
    return JsonSlice.array(elements);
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
      item.forEachMember((name, value) -> {
        JsonText.quote(out.append(separator[0]).append(inner), name);
        indented(value, inner, out.append(": "));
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
        withNull(args, row, treatment).appendTo(out);
      } else {
        plain.apply(row, out);
      }
    };
  }
}
