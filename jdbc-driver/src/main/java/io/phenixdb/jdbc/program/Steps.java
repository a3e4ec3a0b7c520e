package io.phenixdb.jdbc.program;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.url.Compatibility;
import io.phenixdb.jdbc.value.BufferedRows;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of one execution of a {@link Program}. They share its timeout. Only {@link
 * #cancel} is thread-safe.
 */
public final class Steps {
  private static final ExecutionOptions UNLIMITED =
      new ExecutionOptions(
          0, 0, ExecutionOptions.DEFAULT_FETCH_SIZE, ExecutionOptions.Expected.ANY);
  private final DatabaseMeta database;
  private final Meta.StatementHandle statement;
  private final ExecutionOptions options;
  private final Compatibility compatibility;

  private final long startNanos = System.nanoTime();
  private volatile Meta.StatementHandle running;
  private volatile boolean cancelled;

  /** Steps on the handle of an unprepared statement. */
  public Steps(
      DatabaseMeta database,
      Meta.StatementHandle statement,
      ExecutionOptions options,
      Compatibility compatibility) {
    this.database = database;
    this.statement = statement;
    this.running = statement;
    this.options = options;
    this.compatibility = compatibility;
  }

  /** Cancels the current statement and all later ones. */
  public void cancel() throws SQLException {
    cancelled = true;
    database.cancelStatement(running);
  }

  /**
   * The values of {@code count} parameters after the first {@code skipped}; 07001 if one is not
   * set.
   */
  static List<@Nullable Object> slice(Map<Integer, @Nullable Object> values, int skipped, int count)
      throws SQLException {
    List<@Nullable Object> slice = new ArrayList<>();
    for (int index = skipped + 1; index <= skipped + count; index++) {
      if (!values.containsKey(index)) {
        throw SqlErrors.of(
            SqlErrors.UNBOUND_PARAMETER, "parameter " + index + " has no value; set it first");
      }
      slice.add(values.get(index));
    }
    return slice;
  }

  /** Runs a statement to its end. */
  Execution run(String sql, List<@Nullable Object> values, KeyRequest keys) throws SQLException {
    long leftMillis =
        options.timeoutMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    if (cancelled || (options.timeoutMillis() > 0 && leftMillis <= 0)) {
      throw SqlErrors.of(
          "57014", cancelled ? "the statement was cancelled" : "the query timeout has passed");
    }
    ExecutionOptions own =
        new ExecutionOptions(
            options.maxRows(),
            Math.max(0, leftMillis),
            options.fetchSize(),
            ExecutionOptions.Expected.ANY);
    String text = Script.withReturning(sql, keys, compatibility);
    if (values.isEmpty()) {
      return buffered(database.executeText(statement, text, keys, own));
    }
    Meta.StatementHandle prepared = database.prepareStatement(connection(), text, keys).handle();
    running = prepared;
    try {
      return buffered(database.executePrepared(prepared, values, own));
    } finally {
      running = statement;
      database.closeStatement(prepared);
    }
  }

  private Meta.ConnectionHandle connection() {
    return new Meta.ConnectionHandle(statement.connectionId);
  }

  private static Execution buffered(Execution execution) throws SQLException {
    Execution.Rows rows = execution.rows();
    if (rows == null) {
      return execution;
    }
    BufferedRows all = new BufferedRows(rows.columns().types());
    all.addAll(rows.cursor());
    return new Execution(
        execution.updateCount(),
        new Execution.Rows(rows.columns(), all),
        execution.keys(),
        execution.warnings());
  }

  /**
   * Begins a transaction if statements would otherwise commit one by one; returns whether it did.
   */
  boolean begin() throws SQLException {
    boolean needed = database.commitsEachStatement(connection());
    if (needed) {
      control("BEGIN");
    }
    return needed;
  }

  Execution control(String sql) throws SQLException {
    return database.executeText(statement, sql, KeyRequest.NONE, UNLIMITED);
  }

  void rollBackAfter(Exception failure) {
    try {
      control("ROLLBACK");
    } catch (SQLException e) {
      failure.addSuppressed(e);
    }
  }

  /**
   * Runs a program once for each set of values, in one transaction. Returns the sums of its update
   * counts.
   */
  public long[] batch(Program program, List<List<@Nullable Object>> sets) throws SQLException {
    long[] counts = new long[sets.size()];
    boolean own = begin();
    for (int i = 0; i < counts.length; i++) {
      Map<Integer, @Nullable Object> values = new HashMap<>();
      sets.get(i).forEach(value -> values.put(values.size() + 1, value));
      try {
        counts[i] =
            program.run(this, values).stream()
                .mapToLong(result -> Math.max(0, result.updateCount()))
                .sum();
      } catch (SQLException e) {
        if (own) {
          rollBackAfter(e);
        }
        throw new BatchUpdateException(
            e.getMessage(), e.getSQLState(), e.getErrorCode(), Arrays.copyOf(counts, i), e);
      }
    }
    if (own) {
      control("COMMIT");
    }
    return counts;
  }
}
