package io.phenixdb.jdbc.spi;

import java.sql.SQLException;
import java.util.List;
import org.apache.calcite.avatica.ConnectionPropertiesImpl;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * The interface between connections and their database: Avatica's {@link Meta}, and what it lacks
 * for JDBC - results read without frames of objects, generated keys, timeouts, cancel, liveness.
 * Implemented by the embedded engine and by the client of a server. A connection is used by one
 * thread at a time, but for {@link #cancelStatement}, {@link #progress} and {@link #isAlive}.
 *
 * <p>Methods of {@link Meta} report errors as unchecked exceptions, most of those declared here as
 * {@code SQLException} with its SQLSTATE.
 */
public interface DatabaseMeta extends Meta {

  /** Prepares a statement. */
  Prepared prepareStatement(ConnectionHandle connection, String sql, KeyRequest keys)
      throws SQLException;

  /**
   * Prepares a statement whose types were {@link Prepared#assumed assumed}, and returns the true
   * ones.
   */
  default Prepared describe(StatementHandle statement) throws SQLException {
    throw new IllegalStateException("no description was assumed for statement " + statement.id);
  }

  /**
   * Runs a prepared statement with a value a parameter.
   *
   * @throws NotPreparedException if its assumed types do not hold
   */
  Execution executePrepared(
      StatementHandle statement, List<? extends @Nullable Object> values, ExecutionOptions options)
      throws SQLException;

  /** Prepares and runs a statement. */
  Execution executeText(
      StatementHandle statement, String sql, KeyRequest keys, ExecutionOptions options)
      throws SQLException;

  /** Passes a part to a COPY FROM STDIN; only the last part gives an update count. */
  Execution copy(StatementHandle statement, CopyPart part) throws SQLException;

  /**
   * Runs a prepared statement once a list of values.
   *
   * @throws java.sql.BatchUpdateException with the counts of those before the one that failed
   */
  long[] executePreparedBatch(
      StatementHandle statement, List<? extends List<? extends @Nullable Object>> values)
      throws SQLException;

  /**
   * Runs a prepared statement for some first lists of values at once, if it inserts one row for
   * each and returns their keys.
   *
   * @return an execution whose count is the number of those lists, or null if nothing was done
   */
  default @Nullable Execution insertTogether(
      StatementHandle statement,
      List<? extends List<? extends @Nullable Object>> values,
      ExecutionOptions options)
      throws SQLException {
    return null;
  }

  /**
   * Whether {@link #executeBatchPart} is available, which saves a request for each list of values.
   */
  default boolean runsBatchParts() {
    return false;
  }

  /**
   * Runs a prepared statement that returns rows for one or more of the first lists of values. If
   * each statement would commit by itself, they share a transaction.
   */
  default BatchPart executeBatchPart(
      StatementHandle statement,
      List<? extends List<? extends @Nullable Object>> values,
      ExecutionOptions options)
      throws SQLException {
    throw new IllegalStateException("this database runs a batch with rows one execution at a time");
  }

  /**
   * Runs statements one after the other.
   *
   * @throws java.sql.BatchUpdateException with the counts of those before the one that failed
   */
  long[] executeTextBatch(StatementHandle statement, List<String> sql) throws SQLException;

  /** Whether auto-commit is on. Errors are unchecked, as those of {@link #connectionSync}. */
  default boolean autoCommit(ConnectionHandle connection) {
    return !Boolean.FALSE.equals(
        connectionSync(connection, new ConnectionPropertiesImpl()).isAutoCommit());
  }

  /** Switches auto-commit. Errors are unchecked, as those of {@link #connectionSync}. */
  default void setAutoCommit(ConnectionHandle connection, boolean on) {
    connectionSync(connection, new ConnectionPropertiesImpl().setAutoCommit(on));
  }

  /**
   * Whether the next statement would commit by itself: auto-commit is on, and no BEGIN is in
   * effect.
   */
  boolean commitsEachStatement(ConnectionHandle connection) throws SQLException;

  /**
   * A value that stays equal for as long as the connection's queries of definitions give the same
   * rows; null if that is unknown.
   */
  default @Nullable Object catalogStamp(ConnectionHandle connection) throws SQLException {
    return null;
  }

  /** Cancels what the statement is running, if anything; callable from any thread. */
  void cancelStatement(StatementHandle statement) throws SQLException;

  /** How far the statement is that runs; callable from any thread. */
  RowProgress progress(StatementHandle statement) throws SQLException;

  /** Ends a connection at once, whatever it runs; callable from any thread. */
  void abort(ConnectionHandle connection);

  /**
   * Whether the connection was closed after an unanswered request. The outcome of that request is
   * unknown, so nothing may be committed after it.
   */
  default boolean isLost() {
    return false;
  }

  /**
   * Tells that a pool has taken the connection back or handed it out, so that its next read does
   * not continue the last one. It sends no request of its own.
   */
  void reassign(ConnectionHandle connection);

  /** What a database in this process offers through {@code Connection.unwrap}, or null. */
  default <T> @Nullable T service(ConnectionHandle handle, Class<T> wanted) {
    return null;
  }

  /** Whether the database still knows the connection; asks it, for this many seconds at most. */
  boolean isAlive(ConnectionHandle connection, int timeoutSeconds);

  /**
   * Longest wait for an answer in milliseconds, 0 for none; a database in this process ignores it.
   */
  void setNetworkTimeout(int millis);
}
