package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.program.Program;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.ExecutionOptions.Expected;
import io.phenixdb.jdbc.spi.NotPreparedException;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.jdbc.spi.SingleRowQuery;
import java.sql.BatchUpdateException;
import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A prepared statement. Confined to one thread at a time, except for {@link #cancel}.
 *
 * <p>Its execution does not go through Avatica's frames of objects: values reach the engine as they
 * were bound, and the result set reads the engine's columns.
 */
final class PhenixPreparedStatement extends BindingStatement {
  private Meta.Signature prepared;

  /** Whether it has run. A statement with assumed types is prepared before it runs again. */
  private boolean executed;

  private final boolean keysWanted;
  private final List<List<@Nullable Object>> batch = new ArrayList<>();
  private @Nullable SingleRowQuery singleRow;
  private @Nullable Program program;

  PhenixPreparedStatement(
      PhenixConnection connection,
      Prepared prepared,
      Meta.Signature signature,
      boolean keysWanted,
      int type,
      int concurrency,
      int holdability)
      throws SQLException {
    super(connection, prepared, type, concurrency, holdability);
    this.prepared = signature;
    this.keysWanted = keysWanted;
    this.singleRow = prepared.singleRow();
  }

  /**
   * Makes it run a program, if one is given, instead of a statement that the database has prepared.
   */
  PhenixPreparedStatement running(@Nullable Program given) {
    program = given;
    return this;
  }

  private void run(Expected expected) throws SQLException {
    begin();
    SingleRowQuery query = singleRow;
    if (query != null) {
      Execution.Rows rows = query.run(values.bound());
      if (rows != null) {
        outcome.accept(rows, prepared);
        return;
      }
    }
    call.begin();
    try {
      if (program != null) {
        outcome.run(
            program,
            handle,
            values.byIndex(),
            outcome.options(maxRowCount, getFetchSize(), expected));
        return;
      }
      Execution execution = execute(outcome.options(maxRowCount, getFetchSize(), expected));
      outcome.accept(execution, prepared, maxRowCount);
    } finally {
      call.end();
    }
  }

  private Execution execute(ExecutionOptions options) throws SQLException {
    if (executed) {
      requireTypes();
    }
    executed = true;
    try {
      return owner.database().executePrepared(handle, values.snapshot(), options);
    } catch (NotPreparedException e) {
      requireTypes();
      return owner.database().executePrepared(handle, values.snapshot(), options);
    }
  }

  @Override
  void requireTypes() throws SQLException {
    if (values.hasAssumedTypes()) {
      Prepared described = owner.statements().withRoom(() -> owner.database().describe(handle));
      prepared = described.signature(prepared.sql);
      values.setTypes(described.parameters());
    }
  }

  @Override
  public ResultSet executeQuery() throws SQLException {
    run(Expected.ROWS);
    return outcome.requiredResultSet();
  }

  @Override
  public int executeUpdate() throws SQLException {
    return saturated(executeLargeUpdate());
  }

  @Override
  public long executeLargeUpdate() throws SQLException {
    singleRow = null;
    run(Expected.COUNT);
    return outcome.requiredUpdateCount();
  }

  @Override
  public boolean execute() throws SQLException {
    run(Expected.ANY);
    return outcome.resultSet() != null;
  }

  @Override
  public void addBatch() throws SQLException {
    checkOpen();
    requireTypes();
    batch.add(values.snapshot());
  }

  @Override
  public void clearBatch() throws SQLException {
    checkOpen();
    batch.clear();
  }

  @Override
  public long[] executeLargeBatch() throws SQLException {
    begin();
    List<List<@Nullable Object>> lists = List.copyOf(batch);
    batch.clear();
    if (lists.isEmpty()) {
      return new long[0];
    }
    call.begin();
    try {
      if (program != null) {
        return batchOf(program, lists);
      }
      return keysWanted || !prepared.columns.isEmpty()
          ? batchWithRows(lists)
          : owner.database().executePreparedBatch(handle, lists);
    } catch (BatchUpdateException e) {
      throw owner.mode().batchFailure(e, lists.size());
    } finally {
      call.end();
    }
  }

  private long[] batchOf(Program each, List<List<@Nullable Object>> lists) throws SQLException {
    if (keysWanted) {
      throw SqlErrors.unsupported("a batch of several statements with generated keys");
    }
    return outcome.inSteps(
        handle,
        outcome.options(0, getFetchSize(), Expected.ANY),
        steps -> steps.batch(each, lists));
  }

  /** The rows of the executions become the generated keys if those are wanted. */
  private long[] batchWithRows(List<List<@Nullable Object>> lists) throws SQLException {
    ExecutionOptions options =
        outcome.options(0, getFetchSize(), keysWanted ? Expected.COUNT : Expected.ANY);
    BatchWithRows run = new BatchWithRows(owner, handle, lists, options);
    long[] counts = run.run();
    if (keysWanted) {
      run.offerKeys(outcome);
    }
    return counts;
  }

  @Override
  public @Nullable ResultSetMetaData getMetaData() throws SQLException {
    checkOpen();
    requireTypes();
    return prepared.columns.isEmpty()
        ? null
        : new PhenixResultSetMetaData(this, prepared, owner.reportedTypes());
  }

  @Override
  public ParameterMetaData getParameterMetaData() throws SQLException {
    checkOpen();
    requireTypes();
    return new PhenixParameterMetaData(prepared.parameters);
  }

  private static SQLException textNotAllowed() {
    return SqlErrors.of("42601", "a prepared statement has its text; call the method without one");
  }

  @Override
  public ResultSet executeQuery(String sql) throws SQLException {
    throw textNotAllowed();
  }

  @Override
  public boolean execute(String sql) throws SQLException {
    throw textNotAllowed();
  }

  @Override
  public long executeLargeUpdate(String sql) throws SQLException {
    throw textNotAllowed();
  }

  @Override
  public void addBatch(String sql) throws SQLException {
    throw textNotAllowed();
  }

  @Override
  public boolean getMoreResults(int what) throws SQLException {
    if (what == KEEP_CURRENT_RESULT) {
      // The results of a single-row query share one cursor, which the kept result set now needs.
      singleRow = null;
    }
    return super.getMoreResults(what);
  }

  @Override
  public void setMaxFieldSize(int bytes) throws SQLException {
    super.setMaxFieldSize(bytes);
    if (bytes > 0) {
      // The results of a single-row query share one cursor, which does not shorten values.
      singleRow = null;
    }
  }
}
