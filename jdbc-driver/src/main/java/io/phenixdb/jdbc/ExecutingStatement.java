package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.RowProgress;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import org.apache.calcite.avatica.AvaticaStatement;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * The state that plain and prepared statements share: their options, and the results of the last
 * execution. Confined to one thread at a time, except for {@link #cancel}.
 */
abstract class ExecutingStatement extends AvaticaStatement implements WatchedStatement {
  final PhenixConnection owner;
  final StatementOutcome outcome;
  final StatementCall call = new StatementCall();
  private boolean poolable = this instanceof PreparedStatement;

  ExecutingStatement(
      PhenixConnection connection,
      Meta.@Nullable StatementHandle handle,
      int type,
      int concurrency,
      int holdability)
      throws SQLException {
    super(connection, handle, type, concurrency, holdability);
    this.owner = connection;
    this.outcome = new StatementOutcome(connection, this);
    connection.statements().add(this);
  }

  static int saturated(long count) {
    return (int) Math.min(Integer.MAX_VALUE, count);
  }

  @Override
  protected void checkOpen() throws SQLException {
    if (closed) {
      throw SqlErrors.of("55000", "the statement is closed");
    }
  }

  /** Forgets the last execution. Closing its result set here does not close the statement. */
  final void begin() throws SQLException {
    checkOpen();
    boolean completing = closeOnCompletion;
    closeOnCompletion = false;
    try {
      outcome.reset();
    } catch (RuntimeException e) {
      throw Failures.translate(e);
    } finally {
      closeOnCompletion = completing;
    }
  }

  /** Called when its result set has been closed. */
  void resultClosed() {
    if (closeOnCompletion && !outcome.hasLaterResults()) {
      close_();
    }
  }

  @Override
  protected void close_() {
    if (!closed) {
      owner.statements().remove(this);
      outcome.reset();
      super.close_();
    }
  }

  @Override
  public synchronized void close() throws SQLException {
    try {
      close_();
    } catch (RuntimeException e) {
      throw Failures.translate(e);
    }
  }

  @Override
  public void cancel() throws SQLException {
    checkOpen();
    call.cancel(() -> outcome.cancel(handle));
  }

  @Override
  public RowProgress progress() throws SQLException {
    return owner.database().progress(handle);
  }

  @Override
  public @Nullable ResultSet getResultSet() throws SQLException {
    checkOpen();
    return outcome.resultSet();
  }

  @Override
  public int getUpdateCount() throws SQLException {
    return saturated(getLargeUpdateCount());
  }

  @Override
  public long getLargeUpdateCount() throws SQLException {
    checkOpen();
    return outcome.updateCount();
  }

  @Override
  public boolean getMoreResults(int what) throws SQLException {
    checkOpen();
    return outcome.moreResults(what);
  }

  @Override
  public ResultSet getGeneratedKeys() throws SQLException {
    checkOpen();
    return outcome.generatedKeys();
  }

  @Override
  public @Nullable SQLWarning getWarnings() throws SQLException {
    checkOpen();
    return outcome.warnings();
  }

  @Override
  public void clearWarnings() throws SQLException {
    checkOpen();
    outcome.clearWarnings();
  }

  @Override
  public int getQueryTimeout() throws SQLException {
    checkOpen();
    return outcome.timeoutSeconds();
  }

  @Override
  public void setQueryTimeout(int seconds) throws SQLException {
    checkOpen();
    outcome.setTimeoutSeconds(seconds);
  }

  @Override
  public void setFetchSize(int rows) throws SQLException {
    super.setFetchSize(StatementOutcome.checkedFetchSize(rows));
  }

  @Override
  public void setLargeMaxRows(long rows) throws SQLException {
    checkOpen();
    if (rows < 0) {
      throw SqlErrors.of("22023", "a maximum of " + rows + " rows is negative");
    }
    maxRowCount = rows;
  }

  @Override
  public void setMaxFieldSize(int bytes) throws SQLException {
    checkOpen();
    outcome.setMaxFieldBytes(bytes);
  }

  @Override
  public int getMaxFieldSize() throws SQLException {
    checkOpen();
    return outcome.maxFieldBytes();
  }

  /** The most bytes of a text or binary value that are read; 0 for all. */
  int maxFieldBytes() {
    return outcome.maxFieldBytes();
  }

  @Override
  public void setFetchDirection(int direction) throws SQLException {
    checkOpen();
    outcome.setFetchDirection(direction);
  }

  @Override
  public int getFetchDirection() throws SQLException {
    checkOpen();
    return outcome.fetchDirection();
  }

  /** Escapes are always processed: {@code enable} makes no difference. */
  @Override
  public void setEscapeProcessing(boolean enable) throws SQLException {
    checkOpen();
  }

  /** Cursors have no names: there are no positioned updates. */
  @Override
  public void setCursorName(String name) throws SQLException {
    checkOpen();
  }

  @Override
  public void setPoolable(boolean poolable) throws SQLException {
    checkOpen();
    this.poolable = poolable;
  }

  @Override
  public boolean isPoolable() throws SQLException {
    checkOpen();
    return poolable;
  }

  @Override
  public <T> T unwrap(Class<T> wanted) throws SQLException {
    return Wrapping.unwrap(this, wanted);
  }
}
