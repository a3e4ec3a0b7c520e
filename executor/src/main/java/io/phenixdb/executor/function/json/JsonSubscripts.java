package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Reads and assigns {@code json[key]}. A key is a name or a position from 0, negative from the end.
 */
final class JsonSubscripts {
  /** How many nulls an assignment past the end of an array may add. */
  private static final int MAX_PADDING = 1_000_000;

  private static final Pattern POSITION = Pattern.compile("-?[0-9]{1,9}");

  private JsonSubscripts() {}

  static RowFunction read(Arguments args) {
    return (row, out) -> {
      JsonItem container = JsonItem.of(args.string(0, row));
      String key = key(args, row);
      JsonItem found = container.isObject() ? container.member(key) : null;
      if (container.isArray() && POSITION.matcher(key).matches()) {
        List<JsonItem> elements = container.elements();
        int at = JsonEditing.position(key, 0, elements.size());
        found = at >= 0 && at < elements.size() ? elements.get(at) : null;
      }
      if (found == null) {
        out.appendNull();
      } else {
        out.appendString(found.text());
      }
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
      JsonText container = new JsonText(args.isNull(0, row) ? empty : args.string(0, row).strip());
      String value = args.isNull(2, row) ? "null" : args.string(2, row);
      out.appendString(assigned(container, key(args, row), value));
    };
  }

  private static String assigned(JsonText container, String key, String value) {
    if (container.at(0) == '{') {
      Map<String, String> members = JsonEditing.members(container);
      members.put(key, value);
      return JsonEditing.object(members);
    }
    if (container.at(0) != '[') {
      throw Errors.invalidArgument(
          "the subscript " + key + " cannot be set in a JSON " + JsonAccess.typeOf(container));
    }
    List<String> elements = JsonEditing.elements(container);
    int at = JsonEditing.position(key, 0, elements.size());
    if (at < 0 || at > elements.size() + MAX_PADDING) {
      throw Errors.invalidArgument(
          "position " + key + " cannot be set in a JSON array of " + elements.size() + " elements");
    }
    while (elements.size() <= at) {
      elements.add("null");
    }
    elements.set(at, value);
    return JsonEditing.array(elements);
  }

  private static String key(Arguments args, int row) {
    return Objects.requireNonNull(
        ValueText.standard(args.column(1), args.position(1, row), args.context().zone()));
  }
}
