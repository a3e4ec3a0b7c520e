package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.connection.DeferredStatement;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.SingleRowQuery;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A statement of a connection: prepared once, or given its text with each execution; at most one of
 * its results is open.
 */
final class MetaStatement {
  /** Its text and which keys it gives back. */
  record Text(String sql, KeyRequest keys) {}

  /**
   * An execution whose result, if it has rows, is open.
   *
   * @param open null when the statement returned a count
   * @param columns of the rows
   */
  record Outcome(
      long updateCount,
      @Nullable OpenResult open,
      ResultColumns columns,
      boolean keys,
      List<String> warnings) {}

  /** The result of a lookup by key: one batch of one row, or none. */
  record Lookup(ResultColumns columns, List<Batch> rows) {}

  private final MetaConnection connection;
  private final int id;
  private final @Nullable PreparedStatement prepared;
  private final boolean keysWanted;
  private final @Nullable TypedParameters typed;
  private final List<ColumnType> parameters;
  private final ResultColumns preparedColumns;
  private List<ResultColumn> knownColumns = List.of();
  private @Nullable ZoneId knownZone;
  private ResultColumns known = ResultColumns.NONE;
  private volatile @Nullable OpenResult open;
  private final @Nullable PointQuery query;
  private final @Nullable PointBatch point;
  private final RoutingKeys routingKeys = new RoutingKeys();

  /** Prepares the statement when it has a text; the caller holds the connection's lock. */
  MetaStatement(MetaConnection connection, int id, @Nullable Text text) {
    this.connection = connection;
    this.id = id;
    if (text == null) {
      prepared = null;
      typed = null;
      keysWanted = false;
      parameters = List.of();
      preparedColumns = ResultColumns.NONE;
    } else {

      PreparedStatement statement = prepare(text.sql(), text.keys(), 0);
      prepared = statement;
      keysWanted = text.keys().wanted();
      parameters = statement.parameters().stream().map(connection.types()::parameter).toList();
      typed = new TypedParameters(connection.session(), statement, preparation(text.keys(), 0));
      preparedColumns = statement.returnsRows() ? columns(statement.columns()) : ResultColumns.NONE;
    }
    query = prepared == null || keysWanted ? null : prepared.pointQuery();
    point = query == null ? null : new PointBatch(query, connection);
  }

  private PreparedStatement prepare(String sql, KeyRequest keys, long timeoutMillis) {
    return withLargeObjects(
        sql,
        () ->
            DeferredStatement.prepare(connection.session(), sql, preparation(keys, timeoutMillis)));
  }

  private PreparedStatement withLargeObjects(String sql, Supplier<PreparedStatement> prepare) {
    return connection.isAborted()
        ? prepare.get()
        : LargeObjectSchema.prepare(connection.session(), sql, prepare);
  }

  private Preparation preparation(KeyRequest keys, long timeoutMillis) {
    GeneratedKeys generated =
        keys.wanted() ? new GeneratedKeys(true, keys.columns()) : GeneratedKeys.NONE;
    return Preparation.repeated(generated, timeoutMillis(timeoutMillis));
  }

  int id() {
    return id;
  }

  /** Whether the text comes with each execution. */
  boolean isText() {
    return prepared == null;
  }

  MetaConnection connection() {
    return connection;
  }

  List<ColumnType> parameters() {
    return parameters;
  }

  /** The short way to run it, or null when it is no lookup by a key. */
  @Nullable SingleRowQuery singleRow() {
    return query == null ? null : new PointRows(query, this::columns, connection);
  }

  /** Its distribution key, or null. The caller holds the connection's lock. */
  @Nullable RoutingKey routingKey() {
    return prepared == null ? null : routingKeys.of(prepared);
  }

  /** Plans it again if the catalog or the session has changed. */
  void refresh() {
    if (prepared != null) {
      prepared.refresh();
    }
  }

  /** Runs a lookup by key the short way; null when nothing was done and it must be executed. */
  @Nullable Lookup lookUp(List<? extends @Nullable Object> values, ExecutionOptions options) {
    if (point == null
        || options.expected() == ExecutionOptions.Expected.COUNT
        || values.size() != parameters.size()
        || connection.isAborted()
        || TypedParameters.anyIn(values)) {
      return null;
    }
    connection.lock(id);
    try {
      closeOpen();
      List<Batch> rows = point.run(values.toArray());
      return rows == null ? null : new Lookup(columns(point.columns()), rows);
    } finally {
      connection.unlock();
    }
  }

  /** Columns of the result set when the statement was prepared; none when it returns a count. */
  ResultColumns preparedColumns() {
    return preparedColumns;
  }

  /** The result that is open, or null. */
  @Nullable OpenResult open() {
    return open;
  }

  private ResultColumns columns(List<ResultColumn> columns) {
    ZoneId zone = connection.zone();
    if (!zone.equals(knownZone) || (columns != knownColumns && !columns.equals(knownColumns))) {
      known = connection.described().of(columns, zone);
      knownZone = zone;
    }
    knownColumns = columns;
    return known;
  }

  /** Runs the prepared statement. */
  Outcome execute(List<? extends @Nullable Object> values, ExecutionOptions options)
      throws SQLException {
    connection.lock(id);
    try {
      closeOpen();
      if (typed != null && TypedParameters.anyIn(values)) {
        return run(
            typed.statementFor(List.of(values)),
            TypedParameters.plain(values),
            options,
            keysWanted,
            null);
      }
      return run(required(), values, options, keysWanted, null);
    } catch (RuntimeException e) {
      throw connection.failure(e);
    } finally {
      connection.unlock();
    }
  }

  /**
   * Runs the prepared statement for some first lists of values at once, if it inserts one row for
   * each and returns their keys.
   *
   * @return an outcome whose count is the number of those lists, or null if nothing was done
   */
  @Nullable Outcome insertTogether(
      List<? extends List<? extends @Nullable Object>> lists, ExecutionOptions options)
      throws SQLException {
    var first = lists.subList(0, Math.min(lists.size(), Batch.TARGET_ROWS));
    if (!keysWanted || connection.isAborted() || first.stream().anyMatch(TypedParameters::anyIn)) {
      return null;
    }
    connection.lock(id);
    try {
      closeOpen();
      Result result = required().insertTogether(first, timeoutMillis(options.timeoutMillis()));
      return result == null ? null : outcome(required(), result, true, null);
    } catch (RuntimeException e) {
      throw connection.failure(e);
    } finally {
      connection.unlock();
    }
  }

  /** Prepares and runs a text. */
  Outcome execute(String sql, KeyRequest keys, ExecutionOptions options) throws SQLException {
    connection.lock(id);
    try {
      closeOpen();
      PreparedStatement statement =
          keys.wanted()
              ? prepare(sql, keys, options.timeoutMillis())
              : withLargeObjects(
                  sql,
                  () ->
                      connection
                          .session()
                          .prepare(sql, Preparation.once(timeoutMillis(options.timeoutMillis()))));
      try {
        Outcome outcome = run(statement, List.of(), options, keys.wanted(), statement);
        if (outcome.open() == null) {
          statement.close();
        }
        return outcome;
      } catch (SQLException | RuntimeException e) {
        statement.close();
        throw e;
      }
    } catch (RuntimeException e) {
      throw connection.failure(e);
    } finally {
      connection.unlock();
    }
  }

  /** Passes a part to a COPY FROM STDIN, which the first part starts. */
  Outcome copy(CopyPart part) throws SQLException {
    if (part.sql() instanceof String sql) {
      connection.beginUpload(new CopyUpload(id, source -> copy(sql, source)));
    }
    CopyUpload upload = connection.upload(id);
    upload.send(part.rows());
    return part.last()
        ? upload.finish()
        : new Outcome(-1, null, ResultColumns.NONE, false, List.of());
  }

  private Outcome copy(String sql, CopySource source) throws SQLException {
    connection.lock(id);
    try {
      connection.session().setCopySource(source);
      return execute(sql, KeyRequest.NONE, ExecutionOptions.COUNT);
    } finally {
      connection.session().setCopySource(null);
      connection.unlock();
    }
  }

  private Outcome run(
      PreparedStatement statement,
      List<? extends @Nullable Object> values,
      ExecutionOptions options,
      boolean keys,
      @Nullable PreparedStatement owned)
      throws SQLException {
    checkExpected(
        statement instanceof DeferredStatement deferred ? deferred.typedFor(values) : statement,
        options.expected(),
        keys);
    if (connection.abortRule() instanceof AbortRule rule && !rule.admit(statement)) {
      return new Outcome(0, null, ResultColumns.NONE, false, List.of());
    }
    Result result =
        statement.execute(values, options.maxRows(), timeoutMillis(options.timeoutMillis()));
    return outcome(statement, result, keys, owned);
  }

  private Outcome outcome(
      PreparedStatement statement, Result result, boolean keys, @Nullable PreparedStatement owned) {
    List<String> warnings = result.warnings();
    long updateCount = result.updateCount();
    if (result.columns().isEmpty() && (updateCount >= 0 || !statement.returnsRows())) {
      result.close();
      connection.initialSettings().follow(statement);
      return new Outcome(updateCount, null, ResultColumns.NONE, false, warnings);
    }
    OpenResult opened = new OpenResult(connection, id, result, owned);
    open = opened;
    boolean rowsAreKeys = keys && updateCount >= 0;
    return new Outcome(updateCount, opened, columns(result.columns()), rowsAreKeys, warnings);
  }

  /** What a client wants, or the limit of the connection where that is shorter. */
  private long timeoutMillis(long wanted) {
    long limit = connection.limits().statementMillis();
    return limit == 0 || (wanted != 0 && wanted < limit) ? wanted : limit;
  }

  private static void checkExpected(
      PreparedStatement statement, ExecutionOptions.Expected expected, boolean keys)
      throws SQLException {
    if (expected == ExecutionOptions.Expected.ROWS && !statement.returnsRows()) {
      throw SqlErrors.of("02000", "the statement returns no result set; use executeUpdate");
    }
    if (expected == ExecutionOptions.Expected.COUNT && statement.returnsRows() && !keys) {
      throw SqlErrors.of("0100E", "the statement returns a result set; use executeQuery");
    }
  }

  /** Runs the prepared statement once a list. */
  long[] executeBatch(List<? extends List<? extends @Nullable Object>> values) throws SQLException {
    connection.lock(id);
    try {
      closeOpen();
      if (typed != null && values.stream().anyMatch(TypedParameters::anyIn)) {
        return typed
            .statementFor(values)
            .executeBatch(values.stream().map(TypedParameters::plain).toList());
      }
      return required().executeBatch(values);
    } catch (RuntimeException e) {
      throw connection.failure(e);
    } finally {
      connection.unlock();
    }
  }

  private PreparedStatement required() throws SQLException {
    PreparedStatement statement = prepared;
    if (statement == null) {
      throw SqlErrors.of("26000", "statement " + id + " is not prepared");
    }
    return statement;
  }

  void cancelOpenResult() {
    OpenResult opened = open;
    if (opened != null) {
      opened.cancel();
    }
  }

  private void closeOpen() {
    OpenResult opened = open;
    open = null;
    if (opened != null) {
      opened.close();
    }
  }

  void close() {
    connection.lock(id);
    try {
      closeOpen();
      if (prepared != null) {
        prepared.close();
      }
      if (typed != null) {
        typed.close();
      }
    } finally {
      connection.unlock();
    }
  }
}
