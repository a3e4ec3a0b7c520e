package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads and assigns {@code json[key]}. A key is a name or a position from 0, negative from the end.
 */
final class JsonSubscripts {
  /** How many nulls an assignment past the end of an array may add. */
  private static final int MAX_PADDING = 1_000_000;

  private JsonSubscripts() {}

  static RowFunction read(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      String key = key(args, row);
      byte[] name = key.getBytes(StandardCharsets.UTF_8);
      int root = document.root();
      document.appendJson(
          document.kind(root) == '[' && JsonAccess.POSITION.matcher(key).matches()
              ? document.element(root, Long.parseLong(key))
              : document.member(root, name, 0, name.length),
          out);
    };
  }

  /** A NULL container counts as an empty object, or as an empty array if the key is a number. */
  static RowFunction assign(Arguments args) {
    return (row, out) -> {
      if (args.isNull(1, row)) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "the subscript of a JSON value that is set is NULL");
      }
      String empty = args.type(1).isCharacter() ? "{}" : "[]";
      JsonSlice container = args.isNull(0, row) ? JsonSlice.of(empty) : JsonSlice.of(args, 0, row);
      JsonSlice value = args.isNull(2, row) ? JsonSlice.NULL : JsonSlice.of(args, 2, row);
      assigned(container, key(args, row), value).appendTo(out);
    };
  }

  private static JsonSlice assigned(JsonSlice container, String key, JsonSlice value) {
    if (container.kind() == '{') {
      Map<JsonSlice, JsonSlice> members = container.members();
      members.put(JsonSlice.string(key), value);
      return JsonSlice.object(members);
    }
    if (container.kind() != '[') {
      throw Errors.invalidArgument(
          "the subscript "
              + key
              + " cannot be set in a JSON "
              + JsonAccess.typeOf(container.kind()));
    }
    List<JsonSlice> elements = container.elements();
    int at = JsonEditing.position(key, 0, elements.size());
    if (at < 0 || at > elements.size() + MAX_PADDING) {
      throw Errors.invalidArgument(
          "position " + key + " cannot be set in a JSON array of " + elements.size() + " elements");
    }
    while (elements.size() <= at) {
      elements.add(JsonSlice.NULL);
    }
    elements.set(at, value);
    return JsonSlice.array(elements);
  }

  private static String key(Arguments args, int row) {
    return Objects.requireNonNull(
        ValueText.standard(args.column(1), args.position(1, row), args.context().zone()));
  }
}
