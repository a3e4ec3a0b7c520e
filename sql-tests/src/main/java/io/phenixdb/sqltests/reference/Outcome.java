package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a database did for a statement. Values are in PostgreSQL's text form.
 *
 * @param error the SQLSTATE and the message, or empty
 * @param count the number of changed rows, or {@link #NO_COUNT}
 * @param tables the rows of some tables afterwards, by qualified name
 */
public record Outcome(
    String error, long count, List<List<String>> rows, Map<String, List<List<String>>> tables) {
  /** The text of a NULL. */
  public static final String NULL = "NULL";

  /** The count of a statement that changes no rows. */
  public static final long NO_COUNT = -1;

  /** An error. */
  public static Outcome failure(String state, @Nullable String message) {
    return new Outcome(state + " " + message, NO_COUNT, List.of(), Map.of());
  }

  /** Runs a statement in the engine, and reads its result. */
  public static Outcome of(Supplier<Result> execution) {
    try (Result result = execution.get()) {
      List<DataType> types =
          result.columns().stream().map(PlannedStatement.ResultColumn::type).toList();
      List<List<String>> rows =
          Tables.rowsOf(result, Integer.MAX_VALUE).stream()
              .map(row -> Texts.of(row, types))
              .toList();
      return new Outcome("", result.updateCount(), rows, Map.of());
    } catch (DatabaseException e) {
      Outcome failure = failure(e.state().code(), e.getMessage());
      return e.getCause() != null || failure.isInternalError()
          ? failure(e.state().code(), e.getMessage() + origin(e))
          : failure;
    }
  }

  private static String origin(Throwable error) {
    return error.getCause() instanceof Throwable cause
        ? origin(cause)
        : Stream.of(error.getStackTrace())
            .limit(6)
            .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
            .collect(Collectors.joining());
  }

  public boolean failed() {
    return !error.isEmpty();
  }

  /** Whether it is an internal error, which no statement may cause. */
  public boolean isInternalError() {
    return error.startsWith("XX");
  }

  /**
   * Whether it is an error that a value in some row causes. Another plan may not reach that row.
   */
  public boolean isDataError() {
    return error.startsWith("22") || error.startsWith("21");
  }

  /** Whether the statement was rejected as not supported. */
  public boolean isUnsupported() {
    return error.startsWith("0A");
  }

  /** Whether the statement was rejected as invalid or as not supported. */
  public boolean isRefusal() {
    return isUnsupported() || (error.startsWith("42") && !error.startsWith("42501"));
  }

  /** The same with the contents of tables. */
  public Outcome with(Map<String, List<List<String>>> contents) {
    return new Outcome(error, count, rows, contents);
  }
}
