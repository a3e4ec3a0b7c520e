package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.program.Program;
import io.phenixdb.jdbc.program.RoutineCall;
import io.phenixdb.jdbc.program.Steps;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.value.BufferedRows;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.RowCursor;
import io.phenixdb.jdbc.value.ValueKind;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * The results, generated keys and warnings of a statement's last execution, and the settings of the
 * next one. The part that plain and prepared statements share. Confined to a thread.
 */
final class StatementOutcome {
  private static final ResultColumns NO_KEYS =
      ResultColumns.of(
          "",
          List.of(ResultColumns.Column.computed("generated_key", ColumnType.of(ValueKind.BIGINT))));

  private final PhenixConnection connection;
  private final ExecutingStatement statement;
  private @Nullable PhenixResultSet current;
  private @Nullable PhenixResultSet keys;
  private @Nullable SQLWarning warnings;
  private long updateCount = -1;
  private int timeoutSeconds;
  private int maxFieldBytes;
  private int fetchDirection = ResultSet.FETCH_FORWARD;

  /** The results after the current one, and those that were kept open; null if there are none. */
  private @Nullable Deque<Execution> later;

  private @Nullable List<PhenixResultSet> kept;
  private volatile @Nullable Steps steps;

  StatementOutcome(PhenixConnection connection, ExecutingStatement statement) {
    this.connection = connection;
    this.statement = statement;
  }

  /** Forgets the last execution; its result sets are closed. */
  void reset() {
    later = null;
    closeKept();
    PhenixResultSet open = current;
    PhenixResultSet openKeys = keys;
    current = null;
    keys = null;
    warnings = null;
    updateCount = -1;
    if (open != null) {
      open.release();
    }
    if (openKeys != null) {
      openKeys.release();
    }
  }

  /** Takes what an execution brought. */
  void accept(Execution execution, Meta.@Nullable Signature prepared, long maxRows)
      throws SQLException {
    execution.warnings().forEach(this::warn);
    show(execution, prepared, maxRows);
  }

  private void show(Execution execution, Meta.@Nullable Signature prepared, long maxRows)
      throws SQLException {
    Execution.Rows rows = execution.rows();
    if (rows == null) {
      updateCount =
          execution.updateCount() == Execution.NO_RESULT
              ? -1
              : Math.max(0, execution.updateCount());
      return;
    }
    Meta.Signature signature = signature(rows, prepared);
    if (execution.keys()) {
      keys = new PhenixResultSet(connection, statement, signature, rows);
      updateCount = Math.max(0, execution.updateCount());
    } else {
      rows.cursor().limit(maxRows);
      // Programs expect errors from execute, not from the first next().
      var unused = rows.cursor().hasRows();
      current = resultSet(signature, rows);
    }
  }

  /** Work that runs statements. */
  interface Work<T> {
    T run(Steps steps) throws SQLException;
  }

  /** Does work that {@link #cancel} can stop. */
  <T> T inSteps(Meta.StatementHandle handle, ExecutionOptions options, Work<T> work)
      throws SQLException {
    Steps own =
        new Steps(connection.database(), handle, options, connection.mode().compatibility());
    steps = own;
    try {
      return Failures.translating(() -> work.run(own));
    } finally {
      steps = null;
    }
  }

  /** Cancels what the statement runs; callable from any thread. */
  void cancel(Meta.StatementHandle handle) throws SQLException {
    Steps running = steps;
    if (running == null) {
      connection.database().cancelStatement(handle);
    } else {
      running.cancel();
    }
  }

  /** Runs a program, and makes its first result the current one. */
  void run(
      Program program,
      Meta.StatementHandle handle,
      Map<Integer, @Nullable Object> values,
      ExecutionOptions options)
      throws SQLException {
    Deque<Execution> results =
        new ArrayDeque<>(inSteps(handle, options, own -> program.run(own, values)));
    results.forEach(result -> result.warnings().forEach(this::warn));
    if (options.expected() == ExecutionOptions.Expected.ROWS && results.size() > 1) {
      throw SqlErrors.of("0100E", "the statements returned several results; use execute");
    }
    if (options.expected() == ExecutionOptions.Expected.COUNT
        && program instanceof RoutineCall
        && results.getFirst().updateCount() < 0) {
      updateCount = 0; // The caller does not want the value of the function.
      return;
    }
    show(results.remove(), null, 0);
    later = results;
  }

  private void closeKept() {
    List<PhenixResultSet> open = kept;
    if (open != null) {
      kept = null;
      open.forEach(PhenixResultSet::release);
    }
  }

  /** Whether {@link #moreResults} has another result. */
  boolean hasLaterResults() {
    return later != null && !later.isEmpty();
  }

  private void warn(String text) {
    SQLWarning warning = new SQLWarning(text, "01000");
    if (warnings == null) {
      warnings = warning;
    } else {
      warnings.setNextWarning(warning);
    }
  }

  private PhenixResultSet resultSet(Meta.Signature signature, Execution.Rows rows)
      throws SQLException {
    if (statement.getResultSetType() == ResultSet.TYPE_FORWARD_ONLY) {
      return new PhenixResultSet(connection, statement, signature, rows);
    }
    BufferedRows buffered = ScrollableResultSet.buffered(rows.cursor());
    Execution.Rows all = new Execution.Rows(rows.columns(), buffered);
    if (statement.getResultSetConcurrency() == ResultSet.CONCUR_UPDATABLE) {
      UpdatableTable table = UpdatableTable.of(connection, signature);
      if (table != null) {
        return new UpdatableResultSet(connection, statement, signature, all, buffered, table);
      }
      warn("the result set is read only: its rows are not those of one table with its primary key");
    }
    return new ScrollableResultSet(connection, statement, signature, all, buffered);
  }

  /** Takes the rows of a query that was run the short way. */
  void accept(Execution.Rows rows, Meta.Signature prepared) throws SQLException {
    current = resultSet(signature(rows, prepared), rows);
  }

  private static Meta.Signature signature(Execution.Rows rows, Meta.@Nullable Signature prepared) {
    return prepared != null && prepared.columns == rows.columns().metadata()
        ? prepared
        : rows.columns().signature("", List.of());
  }

  /** Takes counts and keys of a batch. */
  void acceptKeys(ResultColumns columns, RowCursor rows) {
    keys =
        new PhenixResultSet(
            connection,
            statement,
            columns.signature("", List.of()),
            new Execution.Rows(columns, rows));
  }

  @Nullable PhenixResultSet resultSet() {
    return current;
  }

  PhenixResultSet requiredResultSet() throws SQLException {
    PhenixResultSet open = current;
    if (open == null) {
      throw SqlErrors.of("02000", "the statement returned no result set; use executeUpdate");
    }
    return open;
  }

  long updateCount() {
    return updateCount;
  }

  /** The count for {@code executeUpdate}. */
  long requiredUpdateCount() throws SQLException {
    if (current != null) {
      throw SqlErrors.of("0100E", "the statement returned a result set; use executeQuery");
    }
    return updateCount;
  }

  PhenixResultSet generatedKeys() throws SQLException {
    PhenixResultSet open = keys;
    if (open == null || open.isClosed()) {
      acceptKeys(NO_KEYS, new BufferedRows(NO_KEYS.types()));
      open = java.util.Objects.requireNonNull(keys);
    }
    return open;
  }

  /** Moves to the next result; returns whether it is a result set. */
  boolean moreResults(int what) throws SQLException {
    if (what != Statement.CLOSE_CURRENT_RESULT
        && what != Statement.KEEP_CURRENT_RESULT
        && what != Statement.CLOSE_ALL_RESULTS) {
      throw SqlErrors.of("22023", what + " is no constant of getMoreResults");
    }
    PhenixResultSet open = current;
    current = null;
    updateCount = -1;
    if (open != null && what != Statement.KEEP_CURRENT_RESULT) {
      open.close();
    } else if (open != null && later != null) {
      kept = kept == null ? new ArrayList<>() : kept;
      kept.add(open);
    }
    if (what == Statement.CLOSE_ALL_RESULTS) {
      closeKept();
    }
    if (later != null && !later.isEmpty()) {
      show(later.remove(), null, 0);
    }
    return current != null;
  }

  @Nullable SQLWarning warnings() {
    return warnings;
  }

  void clearWarnings() {
    warnings = null;
  }

  int timeoutSeconds() {
    return timeoutSeconds;
  }

  void setTimeoutSeconds(int seconds) throws SQLException {
    if (seconds < 0) {
      throw SqlErrors.of("22023", "a query timeout of " + seconds + " seconds is negative");
    }
    timeoutSeconds = seconds;
  }

  /** Bytes of a text or of bytes that are read, 0 for all. */
  int maxFieldBytes() {
    return maxFieldBytes;
  }

  void setMaxFieldBytes(int bytes) throws SQLException {
    if (bytes < 0) {
      throw SqlErrors.of("22023", "a maximum field size of " + bytes + " bytes is negative");
    }
    maxFieldBytes = bytes;
  }

  int fetchDirection() {
    return fetchDirection;
  }

  /** It is a hint, and results that scroll are in memory. */
  void setFetchDirection(int direction) throws SQLException {
    if (direction != ResultSet.FETCH_FORWARD
        && direction != ResultSet.FETCH_UNKNOWN
        && (direction != ResultSet.FETCH_REVERSE
            || statement.getResultSetType() == ResultSet.TYPE_FORWARD_ONLY)) {
      throw SqlErrors.unsupported("a fetch direction other than forward");
    }
    fetchDirection = direction;
  }

  /** A fetch size that a program sets; 0 stands for the default. */
  static int checkedFetchSize(int rows) throws SQLException {
    if (rows < 0) {
      throw SqlErrors.of("22023", "a fetch size of " + rows + " rows is negative");
    }
    return rows;
  }

  ExecutionOptions options(long maxRows, int fetchSize, ExecutionOptions.Expected expected) {
    return new ExecutionOptions(
        maxRows,
        timeoutSeconds * 1000L,
        fetchSize > 0 ? fetchSize : ExecutionOptions.DEFAULT_FETCH_SIZE,
        expected);
  }
}
