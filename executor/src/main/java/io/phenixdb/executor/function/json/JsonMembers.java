package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.storage.column.json.Shredder;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells which top-level members of a document a function reads, and removes the others. */
public final class JsonMembers {
  private static final Set<ScalarFunction> BY_NAME =
      Set.of(
          JsonFunction.JSON_FIELD,
          JsonFunction.JSON_FIELD_TEXT,
          JsonFunction.JSON_SUBSCRIPT,
          JsonFunction.JSON_HAS_KEY,
          JsonFunction.JSON_HAS_ANY_KEY,
          JsonFunction.JSON_HAS_ALL_KEYS);
  private static final Set<ScalarFunction> BY_STEPS =
      Set.of(JsonFunction.JSON_PATH, JsonFunction.JSON_PATH_TEXT);
  private static final Set<ScalarFunction> BY_PATH =
      Set.of(
          JsonFunction.JSON_PATH_MATCH,
          JsonFunction.JSON_PATH_MATCHED,
          JsonFunction.JSON_PATH_EXISTS,
          JsonFunction.JSON_VALUE,
          JsonFunction.JSON_PATH_OUTPUT,
          JsonFunction.JSON_QUERY,
          JsonFunction.JSON_EXISTS);

  private JsonMembers() {}

  /** Whether a function's second argument names what it reads of its first. */
  public static boolean selectsMembers(ScalarFunction function) {
    return BY_NAME.contains(function)
        || BY_STEPS.contains(function)
        || BY_PATH.contains(function)
        || function == JsonFunction.JSON_CONTAINS;
  }

  /**
   * Adds the members that such a function reads; false if it may read any.
   *
   * @param argument its second, in layout form
   */
  public static boolean addRead(
      ScalarFunction function, @Nullable Object argument, Set<String> names) {
    return switch (argument) {
      case byte[] text -> addNamed(function, new String(text, StandardCharsets.UTF_8), names);
      case Object[] steps when BY_STEPS.contains(function) ->
          steps.length > 0 && addRead(function, steps[0], names);
      case Object[] keys -> Arrays.stream(keys).allMatch(key -> addRead(function, key, names));
      case null, default -> false;
    };
  }

  private static boolean addNamed(ScalarFunction function, String argument, Set<String> names) {
    if (BY_NAME.contains(function) || BY_STEPS.contains(function)) {
      names.add(argument);
    } else if (BY_PATH.contains(function)) {
      List<String> members = PathParser.rootMembers(argument);
      if (members == null) {
        return false;
      }
      names.addAll(members);
    } else if (JsonItem.of(argument) instanceof JsonItem contained && contained.isObject()) {
      contained.forEachMember((name, _) -> names.add(name));
    }
    return true;
  }

  /**
   * The paths in an object that lead to anything but an object with members. Each has its string in
   * UTF-8, its number as a BigDecimal, or null for any other value. Other documents have none.
   */
  public static Map<List<String>, @Nullable Object> leaves(byte[] json) {
    JsonBytes document = new JsonBytes(json, 0, json.length, false);
    Map<List<String>, @Nullable Object> leaves = new HashMap<>();
    addLeaves(document, document.root(), List.of(), leaves);
    return leaves;
  }

  private static void addLeaves(
      JsonBytes document,
      int value,
      List<String> path,
      Map<List<String>, @Nullable Object> leaves) {
    char kind = document.kind(value);
    if (kind == '{'
        && document.first(value) != JsonBytes.NONE
        && path.size() <= Shredder.MAX_DEPTH) {
      for (Map.Entry<String, Integer> member : document.members(value).entrySet()) {
        List<String> longer = Stream.concat(path.stream(), Stream.of(member.getKey())).toList();
        addLeaves(document, member.getValue(), longer, leaves);
      }
    } else if (!path.isEmpty()) {
      leaves.put(
          path,
          switch (JsonAccess.typeOf(kind)) {
            case "string" -> document.string(value).getBytes(StandardCharsets.UTF_8);
            case "number" -> number(document.json(value));
            default -> null;
          });
    }
  }

  private static @Nullable BigDecimal number(String json) {
    try {
      return new BigDecimal(json);
    } catch (NumberFormatException exponentOverflows) {
      return null;
    }
  }

  /** An object with only some of its members. Any other document stays as it is. */
  public static String only(String json, Set<String> names) {
    JsonItem item = JsonItem.of(json);
    if (!item.isObject()) {
      return json;
    }
    StringBuilder out = new StringBuilder("{");
    item.forEachMember((name, value) -> {
      if (names.contains(name)) {
        JsonText.quote(out.append(out.length() > 1 ? ", " : ""), name);
        out.append(": ").append(value.text());
      }
    });
    return out.append('}').toString();
  }
}
