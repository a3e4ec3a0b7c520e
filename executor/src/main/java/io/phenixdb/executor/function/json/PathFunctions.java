package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The functions of a JSON value and a path over one batch. PostgreSQL's take an object of variables
 * as third argument, and as fourth whether errors of the values are suppressed. The standard's
 * JSON_VALUE, JSON_QUERY and JSON_EXISTS always suppress them.
 */
final class PathFunctions {
  private final Arguments args;
  private final boolean zoned;

  /**
   * What a path gave.
   *
   * @param values those before the error, if there was one
   * @param failed whether an error was suppressed
   */
  private record Found(List<JsonItem> values, boolean failed) {}

  /** The functions; if {@code zoned}, times without a zone are in the session's. */
  PathFunctions(Arguments args, boolean zoned) {
    this.args = args;
    this.zoned = zoned;
  }

  void query(int row, ColumnBuilder out) {
    appendAll(evaluate(row, isSilent(row), false).values(), out);
  }

  void queryArray(int row, ColumnBuilder out) {
    List<JsonItem> values = evaluate(row, isSilent(row), false).values();
    out.appendString(JsonEditing.array(values.stream().map(JsonItem::text).toList()));
  }

  void queryFirst(int row, ColumnBuilder out) {
    List<JsonItem> values = evaluate(row, isSilent(row), false).values();
    append(values.isEmpty() ? null : values.getFirst(), out);
  }

  void exists(int row, ColumnBuilder out) {
    Found found = evaluate(row, isSilent(row), true);
    if (found.failed()) {
      out.appendNull();
    } else {
      out.appendLong(found.values().isEmpty() ? 0 : 1);
    }
  }

  void match(int row, ColumnBuilder out) {
    match(row, isSilent(row), out);
  }

  void matchSilently(int row, ColumnBuilder out) {
    match(row, true, out);
  }

  private void match(int row, boolean silent, ColumnBuilder out) {
    List<JsonItem> values = evaluate(row, silent, false).values();
    String result = values.size() == 1 ? values.getFirst().text() : "";
    if (result.equals("true") || result.equals("false")) {
      out.appendLong(result.equals("true") ? 1 : 0);
    } else if (result.equals("null") || silent) {
      out.appendNull();
    } else {
      throw new DatabaseException(
          SqlState.SINGLE_JSON_ITEM_REQUIRED,
          "the JSON path gives no single truth value; write a condition such as $.a > 1");
    }
  }

  /** The rows of JSON_TABLE. */
  void rows(int row, ColumnBuilder out) {
    appendAll(valuesOrNone(row), out);
  }

  /** JSON_VALUE. */
  void scalar(int row, ColumnBuilder out) {
    List<JsonItem> values = valuesOrNone(row);
    out.appendStringOrNull(values.size() == 1 ? values.getFirst().scalar() : null);
  }

  /** JSON_VALUE with a character type. */
  void output(int row, ColumnBuilder out) {
    List<JsonItem> values = valuesOrNone(row);
    out.appendStringOrNull(values.size() == 1 ? JsonClauses.output(values.getFirst()) : null);
  }

  /** JSON_QUERY. */
  void value(int row, ColumnBuilder out) {
    List<JsonItem> values = valuesOrNone(row);
    append(values.size() == 1 ? values.getFirst() : null, out);
  }

  /** JSON_EXISTS. */
  void found(int row, ColumnBuilder out) {
    out.appendLong(valuesOrNone(row).isEmpty() ? 0 : 1);
  }

  private static void appendAll(List<JsonItem> items, ColumnBuilder out) {
    items.forEach(item -> append(item, out.elements()));
    out.endArray();
  }

  private static void append(@Nullable JsonItem item, ColumnBuilder out) {
    if (item == null) {
      out.appendNull();
    } else {
      item.document().appendJson(item.start(), out);
    }
  }

  private List<JsonItem> valuesOrNone(int row) {
    Found found = evaluate(row, true, false);
    return found.failed() ? List.of() : found.values();
  }

  private boolean isSilent(int row) {
    return args.count() > 3 && args.longAt(3, row) != 0;
  }

  /** Runs the path; if {@code anyOne}, a lax path stops at its first value. */
  private Found evaluate(int row, boolean silent, boolean anyOne) {
    JsonPath path = args.prepared(1, row, PathParser::parse);
    JsonItem variables = args.count() > 2 ? JsonItem.of(args, 2, row) : JsonItem.EMPTY_OBJECT;
    if (!variables.isObject()) {
      throw Errors.invalidArgument("the variables of a JSON path are no JSON object");
    }
    PathEvaluation evaluation =
        new PathEvaluation(
            JsonItem.of(args, 0, row),
            path.strict(),
            new PathEvaluation.Environment(
                variables, zoned ? args.context().zone() : null, args.context()::checkCancelled));
    List<JsonItem> values = new ArrayList<>();
    try {
      evaluation.run(
          path.expression(),
          item -> {
            values.add(item);
            HeapLimits.requireFew(values.size(), "values of the JSON path");
            return path.strict() || !anyOne;
          });
      return new Found(values, false);
    } catch (DatabaseException e) {
      if (silent && JsonPath.isErrorOfValues(e)) {
        return new Found(values, true);
      }
      throw e;
    }
  }
}
