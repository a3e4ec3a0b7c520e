package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.storage.error.DatabaseException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A database as Avatica's {@code Meta}: connections are sessions. Thread-safe; a connection's
 * statements run one at a time.
 *
 * <p>The inherited part answers stock Avatica clients; {@link DatabaseMeta}'s methods serve the
 * driver in this process, and {@link FrameService} the driver elsewhere. Connections of inactive
 * clients expire ({@link #expireIdle}), which bounds the open resources.
 */
public final class PhenixMeta extends StandardMeta implements DatabaseMeta {
  private final Database database;

  private final Runnable onConnectionClosed;
  private final LongSupplier nanoClock;
  private final Login login;
  private final Supplier<ConnectionLimits> limits;
  private final Map<String, MetaConnection> connections = new ConcurrentHashMap<>();

  /** The {@code Meta} of a server. */
  public PhenixMeta(Database database, LoginRule rule, ConnectionLimits limits) {
    this(database, rule, () -> limits);
  }

  /** The {@code Meta} of a server whose limits may change; it asks for them each time. */
  public PhenixMeta(Database database, LoginRule rule, Supplier<ConnectionLimits> limits) {
    this(database, rule, limits, () -> {}, System::nanoTime);
  }

  /**
   * The {@code Meta} of a database that the caller owns.
   *
   * @param rule whose connections need a login
   * @param limits what connections may take
   * @param onConnectionClosed called once a connection that was open is closed
   * @param nanoClock a clock like {@code System.nanoTime}
   */
  public PhenixMeta(
      Database database,
      LoginRule rule,
      Supplier<ConnectionLimits> limits,
      Runnable onConnectionClosed,
      LongSupplier nanoClock) {
    super(database.values());
    this.database = database;

    this.limits = limits;
    this.onConnectionClosed = onConnectionClosed;
    this.nanoClock = nanoClock;
    this.login = new Login(database, rule);
  }

  @Override
  public <T> @Nullable T service(ConnectionHandle handle, Class<T> wanted) {
    return wanted == FunctionRegistry.class
            && connections.get(handle.id) instanceof MetaConnection connection
        ? wanted.cast(database.sibling(connection.catalog()).functions())
        : null;
  }

  /** Connections that are open. */
  public int connectionCount() {
    return connections.size();
  }

  /**
   * Closes connections that have been idle for longer than a limit.
   *
   * @param kept selects those that stay open, by their id and their session
   */
  public void expireIdle(Duration longest, BiPredicate<String, Session> kept) {
    for (Map.Entry<String, MetaConnection> entry : connections.entrySet()) {
      if (entry.getValue().idleNanos() > longest.toNanos()
          && !kept.test(entry.getKey(), entry.getValue().session())) {
        closeConnection(new ConnectionHandle(entry.getKey()));
      }
    }
  }

  /** Cancels what a connection runs and closes it; one that is not open is no error. */
  @Override
  public void abort(ConnectionHandle handle) {
    MetaConnection connection = connections.get(handle.id);
    if (connection != null) {
      connection.cancel();
      closeConnection(handle);
    }
  }

  /** Cancels what runs and closes all connections. */
  public void closeAll() {
    for (MetaConnection connection : connections.values()) {
      connection.cancel();
    }
    for (String id : List.copyOf(connections.keySet())) {
      closeConnection(new ConnectionHandle(id));
    }
  }

  @Override
  MetaConnection requireConnection(String id) throws SQLException {
    MetaConnection connection = connections.get(id);
    if (connection == null) {
      throw SqlErrors.of(
          "08003", "the connection is not open: it was closed, or it expired; open another");
    }
    connection.touch();
    return connection;
  }

  @Override
  MetaStatement requireStatement(StatementHandle handle) throws SQLException {
    MetaStatement statement = requireConnection(handle.connectionId).statement(handle.id);
    if (statement == null) {
      throw SqlErrors.of("26000", "there is no open statement " + handle.id);
    }
    return statement;
  }

  /** A statement whose text comes with each execution, made on its first use. */
  @Override
  MetaStatement textStatement(StatementHandle handle) throws SQLException {
    MetaConnection connection = requireConnection(handle.connectionId);
    MetaStatement statement = connection.statement(handle.id);
    return statement == null ? connection.addStatement(handle.id, null) : statement;
  }

  @Override
  MetaStatement prepareOn(ConnectionHandle handle, String sql, KeyRequest keys)
      throws SQLException {
    MetaConnection connection = requireConnection(handle.id);
    return prepareAs(connection, connection.nextStatementId(), new MetaStatement.Text(sql, keys));
  }

  /** Prepares a statement under an id that is not in use. */
  MetaStatement prepareAs(MetaConnection connection, int id, MetaStatement.Text text)
      throws SQLException {
    connection.lock(id);
    try {
      return connection.addStatement(id, text);
    } catch (RuntimeException e) {
      throw connection.failure(e);
    } finally {
      connection.unlock();
    }
  }

  /** What connections may take now. */
  public ConnectionLimits limits() {
    return limits.get();
  }

  /** The authentication of new connections. */
  public Login login() {
    return login;
  }

  @Override
  public void openConnection(ConnectionHandle handle, @Nullable Map<String, String> info) {
    openConnection(handle, info == null ? Map.of() : info, true);
  }

  /** Opens a connection; {@code current} is false for a driver of release 0.5.0. */
  void openConnection(ConnectionHandle handle, Map<String, String> info, boolean current) {
    try {
      requirePlace();
      open(handle, admit(info, DriverLogin.of(info, current)));
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    } catch (RuntimeException e) {
      throw SqlFailures.avatica(e);
    }
  }

  /**
   * Opens a connection for a user whom the caller has let in by {@link #login}.
   *
   * @param chosen this database or one of its siblings
   * @return its session, which only {@link #withSession} may use for statements
   * @throws SQLException 53300 when there are as many connections as there may be
   */
  public Session openChecked(ConnectionHandle handle, Identity identity, Database chosen)
      throws SQLException {
    try {
      requirePlace();
      Session session = chosen.connect(identity);
      open(handle, new MetaConnection(session, chosen, DriverLogin.DEFAULT, limits, nanoClock));
      return session;
    } catch (RuntimeException e) {
      throw SqlFailures.sql(e);
    }
  }

  /**
   * Gives a caller the session of a connection for one request, which {@link #cancelStatement} and
   * {@link #progress} know by its handle.
   */
  public <T> T withSession(StatementHandle handle, Supplier<T> request) throws SQLException {
    MetaConnection connection = requireConnection(handle.connectionId);
    connection.lock(handle.id);
    try {
      return request.get();
    } catch (RuntimeException e) {
      throw connection.failure(e);
    } finally {
      connection.touch();
      connection.unlock();
    }
  }

  private void requirePlace() throws SQLException {
    int most = limits.get().connections();
    if (connections.size() >= most) {
      onConnectionClosed.run();
      throw SqlErrors.of(
          "53300",
          "the server has " + most + " connections open, as many as it may; try again later");
    }
  }

  private void open(ConnectionHandle handle, MetaConnection connection) throws SQLException {
    if (connections.putIfAbsent(handle.id, connection) != null) {
      connection.close();
      throw SqlErrors.of("08002", "connection '" + handle.id + "' is open already");
    }
  }

  /** Logs a client in to the database that it names. */
  private MetaConnection admit(Map<String, String> info, DriverLogin wanted) {
    try {
      String name = info.getOrDefault("database", "");
      Identity identity =
          login.authenticate(
              info.getOrDefault("user", ""), info.getOrDefault("password", ""), name);
      Database chosen = database.sibling(name);
      return new MetaConnection(chosen.connect(identity), chosen, wanted, limits, nanoClock);
    } catch (DatabaseException refused) {
      onConnectionClosed.run();
      throw refused;
    }
  }

  /** Closes a connection; one that is not open is no error. */
  @Override
  public void closeConnection(ConnectionHandle handle) {
    MetaConnection connection = connections.remove(handle.id);
    if (connection == null) {
      return;
    }
    try {
      connection.close();
    } catch (RuntimeException e) {
      throw SqlFailures.avatica(e);
    } finally {
      onConnectionClosed.run();
    }
  }

  @Override
  public ConnectionProperties connectionSync(ConnectionHandle handle, ConnectionProperties change) {
    return inSession(handle, connection -> SessionProperties.sync(connection, change));
  }

  @Override
  public boolean commitsEachStatement(ConnectionHandle handle) throws SQLException {
    Session session = requireConnection(handle.id).session();
    return session.autoCommit() && !session.inTransaction();
  }

  @Override
  public @Nullable Object catalogStamp(ConnectionHandle handle) throws SQLException {
    try {
      return requireConnection(handle.id).session().catalogStamp();
    } catch (DatabaseException ended) {
      return null; // The query that the driver runs instead reports it.
    }
  }

  @Override
  public void commit(ConnectionHandle handle) {
    runInSession(handle, MetaConnection::commit);
  }

  @Override
  public void rollback(ConnectionHandle handle) {
    runInSession(handle, connection -> connection.session().rollback());
  }

  private void runInSession(ConnectionHandle handle, Consumer<MetaConnection> action) {
    var _ =
        inSession(
            handle,
            connection -> {
              action.accept(connection);
              return true;
            });
  }

  private <T> T inSession(ConnectionHandle handle, Function<MetaConnection, T> action) {
    try {
      MetaConnection connection = requireConnection(handle.id);
      connection.lock(0);
      try {
        return action.apply(connection);
      } catch (DatabaseException e) {
        throw connection.presented(e);
      } finally {
        connection.unlock();
      }
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    } catch (RuntimeException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  public StatementHandle createStatement(ConnectionHandle handle) {
    try {
      MetaConnection connection = requireConnection(handle.id);
      int id = connection.nextStatementId();
      connection.addStatement(id, null);
      return new StatementHandle(handle.id, id, null);
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  public void closeStatement(StatementHandle handle) {
    MetaConnection connection = connections.get(handle.connectionId);
    if (connection != null) {
      connection.touch();
      try {
        connection.closeStatement(handle.id);
      } catch (RuntimeException e) {
        throw SqlFailures.avatica(e);
      }
    }
  }

  @Override
  public Prepared prepareStatement(ConnectionHandle handle, String sql, KeyRequest keys)
      throws SQLException {
    MetaStatement statement = prepareOn(handle, sql, keys);
    return new Prepared(
        new StatementHandle(handle.id, statement.id(), null),
        statement.parameters(),
        statement.preparedColumns(),
        statement.singleRow());
  }

  @Override
  public Execution executePrepared(
      StatementHandle handle, List<? extends @Nullable Object> values, ExecutionOptions options)
      throws SQLException {
    return execution(requireStatement(handle).execute(values, options));
  }

  @Override
  public @Nullable Execution insertTogether(
      StatementHandle handle,
      List<? extends List<? extends @Nullable Object>> values,
      ExecutionOptions options)
      throws SQLException {
    MetaStatement.Outcome outcome = requireStatement(handle).insertTogether(values, options);
    return outcome == null ? null : execution(outcome);
  }

  @Override
  public Execution executeText(
      StatementHandle handle, String sql, KeyRequest keys, ExecutionOptions options)
      throws SQLException {
    return execution(textStatement(handle).execute(sql, keys, options));
  }

  @Override
  public Execution copy(StatementHandle handle, CopyPart part) throws SQLException {
    return execution(textStatement(handle).copy(part));
  }

  private static Execution execution(MetaStatement.Outcome outcome) {
    OpenResult open = outcome.open();
    Execution.Rows rows =
        open == null
            ? null
            : new Execution.Rows(
                outcome.columns(), new ResultCursor(open, outcome.columns().types()));
    return new Execution(outcome.updateCount(), rows, outcome.keys(), outcome.warnings());
  }

  @Override
  public long[] executePreparedBatch(
      StatementHandle handle, List<? extends List<? extends @Nullable Object>> values)
      throws SQLException {
    return requireStatement(handle).executeBatch(values);
  }

  /** All in one transaction: with auto-commit nothing stands when one of them fails. */
  @Override
  public long[] executeTextBatch(StatementHandle handle, List<String> texts) throws SQLException {
    MetaStatement statement = textStatement(handle);
    MetaConnection connection = statement.connection();
    // PostgreSQL's driver runs the queries of a batch, and discards their rows.

    ExecutionOptions options =
        new ExecutionOptions(
            0, 0, ExecutionOptions.DEFAULT_FETCH_SIZE, ExecutionOptions.Expected.ANY);
    connection.lock(handle.id);
    try {
      Session session = connection.session();
      boolean own = session.autoCommit() && !session.inTransaction();
      if (own) {
        session.setAutoCommit(false);
      }
      boolean succeeded = false;
      try {
        long[] counts = executeAll(statement, texts, options);
        succeeded = true;
        return counts;
      } finally {
        if (own) {
          if (!succeeded) {
            session.rollback();
          }
          session.setAutoCommit(true);
        }
      }
    } catch (DatabaseException e) {
      throw SqlFailures.sql(e);
    } finally {
      connection.unlock();
    }
  }

  private static long[] executeAll(
      MetaStatement statement, List<String> texts, ExecutionOptions options) throws SQLException {
    long[] counts = new long[texts.size()];
    for (int i = 0; i < counts.length; i++) {
      try {
        MetaStatement.Outcome outcome = statement.execute(texts.get(i), KeyRequest.NONE, options);
        counts[i] = Math.max(0, outcome.updateCount());
        for (OpenResult rows = outcome.open(); rows != null; ) {
          rows = rows.next() == null ? null : rows;
        }
      } catch (SQLException e) {
        throw new BatchUpdateException(
            e.getMessage(), e.getSQLState(), e.getErrorCode(), Arrays.copyOf(counts, i), e);
      }
    }
    return counts;
  }

  @Override
  public void cancelStatement(StatementHandle handle) throws SQLException {
    requireConnection(handle.connectionId).cancel(handle.id);
  }

  @Override
  public RowProgress progress(StatementHandle handle) throws SQLException {
    return requireConnection(handle.connectionId).progress(handle.id);
  }

  @Override
  public boolean isAlive(ConnectionHandle handle, int timeoutSeconds) {
    MetaConnection connection = connections.get(handle.id);
    return connection != null && connection.session().isOpen();
  }

  @Override
  public void reassign(ConnectionHandle handle) {
    if (connections.get(handle.id) instanceof MetaConnection connection) {
      connection.session().reassign();
    }
  }

  /** There is no network between the driver and this database. */
  @Override
  public void setNetworkTimeout(int millis) {
    // The embedded driver waits for the engine, which has statement timeouts of its own.
  }

  @Override
  public Map<Meta.DatabaseProperty, Object> getDatabaseProperties(ConnectionHandle handle) {
    return Map.of();
  }
}
