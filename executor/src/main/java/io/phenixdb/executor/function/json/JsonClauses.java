package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.JsonbParser;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * JSON_VALUE, JSON_QUERY and JSON_EXISTS with the standard's clauses for wrappers, empty results
 * and errors. A text that is no JSON is such an error; a malformed path is not.
 */
public final class JsonClauses {
  private JsonClauses() {}

  /** The values that a path gives in a text. */
  static List<JsonItem> items(Arguments args, String document, JsonPath path) {
    JsonText.validate(document);
    List<JsonItem> items = new ArrayList<>();
    new PathEvaluation(
            JsonItem.of(document),
            path.strict(),
            new PathEvaluation.Environment(
                JsonItem.EMPTY_OBJECT, null, args.context()::checkCancelled))
        .run(
            path.expression(),
            item -> {
              HeapLimits.requireFew(items.size(), "values of the JSON path");
              return items.add(item);
            });
    return items;
  }

  /** Rethrows an error unless it is a data exception that a clause handles. */
  private static void requireHandled(DatabaseException error, String behavior) {
    if (behavior.equals("ERROR") || !error.state().code().startsWith("22")) {
      throw error;
    }
  }

  private static void requireEmptyAllowed(String behavior) {
    if (behavior.equals("ERROR")) {
      throw new DatabaseException(SqlState.NO_JSON_ITEM, "the JSON path gives no value");
    }
  }

  /** The text of the SQL value of a scalar; null for null, objects and arrays. */
  static @Nullable String output(JsonItem item) {
    if (item.isNumber()) {
      byte[] number = item.text().getBytes(StandardCharsets.UTF_8);
      return new String(JsonbParser.parse(number, 0, number.length), StandardCharsets.UTF_8);
    }
    return item.first() == 't' || item.first() == 'f'
        ? String.valueOf(item.first())
        : item.scalar();
  }

  /** JSON_VALUE. */
  public static @Nullable Object value(Arguments args, int row, DataType type) {
    if (args.isNull(0, row) || args.isNull(1, row)) {
      return null;
    }
    JsonPath path = args.prepared(1, row, PathParser::parse);
    try {
      List<JsonItem> items = items(args, args.string(0, row), path);
      if (items.size() > 1 || items.stream().anyMatch(item -> item.isArray() || item.isObject())) {
        throw new DatabaseException(
            items.size() > 1 ? SqlState.SEVERAL_JSON_ITEMS : SqlState.JSON_SCALAR_REQUIRED,
            "JSON_VALUE needs a single scalar");
      } else if (!items.isEmpty()) {
        JsonItem item = items.getFirst();
        String text = type.isCharacter() ? output(item) : item.scalar();
        // As JSON, a string keeps its quotes.
        return text == null
            ? null
            : CastText.parse(
                type.kind() == TypeKind.JSON ? item.text() : text,
                type,
                args.context().datetimeInput());
      }
    } catch (DatabaseException e) {
      requireHandled(e, args.string(4, row));
      return args.boxed(5, row);
    }
    requireEmptyAllowed(args.string(2, row));
    return args.boxed(3, row);
  }

  /** JSON_QUERY. */
  public static @Nullable String query(Arguments args, int row) {
    JsonPath path = args.prepared(1, row, PathParser::parse);
    String wrapper = args.string(2, row);
    try {
      List<JsonItem> items = items(args, args.string(0, row), path);
      if (items.size() == 1 && !wrapper.equals("WITH_UNCONDITIONAL_ARRAY")) {
        return JsonDocuments.compact(items.getFirst().text());
      } else if (!items.isEmpty() && wrapper.equals("WITHOUT_ARRAY")) {
        throw new DatabaseException(
            SqlState.SEVERAL_JSON_ITEMS, "JSON_QUERY without a wrapper needs a single value");
      } else if (!items.isEmpty()) {
        return JsonDocuments.compact(
            JsonEditing.array(items.stream().map(JsonItem::text).toList()));
      }
    } catch (DatabaseException e) {
      requireHandled(e, args.string(4, row));
      return substitute(args.string(4, row));
    }
    requireEmptyAllowed(args.string(3, row));
    return substitute(args.string(3, row));
  }

  private static @Nullable String substitute(String behavior) {
    return behavior.equals("EMPTY_ARRAY") ? "[]" : behavior.equals("EMPTY_OBJECT") ? "{}" : null;
  }

  /** JSON_EXISTS. */
  public static @Nullable Boolean exists(Arguments args, int row) {
    JsonPath path = args.prepared(1, row, PathParser::parse);
    try {
      return !items(args, args.string(0, row), path).isEmpty();
    } catch (DatabaseException e) {
      String behavior = args.string(2, row);
      requireHandled(e, behavior);
      return behavior.equals("UNKNOWN") ? null : behavior.equals("TRUE");
    }
  }
}
