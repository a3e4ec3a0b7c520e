package io.phenixdb.executor.function.json;

import static io.phenixdb.executor.function.json.JsonBytes.NONE;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.CanonicalJson;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Functions that take JSON apart: members, elements, paths, keys and types. */
final class JsonAccess {
  static final Pattern POSITION = Pattern.compile("-?[0-9]{1,9}");

  /** For more names than this, one pass over a document replaces a search for each. */
  private static final int MAX_SEARCHES = 8;

  private JsonAccess() {}

  static RowFunction field(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      document.appendJson(field(document, args, row), out);
    };
  }

  static RowFunction fieldText(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      document.appendText(field(document, args, row), out);
    };
  }

  static RowFunction path(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      document.appendJson(path(document, args, row), out);
    };
  }

  static RowFunction pathText(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      document.appendText(path(document, args, row), out);
    };
  }

  static RowFunction arrayLength(Arguments args) {
    return (row, out) -> {
      JsonBytes array = require('[', args, row);
      JsonDirectory directory = JsonDirectory.of(args, row);
      out.appendLong(directory == null ? array.length(array.root()) : directory.length());
    };
  }

  static RowFunction typeOf(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      out.appendString(typeOf(document.kind(document.root())));
    };
  }

  static RowFunction keys(Arguments args) {
    return (row, out) -> keys(args, row, new ArrayList<>(), out);
  }

  static RowFunction sortedKeys(Arguments args) {
    return (row, out) -> keys(args, row, new TreeSet<>(CanonicalJson.ORDER), out);
  }

  static RowFunction hasKey(Arguments args) {
    return (row, out) -> {
      JsonBytes document = JsonBytes.of(args, 0, row);
      boolean has =
          document.kind(document.root()) == '{'
              ? field(document, args, row) != NONE
              : has(document, args.bytes(1), args.start(1, row), args.end(1, row));
      out.appendLong(has ? 1 : 0);
    };
  }

  static RowFunction hasAnyKey(Arguments args) {
    return (row, out) -> out.appendLong(hasKeys(args, row, false) ? 1 : 0);
  }

  static RowFunction hasAllKeys(Arguments args) {
    return (row, out) -> out.appendLong(hasKeys(args, row, true) ? 1 : 0);
  }

  private static boolean hasKeys(Arguments args, int row, boolean all) {
    List<String> wanted = JsonEditing.steps(args, row);
    Set<String> names = wanted.size() > MAX_SEARCHES ? names(args, row) : null;
    JsonBytes document = JsonBytes.of(args, 0, row);
    for (String name : wanted) {
      byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
      if ((names == null ? has(document, utf8, 0, utf8.length) : names.contains(name)) != all) {
        return !all;
      }
    }
    return all;
  }

  /** Whether a text is among the {@link #names} of a document. */
  private static boolean has(JsonBytes document, byte[] text, int from, int to) {
    int root = document.root();
    if (document.kind(root) != '[') {
      return document.member(root, text, from, to) != NONE
          || document.isString(root, text, from, to);
    }
    int at = document.first(root);
    while (at != NONE && !document.isString(at, text, from, to)) {
      at = document.next(at);
    }
    return at != NONE;
  }

  /** The names of an object's members, the texts in an array, or a text itself. */
  static Set<String> names(Arguments args, int row) {
    JsonItem value = JsonItem.of(args, 0, row);
    Set<String> names = new HashSet<>();
    if (value.isObject()) {
      value.forEachMember((name, _) -> names.add(name));
    }
    for (JsonItem element : value.isArray() ? value.elements() : List.of(value)) {
      if (element.first() == '"') {
        names.add(element.string());
      }
    }
    return names;
  }

  private static int field(JsonBytes document, Arguments args, int row) {
    int root = document.root();
    char kind = document.kind(root);
    if (args.type(1).isCharacter()) {
      return kind == '{' && JsonDirectory.of(args, row) instanceof JsonDirectory directory
          ? directory.member(document, args.string(1, row))
          : document.member(root, args.bytes(1), args.start(1, row), args.end(1, row));
    }
    long index = args.longAt(1, row);
    if (kind != '[') {
      // A value that is neither array nor object is taken for an array of one element.
      return kind != '{' && (index == 0 || index == -1) ? root : NONE;
    }
    return JsonDirectory.of(args, row) instanceof JsonDirectory directory
        ? directory.element(document, index)
        : document.element(root, index);
  }

  private static int path(JsonBytes document, Arguments args, int row) {
    int[] offsets = args.arrays(1).offsets();
    int at = args.position(1, row);
    int value = document.root();
    for (int i = offsets[at]; value != NONE && i < offsets[at + 1]; i++) {
      if (args.arrays(1).elements().isNull(i)) {
        return NONE;
      }
      BytesColumn steps = (BytesColumn) args.arrays(1).elements();
      value =
          document.kind(value) == '[' && POSITION.matcher(steps.string(i)).matches()
              ? document.element(value, Long.parseLong(steps.string(i)))
              : document.member(value, steps.bytes(), steps.offsets()[i], steps.keyEnd(i));
    }
    return value;
  }

  static void elements(Arguments args, int row, boolean text, ColumnBuilder out) {
    JsonBytes array = require('[', args, row);
    for (int at = array.first(array.root()); at != NONE; at = array.next(at)) {
      if (text) {
        array.appendText(at, out.elements());
      } else {
        array.appendJson(at, out.elements());
      }
    }
    out.endArray();
  }

  private static void keys(Arguments args, int row, Collection<String> keys, ColumnBuilder out) {
    JsonBytes object = require('{', args, row);
    for (int at = object.first(object.root()); at != NONE; at = object.next(object.valueOf(at))) {
      keys.add(object.string(at));
    }
    keys.forEach(key -> out.elements().appendString(key));
    out.endArray();
  }

  /** Each member as an array of its name and its value, which is JSONB if the object is. */
  static void members(Arguments args, int row, ColumnBuilder out) {
    JsonBytes object = require('{', args, row);
    for (int at = object.first(object.root()); at != NONE; ) {
      int value = object.valueOf(at);
      JsonSlice.array(List.of(object.slice(at), object.slice(value))).appendTo(out.elements());
      at = object.next(value);
    }
    out.endArray();
  }

  static void lastValues(Arguments args, int row, ColumnBuilder out) {
    JsonBytes given = require('{', args, row);
    Map<String, Integer> last = given.members(given.root());
    StringBuilder object = new StringBuilder("{");
    JsonItem.of(args, 0, row)
        .forEachMember((key, own) -> {
          JsonText.quote(object.append(object.length() > 1 ? "," : ""), key);
          object.append(':').append(given.json(last.getOrDefault(key, own.start())));
        });
    out.appendString(object.append('}').toString());
  }

  /** The first argument; 22023 unless its type is the one that a character begins. */
  private static JsonBytes require(char kind, Arguments args, int row) {
    JsonBytes document = JsonBytes.of(args, 0, row);
    char given = document.kind(document.root());
    if (given != kind) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the JSON value is no " + typeOf(kind) + " but of type " + typeOf(given));
    }
    return document;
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
}
