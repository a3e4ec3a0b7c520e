package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.BatchPart;
import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.jdbc.url.ConnectionUrl;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A database behind the servers of a cluster. A {@link StatementRouter} selects the server for each
 * request. There is one instance for each connection.
 */
public final class RoutingMeta extends FrameMeta {
  private final Properties properties;
  private final LongSupplier nanoTime;
  private final NodeLink home;
  private final NodeLinks others;
  private final StatementRouter router;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicInteger lastStatement = new AtomicInteger();
  private final Map<Integer, RoutedStatement> statements = new ConcurrentHashMap<>();
  private volatile Map<String, String> login = Map.of();
  private volatile int timeoutMillis;
  private volatile boolean ended;

  /**
   * A client of a cluster; nothing is sent yet.
   *
   * @param server the home node, which runs whatever is not routed
   * @param servers all servers of the URL
   * @param nanoTime a clock like {@link System#nanoTime}
   */
  public RoutingMeta(
      ConnectionUrl.Server server,
      List<ConnectionUrl.Server> servers,
      Properties properties,
      LongSupplier nanoTime)
      throws SQLException {
    this.properties = properties;
    this.nanoTime = nanoTime;
    this.home = newLink(server, properties, nanoTime);
    this.others =
        new NodeLinks(
            servers.stream().filter(other -> !other.equals(server)).toList(),
            this::connect,
            nanoTime);
    this.router = new StatementRouter(home, others, RoutingMode.of(properties), nanoTime);
  }

  private static NodeLink newLink(
      ConnectionUrl.Server server, Properties properties, LongSupplier nanoTime)
      throws SQLException {
    return new NodeLink(
        new RemoteMeta(server, properties),
        new ConnectionHandle(UUID.randomUUID().toString()),
        nanoTime);
  }

  private NodeLink connect(ConnectionUrl.Server server) throws SQLException {
    NodeLink link = newLink(server, properties, nanoTime);
    link.meta.setNetworkTimeout(
        HttpTransport.shorter(timeoutMillis, NodeLink.PATIENCE_SECONDS * 1_000));
    try {
      link.meta.openConnection(link.handle, login);
      router.introduce(link);
      if (!link.responds() || ended) {
        throw SqlErrors.closed("connection");
      }
    } catch (SQLException | IllegalStateException e) {
      link.meta.abort(link.handle);
      throw SqlErrors.of("08001", "cannot open a session on " + server.host(), e);
    }
    link.meta.setNetworkTimeout(timeoutMillis);
    return link;
  }

  /** The keyed requests that ran on a node that serves their shard. */
  public long straightRequests() {
    return router.straight.get();
  }

  /** The other keyed requests. */
  public long relayedRequests() {
    return router.relayed.get();
  }

  private <T> T call(Exchange.Call<T> call) throws SQLException {
    lock.lock();
    try {
      return router.call(call);
    } finally {
      unlock();
    }
  }

  /** For methods of {@code Meta}, which report errors unchecked; the driver unwraps them. */
  private <T> T callUnchecked(Exchange.Call<T> call) {
    try {
      return call(call);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private <T> T run(
      StatementHandle handle,
      List<? extends List<? extends @Nullable Object>> rows,
      StatementRouter.Run<T> run)
      throws SQLException {
    RoutedStatement statement = statements.get(handle.id);
    if (statement == null) {
      throw SqlErrors.closed("statement");
    }
    lock.lock();
    try {
      T result = router.execute(statement, rows, run);
      if (!(result instanceof Execution execution) || execution.updateCount() > 0) {
        router.noteWrite();
      }
      return result;
    } finally {
      unlock();
    }
  }

  private void unlock() {
    lock.unlock();
    var unused = isLost();
  }

  @Override
  public void openConnection(ConnectionHandle connection, Map<String, String> info) {
    login = info;
    home.meta.openConnection(home.handle, info);
  }

  @Override
  public void closeConnection(ConnectionHandle connection) {
    ended = true;
    try {
      others.open().forEach(NodeLink::close);
    } finally {
      home.meta.closeConnection(home.handle);
    }
  }

  private Stream<NodeLink> links() {
    return Stream.concat(Stream.of(home), others.open().stream());
  }

  @Override
  public void abort(ConnectionHandle connection) {
    ended = true;
    links().forEach(link -> link.meta.abort(link.handle));
  }

  /** A lost connection is never closed, so this also ends its sessions on the other nodes. */
  @Override
  public boolean isLost() {
    boolean lost = home.meta.isLost() || router.base().meta.isLost();
    if (lost && !ended) {
      abort(home.handle);
    }
    return lost;
  }

  @Override
  public boolean isAlive(ConnectionHandle connection, int timeoutSeconds) {
    NodeLink base = router.base();
    return base.meta.isAlive(base.handle, timeoutSeconds);
  }

  @Override
  public void reassign(ConnectionHandle connection) {
    links().forEach(link -> link.meta.reassign(link.handle));
  }

  @Override
  public void setNetworkTimeout(int millis) {
    timeoutMillis = millis;
    links().forEach(link -> link.meta.setNetworkTimeout(millis));
  }

  @Override
  public ConnectionProperties connectionSync(
      ConnectionHandle connection, ConnectionProperties change) {
    return callUnchecked(link -> link.meta.connectionSync(link.handle, change));
  }

  @Override
  public boolean commitsEachStatement(ConnectionHandle connection) throws SQLException {
    return call(link -> link.meta.commitsEachStatement(link.handle));
  }

  @Override
  public void commit(ConnectionHandle connection) {
    callUnchecked(link -> {
      link.meta.commit(link.handle);
      router.noteWrite();
      return link;
    });
  }

  @Override
  public void rollback(ConnectionHandle connection) {
    callUnchecked(link -> {
      link.meta.rollback(link.handle);
      return link;
    });
  }

  private StatementHandle register(ConnectionHandle connection, RoutedStatement statement) {
    int id = lastStatement.incrementAndGet();
    statements.put(id, statement);
    return new StatementHandle(connection.id, id, null);
  }

  @Override
  public StatementHandle createStatement(ConnectionHandle connection) {
    return register(
        connection, new RoutedStatement(null, home, home.meta.createStatement(home.handle)));
  }

  @Override
  public Prepared prepareStatement(ConnectionHandle connection, String sql, KeyRequest keys)
      throws SQLException {
    return call(link -> {
      RemoteMeta.Keyed keyed = link.meta.prepareKeyed(link.handle, sql, keys);
      Prepared prepared = keyed.prepared();
      RoutedStatement statement =
          new RoutedStatement(new RoutedStatement.Text(sql, keys), link, prepared.handle());
      statement.key = keyed.key();
      return new Prepared(
          register(connection, statement),
          prepared.parameters(),
          prepared.columns(),
          null,
          prepared.assumed());
    });
  }

  /**
   * Types are assumed only where nothing is routed, so the statement is still where it was made.
   */
  @Override
  public Prepared describe(StatementHandle handle) throws SQLException {
    RoutedStatement statement = statements.get(handle.id);
    if (statement == null) {
      throw SqlErrors.closed("statement");
    }
    Prepared own =
        call(link -> link.meta.describe(Objects.requireNonNull(statement.handleOn(link))));
    return new Prepared(handle, own.parameters(), own.columns(), null);
  }

  @Override
  public boolean runsBatchParts() {
    return home.meta.runsBatchParts();
  }

  @Override
  public BatchPart executeBatchPart(
      StatementHandle statement,
      List<? extends List<? extends @Nullable Object>> values,
      ExecutionOptions options)
      throws SQLException {
    return run(statement, List.of(), (node, own) -> node.executeBatchPart(own, values, options));
  }

  @Override
  public void closeStatement(StatementHandle handle) {
    RoutedStatement statement = statements.remove(handle.id);
    if (statement != null) {
      statement.close(home);
    }
  }

  @Override
  public Execution executePrepared(
      StatementHandle statement, List<? extends @Nullable Object> values, ExecutionOptions options)
      throws SQLException {
    return run(
        statement, List.of(values), (node, own) -> node.executePrepared(own, values, options));
  }

  @Override
  public Execution executeText(
      StatementHandle statement, String sql, KeyRequest keys, ExecutionOptions options)
      throws SQLException {
    return run(statement, List.of(), (node, own) -> node.executeText(own, sql, keys, options));
  }

  @Override
  public Execution copy(StatementHandle statement, CopyPart part) throws SQLException {
    return run(statement, List.of(), (node, own) -> node.copy(own, part));
  }

  @Override
  public long[] executePreparedBatch(
      StatementHandle statement, List<? extends List<? extends @Nullable Object>> values)
      throws SQLException {
    return run(statement, values, (node, own) -> node.executePreparedBatch(own, values));
  }

  @Override
  public long[] executeTextBatch(StatementHandle statement, List<String> sql) throws SQLException {
    return run(statement, List.of(), (node, own) -> node.executeTextBatch(own, sql));
  }

  @Override
  public void cancelStatement(StatementHandle handle) throws SQLException {
    RoutedStatement statement = statements.get(handle.id);
    if (statement != null) {
      statement.cancel();
    }
  }

  @Override
  public RowProgress progress(StatementHandle handle) throws SQLException {
    RoutedStatement statement = statements.get(handle.id);
    return statement == null ? RowProgress.UNKNOWN : statement.progress();
  }
}
