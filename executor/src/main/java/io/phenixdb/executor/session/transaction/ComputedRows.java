package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a routine's query, as the statement of a cursor and its only result. The routine
 * closes them.
 */
record ComputedRows(List<ResultColumn> columns, BatchCursor rows)
    implements Cursor.Source, PreparedStatement, Result {
  @Override
  public PreparedStatement statement() {
    return this;
  }

  @Override
  public List<Object> values() {
    return List.of();
  }

  @Override
  public String sql() {
    return "";
  }

  @Override
  public String tag() {
    return StatementTag.SELECT;
  }

  @Override
  public List<DataType> parameters() {
    return List.of();
  }

  @Override
  public boolean returnsRows() {
    return true;
  }

  @Override
  public Result execute(
      List<? extends @Nullable Object> parameters, long maxRows, long timeoutMillis) {
    return this;
  }

  @Override
  public long[] executeBatch(List<? extends List<? extends @Nullable Object>> parameterLists) {
    throw new UnsupportedOperationException("a cursor runs no batch");
  }

  @Override
  public long updateCount() {
    return -1;
  }

  @Override
  public List<String> warnings() {
    return List.of();
  }

  @Override
  public @Nullable Batch next() {
    return rows.next();
  }

  @Override
  public void close() {}
}
