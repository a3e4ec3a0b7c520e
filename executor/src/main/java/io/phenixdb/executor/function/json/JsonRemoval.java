package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes members and elements out of a JSON value: {@code -}, {@code #-} and json_strip_nulls with
 * the rules of PostgreSQL.
 */
final class JsonRemoval {
  private JsonRemoval() {}

  /** {@code json - name}, {@code json - position} and {@code json - names}. */
  static RowFunction without(Arguments args) {
    return (row, out) -> {
      JsonSlice value = JsonEditing.container(args, row);
      JsonSlice rest =
          switch (args.type(1).kind()) {
            case ARRAY -> without(value, JsonEditing.steps(args, row));
            case VARCHAR, CHAR, JSON -> without(value, List.of(args.string(1, row)));
            default -> without(value, args.longAt(1, row));
          };
      rest.appendTo(out);
    };
  }

  private static JsonSlice without(JsonSlice value, List<String> names) {
    Set<JsonSlice> strings = new HashSet<>();
    names.forEach(name -> strings.add(JsonSlice.string(name)));
    if (value.kind() == '{') {
      Map<JsonSlice, JsonSlice> members = value.members();
      members.keySet().removeAll(strings);
      return JsonSlice.object(members);
    }
    List<JsonSlice> elements = value.elements();
    elements.removeIf(element -> element.kind() == '"' && strings.contains(element.respelled()));
    return JsonSlice.array(elements);
  }

  private static JsonSlice without(JsonSlice value, long position) {
    if (value.kind() == '{') {
      throw Errors.invalidArgument(
          "a JSON object has no positions: remove a member by its name, a text");
    }
    List<JsonSlice> elements = value.elements();
    long at = position < 0 ? elements.size() + position : position;
    if (at >= 0 && at < elements.size()) {
      elements.remove((int) at);
    }
    return JsonSlice.array(elements);
  }

  /** {@code json #- path}: a value without what is at the end of a path. */
  static JsonSlice withoutPath(JsonSlice value, List<String> path, int step) {
    if (path.isEmpty() || (value.kind() != '{' && value.kind() != '[')) {
      return value;
    }
    boolean last = step == path.size() - 1;
    String name = path.get(step);
    if (value.kind() == '{') {
      Map<JsonSlice, JsonSlice> members = value.members();
      members.computeIfPresent(
          JsonSlice.string(name), (_, member) -> last ? null : withoutPath(member, path, step + 1));
      return JsonSlice.object(members);
    }
    List<JsonSlice> elements = value.elements();
    int at =
        step == 0 && elements.isEmpty() ? -1 : JsonEditing.position(name, step, elements.size());
    if (at >= 0 && at < elements.size()) {
      if (last) {
        elements.remove(at);
      } else {
        elements.set(at, withoutPath(elements.get(at), path, step + 1));
      }
    }
    return JsonSlice.array(elements);
  }

  /**
   * Arguments: JSON [, whether elements go too]. Removes the members, at any depth, that are null.
   */
  static RowFunction withoutNulls(Arguments args) {
    return (row, out) ->
        withoutNulls(JsonSlice.of(args, 0, row), args.count() > 1 && args.longAt(1, row) != 0)
            .appendTo(out);
  }

  private static JsonSlice withoutNulls(JsonSlice value, boolean inArrays) {
    if (value.kind() == '{') {
      Map<JsonSlice, JsonSlice> members = value.members();
      members.values().removeIf(member -> member.kind() == 'n');
      members.replaceAll((_, member) -> withoutNulls(member, inArrays));
      return JsonSlice.object(members);
    }
    if (value.kind() != '[') {
      return value;
    }
    List<JsonSlice> elements = value.elements();
    elements.removeIf(element -> inArrays && element.kind() == 'n');
    elements.replaceAll(element -> withoutNulls(element, inArrays));
    return JsonSlice.array(elements);
  }
}
