package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import java.util.List;
import org.apache.calcite.avatica.Meta;
import org.apache.calcite.avatica.MetaImpl;
import org.apache.calcite.avatica.QueryState;
import org.apache.calcite.avatica.remote.TypedValue;

/** A remote database whose statements use frames, and none of Avatica's own calls. */
abstract class FrameMeta extends MetaImpl implements DatabaseMeta {
  FrameMeta() {
    super(null);
  }

  private static RuntimeException notUsed() {
    return new IllegalStateException(SqlErrors.unsupported("this path; statements use frames"));
  }

  @Override
  public StatementHandle prepare(ConnectionHandle connection, String sql, long maxRowCount) {
    throw notUsed();
  }

  @Override
  @Deprecated
  public ExecuteResult prepareAndExecute(
      StatementHandle statement, String sql, long maxRowCount, PrepareCallback callback) {
    throw notUsed();
  }

  @Override
  public ExecuteResult prepareAndExecute(
      StatementHandle statement,
      String sql,
      long maxRowCount,
      int firstFrameRows,
      PrepareCallback callback) {
    throw notUsed();
  }

  @Override
  public ExecuteBatchResult prepareAndExecuteBatch(StatementHandle statement, List<String> sql) {
    throw notUsed();
  }

  @Override
  public ExecuteBatchResult executeBatch(StatementHandle statement, List<List<TypedValue>> values) {
    throw notUsed();
  }

  @Override
  public Meta.Frame fetch(StatementHandle statement, long offset, int rows) {
    throw notUsed();
  }

  @Override
  @Deprecated
  public ExecuteResult execute(
      StatementHandle statement, List<TypedValue> values, long maxRowCount) {
    throw notUsed();
  }

  @Override
  public ExecuteResult execute(
      StatementHandle statement, List<TypedValue> values, int firstFrameRows) {
    throw notUsed();
  }

  @Override
  public boolean syncResults(StatementHandle statement, QueryState state, long offset) {
    throw notUsed();
  }
}
