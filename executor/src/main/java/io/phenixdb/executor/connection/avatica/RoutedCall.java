package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.SessionMobility;
import io.phenixdb.executor.connection.forwarding.LocalSessions;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.wire.RouteReport;
import io.phenixdb.jdbc.wire.RouteRequest;
import io.phenixdb.jdbc.wire.SessionImage;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The server's side of a request in a routing envelope; see docs/formats/routing.md. */
final class RoutedCall {
  private final MetaConnection connection;
  private final EmbeddedSession session;
  private final StorageEngine engine;
  private final String node;

  private RoutedCall(MetaConnection connection, EmbeddedSession session, String node) {
    this.connection = connection;
    this.session = session;
    this.engine = connection.engine();
    this.node = node;
  }

  /** Null unless the connection's database has shards in a cluster. */
  static @Nullable RoutedCall on(MetaConnection connection) {
    if (!(LocalSessions.of(connection.session()) instanceof EmbeddedSession session)) {
      return null;
    }
    StorageEngine engine = connection.engine();
    return engine.catalog().sharding().hasShards() && engine.shards().self() instanceof String node
        ? new RoutedCall(connection, session, node)
        : null;
  }

  /** Whether the database is in a cluster, where a table may be distributed at any time. */
  static boolean mayRoute(MetaConnection connection) {
    return LocalSessions.of(connection.session()) instanceof EmbeddedSession
        && connection.engine().shards().self() != null;
  }

  /** Brings the node and the session up to what the client has seen, or refuses the request. */
  void admit(RouteRequest route) throws SQLException {
    engine.observeClock(route.clock());
    engine.shards().countRouted(route.shard());
    if (engine.catalog().version() < route.catalogVersion()) {
      engine.catchUp(0);
    }
    boolean optional = route.purpose() == RouteRequest.Purpose.BY_KEY;
    connection.lock(0);
    try {
      if (route.session() instanceof SessionImage image) {
        require(!session.inTransaction(), "the session has an open transaction");
        SessionImages.apply(image, session);
        require(
            !optional || image.effective().equals(SessionImages.effective(session)),
            "its default settings differ");
      }
      require(
          !optional || session.autoCommit() || session.equals(connection.session()),
          "it forwards transactions to the leader of shard 0");
      if (optional && connection.statement(route.statement()) instanceof MetaStatement statement) {
        statement.refresh();
        require(statement.routingKey() != null, "the statement no longer has a key");
      }
    } finally {
      connection.unlock();
    }
  }

  private void require(boolean condition, String otherwise) throws SQLException {
    if (!condition) {
      throw SqlErrors.of("55000", "node " + node + " refuses a routed request: " + otherwise);
    }
  }

  /** What the driver has to know after a request. */
  RouteReport report(RouteRequest route) {
    connection.lock(0);
    try {
      SessionImage image =
          LocalSessions.settle(connection.session()) && SessionMobility.canMove(session)
              ? SessionImages.of(session)
              : null;
      Catalog catalog = engine.catalog();
      ShardMap map = catalog.sharding().groups();
      boolean outdated = route.catalogVersion() < catalog.version();
      return new RouteReport(
          node,
          route.purpose() == RouteRequest.Purpose.GREETING ? members() : Map.of(),
          engine.clock(),
          catalog.version(),
          image,
          session.autoCommit(),
          staleMillis(),
          connection.statement(route.statement()) instanceof MetaStatement statement
              ? statement.routingKey()
              : null,
          outdated
              ? map.ranges().stream()
                  .collect(Collectors.toMap(ShardMap.Range::first, ShardMap.Range::shard))
              : Map.of(),
          IntStream.rangeClosed(1, map.count())
              .filter(shard -> outdated || shard == route.shard())
              .mapToObj(this::nodesOf)
              .toList());
    } finally {
      connection.unlock();
    }
  }

  private RouteReport.Shard nodesOf(int shard) {
    return new RouteReport.Shard(
        shard, engine.shards().leader(shard), engine.shards().replicas(shard));
  }

  private Map<String, String> members() {
    return engine.members().stream()
        .collect(Collectors.toMap(SharedLog.Member::id, SharedLog.Member::address));
  }

  private long staleMillis() {
    return session.option(SettingDefinition.READ_CONSISTENCY).equals(SettingDefinition.LINEARIZABLE)
        ? 0
        : Long.parseLong(session.option(SettingDefinition.MAX_STALENESS));
  }
}
