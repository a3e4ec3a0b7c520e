package io.phenixdb.executor.session;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * A statement that can run many times. It is replanned automatically when the catalog has changed.
 * Confined to its session's thread.
 */
public interface PreparedStatement extends AutoCloseable {

  String sql();

  /** What it does, as {@link io.phenixdb.planner.plan.command.StatementTag} says it. */
  String tag();

  /** Types of the parameters in order. */
  List<DataType> parameters();

  /** Columns of the result set; empty when the statement returns none. */
  List<ResultColumn> columns();

  /** The columns of an execution with some values, whose types may decide those of the result. */
  default List<ResultColumn> columns(
      List<? extends @org.jspecify.annotations.Nullable Object> parameters) {
    return columns();
  }

  /**
   * Whether execution yields a result set (a query, RETURNING, SHOW, EXPLAIN) rather than a count.
   */
  boolean returnsRows();

  /** How many values each record of a COPY TO STDOUT has, whose result is one text per record. */
  default int recordFields() {
    return 1;
  }

  /** Plans it again if the catalog has changed, so that {@link #columns} are the next result's. */
  default void refresh() {}

  /** The short way to run it, or null when the statement is no lookup by a key. */
  default @org.jspecify.annotations.Nullable PointQuery pointQuery() {
    return null;
  }

  /**
   * Runs the statement.
   *
   * @param parameters one value a parameter: null; or a Boolean, Number, BigDecimal, String,
   *     byte[], float[], double[], UUID, Object[] or java.time value (java.sql values too),
   *     converted to the parameter's type where it is assigned (22P02 or 22003 when it does not
   *     fit), else it keeps its value and its type; 42P02 when their number is wrong
   * @param maxRows most rows wanted, 0 for all
   * @param timeoutMillis longest run time, 0 for the session's statement_timeout; 57014 when it is
   *     over
   */
  Result execute(
      List<? extends @org.jspecify.annotations.Nullable Object> parameters,
      long maxRows,
      long timeoutMillis);

  /**
   * Runs the statement once for each list of parameters, all in one transaction: each is atomic by
   * itself.
   *
   * @return update counts in order
   * @throws BatchFailure when one of them fails; those before it stand (in the open transaction;
   *     with auto-commit nothing stands)
   */
  long[] executeBatch(
      List<? extends List<? extends @org.jspecify.annotations.Nullable Object>> parameterLists);

  /**
   * Runs an INSERT of one row for many lists of parameters at once, as one atomic statement.
   *
   * @return the count and the returned rows, one of each for every list and in their order; or null
   *     if nothing was inserted and the lists have to run one by one. That is so for any other
   *     statement, and if a list is at fault.
   */
  default @org.jspecify.annotations.Nullable Result insertTogether(
      List<? extends List<? extends @org.jspecify.annotations.Nullable Object>> parameterLists,
      long timeoutMillis) {
    return null;
  }

  @Override
  void close();
}
