package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.wire.RouteReport;
import io.phenixdb.jdbc.wire.RouteRequest;
import io.phenixdb.jdbc.wire.RouteRequest.Purpose;
import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.jdbc.wire.SessionImage;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.calcite.avatica.Meta.StatementHandle;
import org.jspecify.annotations.Nullable;

/**
 * Selects the node for each request of a connection, and carries the session's state along.
 *
 * <p>A session that cannot leave its node, as in a transaction, stays there. Otherwise a keyed
 * statement goes to a node of its shard, and everything else goes to the home node. Requests have
 * no envelope until the first keyed statement runs. The caller makes one call at a time.
 */
final class StatementRouter {
  /** Executes a statement on a node. */
  interface Run<T> {
    T on(RemoteMeta node, StatementHandle statement) throws SQLException;
  }

  private final NodeLink home;
  private final NodeLinks others;
  private final RoutingMode mode;
  private final LongSupplier nanoTime;
  private final ClusterView view = new ClusterView();
  final AtomicLong straight = new AtomicLong();
  final AtomicLong relayed = new AtomicLong();

  /** The report on the last request, which has the session's state. */
  private @Nullable RouteReport latest;

  /** The node that the session cannot leave at the moment, or else the home node. */
  private volatile NodeLink base;

  private @Nullable String homeAddress;
  private @Nullable Long writtenNanos;
  private @Nullable Exchange lastExchange;

  StatementRouter(NodeLink home, NodeLinks others, RoutingMode mode, LongSupplier nanoTime) {
    this.home = home;
    this.others = others;
    this.mode = mode;
    this.nanoTime = nanoTime;
    this.base = home;
  }

  /** The node of the requests without a key. Thread-safe. */
  NodeLink base() {
    return base;
  }

  /** Learns the id of another node; 08001 if it is not in the cluster of the home node. */
  void introduce(NodeLink link) throws SQLException {
    if (homeAddress == null || !homeAddress.equals(greet(link).members().get(home.node))) {
      throw SqlErrors.of("08001", "the servers of the URL belong to different clusters");
    }
  }

  private static RouteReport greet(NodeLink link) throws SQLException {
    Exchange exchange = new Exchange(link, new RouteRequest(Purpose.GREETING, 0, -1, 0, 0, null));
    return exchange.run(node -> {
      node.meta.greet();
      return Objects.requireNonNull(exchange.report());
    });
  }

  /** Keeps stale reads at the leaders until the other replicas must have the write. */
  void noteWrite() {
    writtenNanos = nanoTime.getAsLong();
  }

  /** Sends a request that has no key. */
  <T> T call(Exchange.Call<T> call) throws SQLException {
    return exchange(base, 0, 0, call);
  }

  /** Runs a statement with some lists of parameter values. */
  <T> T execute(
      RoutedStatement statement, List<? extends List<? extends @Nullable Object>> rows, Run<T> run)
      throws SQLException {
    statement.cancelled = false;
    RoutingKey key = statement.key;
    if (key == null) {
      return runOn(base, statement, 0, run);
    }
    RouteReport before = latest == null ? start() : latest;
    int shard = view.shardOf(key, rows);
    boolean stale = key.readOnly() && allowsStaleRead(before);
    boolean free =
        before.session() != null && (before.autoCommit() || mode == RoutingMode.TRANSACTIONS);
    NodeLink link = free ? nearest(view.nodesOf(shard, stale)) : base;
    T result =
        link.equals(base)
            ? runOn(link, statement, shard, run)
            : runAway(link, statement, shard, run);
    // The node has just reported what it knows of the shard.
    boolean local = view.nodesOf(shard, stale).contains(statement.link.node);
    (local ? straight : relayed).incrementAndGet();
    return result;
  }

  private RouteReport start() throws SQLException {
    RouteReport report = greet(home);
    homeAddress = report.members().get(report.node());
    view.update(report, 0);
    latest = report;
    return report;
  }

  private boolean allowsStaleRead(RouteReport session) {
    return session.autoCommit()
        && session.staleMillis() > 0
        && (writtenNanos == null
            || TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - writtenNanos)
                > session.staleMillis());
  }

  private NodeLink nearest(List<String> nodes) {
    // The ping keeps the home session from expiring, and notices when it was terminated.
    if (!home.responds()) {
      return home;
    }
    NodeLink best = null;
    for (String node : nodes) {
      NodeLink link = node.equals(home.node) ? home : others.find(node);
      if (link != null && (best == null || link.latencyNanos() < best.latencyNanos())) {
        best = link;
      }
    }
    return best == null ? home : best;
  }

  /**
   * Runs a statement on another node, or at home if that fails and cannot have changed anything.
   */
  private <T> T runAway(NodeLink link, RoutedStatement statement, int shard, Run<T> run)
      throws SQLException {
    boolean readOnly = Objects.requireNonNull(statement.key).readOnly();
    try {
      return runOn(link, statement, shard, run);
    } catch (SQLException e) {
      // What only the leader of shard 0 can do fails as a write on a follower does.
      boolean needsHome = "25006".equals(e.getSQLState());
      boolean harmless =
          needsHome
              || statement.handleOn(link) == null
              || Objects.requireNonNull(lastExchange).wasNotRun()
              || (readOnly && isNodeFailure(e));
      if (!harmless || statement.cancelled || !base.equals(home) || home.meta.isLost()) {
        if (link.meta.isLost()) {
          base = link; // The outcome is unknown, which ends the connection.
        }
        throw e;
      }
      if (!needsHome) {
        others.avoid(link);
      }
      return runOn(home, statement, shard, run);
    }
  }

  /** After a timeout the caller's time is used up, so that is not a reason to try again. */
  private static boolean isNodeFailure(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    return (state.startsWith("08") || state.equals("57P01"))
        && !(failure.getCause() instanceof SocketTimeoutException);
  }

  private <T> T runOn(NodeLink link, RoutedStatement statement, int shard, Run<T> run)
      throws SQLException {
    StatementHandle known = statement.handleOn(link);
    StatementHandle handle = known != null ? known : exchange(link, 0, 0, statement::createOn);
    statement.link = link;
    if (statement.cancelled) {
      throw SqlErrors.of("57014", "the statement was cancelled");
    }
    T result = exchange(link, handle.id, shard, node -> run.on(node.meta, handle));
    if (latest != null) {
      statement.key = latest.key();
    }
    return result;
  }

  private <T> T exchange(NodeLink link, int statement, int shard, Exchange.Call<T> call)
      throws SQLException {
    if (latest == null) {
      return Exchange.checked(link, call);
    }
    SessionImage session = latest.session();
    Exchange exchange =
        new Exchange(
            link,
            new RouteRequest(
                link.equals(base) ? Purpose.REQUIRED : Purpose.BY_KEY,
                view.clock(),
                view.catalogVersion(),
                statement,
                shard,
                Objects.equals(session, link.session) ? null : session));
    lastExchange = exchange;
    try {
      return exchange.run(call);
    } finally {
      RouteReport report = exchange.report();
      if (report != null) {
        view.update(report, shard);
        latest = report;
        base = report.session() == null ? link : home;
      }
      if (session == null) {
        noteWrite(); // It may have been a commit.
      }
    }
  }
}
