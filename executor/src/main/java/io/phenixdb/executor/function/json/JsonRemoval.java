package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Map;

/**
 * Takes members and elements out of a JSON value: {@code -}, {@code #-} and json_strip_nulls with
 * the rules of PostgreSQL.
 */
final class JsonRemoval {
  private JsonRemoval() {}

  /** {@code json - name}, {@code json - position} and {@code json - names}. */
  static String without(Arguments args, int row) {
    JsonText value = new JsonText(args.string(0, row).strip());
    TypeKind by = args.type(1).kind();
    if (by == TypeKind.ARRAY) {
      return without(value, JsonEditing.steps(args, row));
    }
    return by == TypeKind.VARCHAR || by == TypeKind.CHAR || by == TypeKind.JSON
        ? without(value, List.of(args.string(1, row)))
        : without(value, args.longAt(1, row));
  }

  private static String without(JsonText value, List<String> names) {
    if (value.at(0) == '{') {
      Map<String, String> members = JsonEditing.members(value);
      members.keySet().removeAll(names);
      return JsonEditing.object(members);
    }
    requireArray(value);
    List<String> elements = JsonEditing.elements(value);
    elements.removeIf(
        element -> element.charAt(0) == '"' && names.contains(new JsonText(element).string(0)));
    return JsonEditing.array(elements);
  }

  private static String without(JsonText value, long position) {
    if (value.at(0) == '{') {
      throw Errors.invalidArgument(
          "a JSON object has no positions: remove a member by its name, a text");
    }
    requireArray(value);
    List<String> elements = JsonEditing.elements(value);
    long at = position < 0 ? elements.size() + position : position;
    if (at >= 0 && at < elements.size()) {
      elements.remove((int) at);
    }
    return JsonEditing.array(elements);
  }

  private static void requireArray(JsonText value) {
    if (value.at(0) != '[') {
      throw Errors.invalidArgument(
          "nothing can be removed from a JSON " + JsonAccess.typeOf(value));
    }
  }

  /** {@code json #- path}: a value without what is at the end of a path. */
  static String withoutPath(String json, List<String> path, int step) {
    JsonText value = new JsonText(json.strip());
    if (path.isEmpty()) {
      return value.text();
    }
    boolean last = step == path.size() - 1;
    String name = path.get(step);
    if (value.at(0) == '{') {
      Map<String, String> members = JsonEditing.members(value);
      if (last) {
        members.remove(name);
      } else {
        members.computeIfPresent(name, (key, member) -> withoutPath(member, path, step + 1));
      }
      return JsonEditing.object(members);
    }
    if (value.at(0) != '[') {
      if (step == 0) {
        requireArray(value);
      }
      return value.text();
    }
    List<String> elements = JsonEditing.elements(value);
    int at =
        step == 0 && elements.isEmpty() ? -1 : JsonEditing.position(name, step, elements.size());
    if (at >= 0 && at < elements.size()) {
      if (last) {
        elements.remove(at);
      } else {
        elements.set(at, withoutPath(elements.get(at), path, step + 1));
      }
    }
    return JsonEditing.array(elements);
  }

  /** A value without the members, at any depth, that are null. */
  static String withoutNulls(String json, boolean inArrays) {
    JsonText value = new JsonText(json.strip());
    if (value.at(0) == '{') {
      Map<String, String> members = JsonEditing.members(value);
      members.values().removeIf("null"::equals);
      members.replaceAll((name, member) -> withoutNulls(member, inArrays));
      return JsonEditing.object(members);
    }
    if (value.at(0) != '[') {
      return value.text();
    }
    List<String> elements = JsonEditing.elements(value);
    elements.removeIf(element -> inArrays && element.equals("null"));
    elements.replaceAll(element -> withoutNulls(element, inArrays));
    return JsonEditing.array(elements);
  }
}
