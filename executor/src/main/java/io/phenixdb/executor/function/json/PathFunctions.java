package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;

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
  private record Found(List<String> values, boolean failed) {}

  /** The functions; if {@code zoned}, times without a zone are in the session's. */
  PathFunctions(Arguments args, boolean zoned) {
    this.args = args;
    this.zoned = zoned;
  }

  void query(int row, ColumnBuilder out) {
    evaluate(row, isSilent(row), false).values().forEach(out.elements()::appendString);
    out.endArray();
  }

  void queryArray(int row, ColumnBuilder out) {
    out.appendString(JsonEditing.array(evaluate(row, isSilent(row), false).values()));
  }

  void queryFirst(int row, ColumnBuilder out) {
    List<String> values = evaluate(row, isSilent(row), false).values();
    out.appendStringOrNull(values.isEmpty() ? null : values.getFirst());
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
    List<String> values = evaluate(row, silent, false).values();
    String result = values.size() == 1 ? values.getFirst() : "";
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
    valuesOrNone(row).forEach(out.elements()::appendString);
    out.endArray();
  }

  /** JSON_VALUE. */
  void scalar(int row, ColumnBuilder out) {
    List<String> values = valuesOrNone(row);
    out.appendStringOrNull(values.size() == 1 ? JsonPath.scalar(values.getFirst()) : null);
  }

  /** JSON_VALUE with a character type. */
  void output(int row, ColumnBuilder out) {
    List<String> values = valuesOrNone(row);
    out.appendStringOrNull(values.size() == 1 ? JsonClauses.output(args, values.getFirst()) : null);
  }

  /** JSON_QUERY. */
  void value(int row, ColumnBuilder out) {
    List<String> values = valuesOrNone(row);
    out.appendStringOrNull(values.size() == 1 ? values.getFirst() : null);
  }

  /** JSON_EXISTS. */
  void found(int row, ColumnBuilder out) {
    out.appendLong(valuesOrNone(row).isEmpty() ? 0 : 1);
  }

  private List<String> valuesOrNone(int row) {
    Found found = evaluate(row, true, false);
    return found.failed() ? List.of() : found.values();
  }

  private boolean isSilent(int row) {
    return args.count() > 3 && args.longAt(3, row) != 0;
  }

  /** Runs the path; if {@code anyOne}, a lax path stops at its first value. */
  private Found evaluate(int row, boolean silent, boolean anyOne) {
    JsonPath path = args.prepared(1, row, PathParser::parse);
    JsonItem variables = JsonItem.of(args.count() > 2 ? args.string(2, row) : "{}");
    if (!variables.isObject()) {
      throw Errors.invalidArgument("the variables of a JSON path are no JSON object");
    }
    PathEvaluation evaluation =
        new PathEvaluation(
            JsonItem.of(args.string(0, row)),
            path.strict(),
            new PathEvaluation.Environment(
                variables, zoned ? args.context().zone() : null, args.context()::checkCancelled));
    List<String> values = new ArrayList<>();
    try {
      evaluation.run(
          path.expression(),
          item -> {
            values.add(item.text());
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
