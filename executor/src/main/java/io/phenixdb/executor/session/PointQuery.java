package io.phenixdb.executor.session;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of a prepared query for one row by key. Confined to its session's thread.
 *
 * <p>It gives the same row and counts as {@link PreparedStatement#execute}. It falls back to that
 * method if the query begins a transaction, must see its own writes, needs a new plan, has values
 * that do not fit, or needs rows that are not in memory.
 */
public interface PointQuery {
  /** No row has the key. */
  int ABSENT = -1;

  /** Nothing was done: {@link PreparedStatement#execute} it. */
  int UNDECIDED = -2;

  /** Columns of the row as of the last run. */
  List<ResultColumn> columns();

  /**
   * Runs the query.
   *
   * @param values as {@link PreparedStatement#execute} takes them; neither kept nor changed
   * @param columns receives a column a result column; they are not to be changed
   * @return position of the row in the columns, {@link #ABSENT} or {@link #UNDECIDED}
   */
  int run(@Nullable Object[] values, @Nullable ColumnVector[] columns);
}
