package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.connection.forwarding.ForwardingDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.jdbc.PhenixConnection;
import io.phenixdb.jdbc.RoutingCounts;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JDBC driver on a cluster of five nodes with four shards, and TLS between the nodes. */
@Tag("long")
class ShardRoutingTest {
  private static final int ROWS = 100;

  @TempDir private static Path folder;
  private static final List<Database> databases = new ArrayList<>();
  private static final List<PhenixServer> servers = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    TestKeys keys = new TestKeys(folder);
    keys.store("authority", "-ext", "bc:c");
    keys.certificate("authority");
    keys.signed("node", "authority", "-ext", "san=ip:127.0.0.1");
    List<Node> nodes = new ArrayList<>();
    for (int port : LocalCluster.freePorts(5)) {
      nodes.add(new Node("n" + (nodes.size() + 1), "127.0.0.1", port));
    }
    for (CompletableFuture<Database> opening :
        nodes.stream()
            .map(node ->
                CompletableFuture.supplyAsync(() -> open(node, nodes), Thread::startVirtualThread))
            .toList()) {
      databases.add(opening.join());
      servers.add(PhenixServer.start(databases.getLast(), ServerOptions.onLoopback(0)));
    }
    try (Connection admin = connect("")) {
      run(admin, "ALTER DATABASE ADD SHARDS 4");
      run(admin, "ALTER DATABASE SET shard_balancing = off");
    }
  }

  private static Database open(Node node, List<Node> nodes) {
    Path data = folder.resolve(node.id());
    ClusterOptions.Tls tls =
        new ClusterOptions.Tls(
            folder.resolve("node.key"),
            folder.resolve("node.crt"),
            folder.resolve("authority.crt"));
    SharedLog log =
        ClusterProvider.joinCluster(new ClusterOptions(data, node.id(), nodes, tls, 2_000));
    return EmbeddedDatabase.open(
        new DatabaseOptions(StorageOptions.at(data).sharedBy(log), 64 << 20));
  }

  @AfterAll
  static void stop() {
    servers.forEach(PhenixServer::close);
    databases.forEach(Database::close);
  }

  private static Connection connect(String properties) throws SQLException {
    return connect(servers, properties);
  }

  private static Connection connect(List<PhenixServer> listed, String properties)
      throws SQLException {
    return DriverManager.getConnection(
        listed.stream()
            .map(server -> "127.0.0.1:" + server.port())
            .collect(Collectors.joining(",", "jdbc:phenix://", "/main" + properties)));
  }

  /** The first value of the result, or the update count. */
  private static String run(Connection connection, String sql, int... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setInt(i + 1, values[i]);
      }
      if (!statement.execute()) {
        return String.valueOf(statement.getUpdateCount());
      }
      ResultSet rows = statement.getResultSet();
      assertTrue(rows.next(), sql);
      return rows.getString(1);
    }
  }

  private static void assertStraight(double share, Connection connection) throws SQLException {
    RoutingCounts counts = connection.unwrap(PhenixConnection.class).routingCounts();
    assertTrue(
        counts.straight() > share * (counts.straight() + counts.relayed()), counts.toString());
  }

  private static void create(Connection connection, String table) throws SQLException {
    run(connection, "CREATE TABLE " + table + " (id INT PRIMARY KEY, n INT) DISTRIBUTED BY (id)");
    run(
        connection,
        "INSERT INTO " + table + " SELECT x - 1, 0 FROM generate_series(1, " + ROWS + ") g (x)");
  }

  @Test
  void atRestRequestsGoStraightAndSeeTheWritesBeforeThem() throws SQLException {
    try (Connection connection = connect("")) {
      run(
          connection,
          "CREATE TABLE rest (id INT PRIMARY KEY, serial BIGINT GENERATED ALWAYS AS IDENTITY) DISTRIBUTED BY (id)");
      run(connection, "CREATE TABLE plain (n INT)");
      run(connection, "INSERT INTO plain VALUES (0)");
      for (int id = 1; id <= ROWS; id++) {
        run(connection, "INSERT INTO rest (id) VALUES (?)", id);
        assertEquals("" + id, run(connection, "SELECT COUNT(*) FROM rest"));
        assertEquals(
            run(connection, "SELECT lastval()"),
            run(connection, "SELECT serial FROM rest WHERE id = ?", id));
        run(connection, "UPDATE plain SET n = n + 1");
        assertEquals(
            "" + id, run(connection, "SELECT (SELECT n FROM plain) FROM rest WHERE id = ?", id));
      }
      assertStraight(0.99, connection);
    }
  }

  @Test
  void transactionsAndStaleReadsGoStraight() throws SQLException {
    try (Connection connection = connect("?routing=transactions");
        Connection reader = connect("")) {
      create(connection, "pair");
      run(reader, "SET max_staleness = 1000");
      connection.setAutoCommit(false);
      for (int id = 0; id < 50; id++) {
        run(connection, "UPDATE pair SET n = n + 1 WHERE id = ?", id);
        assertEquals("" + (id + 1), run(connection, "SELECT SUM(n) FROM pair"));
        connection.commit();
        assertEquals("" + id, run(reader, "SELECT id FROM pair WHERE id = ?", id));
      }
      assertStraight(0.9, connection);
      assertStraight(0.9, reader);
    }
  }

  @Test
  void aFollowerThatForwardsWritesCanBeTheHomeNode() throws SQLException {
    List<PhenixServer> forwarding =
        databases.stream()
            .sorted(Comparator.comparing(database -> database.engine().mayWrite()))
            .map(database ->
                PhenixServer.start(new ForwardingDatabase(database), ServerOptions.onLoopback(0)))
            .toList();
    try (Connection connection =
        connect(forwarding, "?targetServerType=any&routing=transactions")) {
      create(connection, "forwarded");
      for (int id = 0; id < 50; id++) {
        run(connection, "UPDATE forwarded SET n = 1 WHERE id = ?", id);
      }
      assertStraight(0.9, connection);
      for (int id = 0; id < 10; id++) {
        connection.setAutoCommit(false);
        run(connection, "UPDATE forwarded SET n = n + 1 WHERE id = ?", id);
        run(connection, "SET app.id = '" + id + "'");
        connection.setAutoCommit(true);
        assertEquals(
            "2" + id,
            run(
                connection,
                "SELECT n || current_setting('app.id') FROM forwarded WHERE id = ?",
                id));
      }
    } finally {
      forwarding.forEach(PhenixServer::close);
    }
  }

  @Test
  void whileShardsMoveMostRequestsGoStraight() throws Exception {
    try (Connection admin = connect("");
        Connection connection = connect("")) {
      create(admin, "moving");
      FutureTask<Void> moves =
          new FutureTask<>(() -> {
            moveLeadingReplica(admin, 1);
            moveLeadingReplica(admin, 2);
            return null;
          });
      Thread.ofPlatform().start(moves);
      for (int round = 0; round < ROWS || !moves.isDone(); round++) {
        try {
          run(connection, "UPDATE moving SET n = ? WHERE id = ?", round, round % ROWS);
          assertEquals(
              "" + round, run(connection, "SELECT n FROM moving WHERE id = ?", round % ROWS));
        } catch (SQLException e) {
          if (!Set.of("40001", "08007").contains(e.getSQLState())) {
            throw e;
          }
        }
      }
      moves.get();
      assertStraight(0.9, connection);
    }
  }

  private static void moveLeadingReplica(Connection admin, int shard) throws SQLException {
    String from = run(admin, "SELECT leader FROM sys.shards WHERE shard = ?", shard);
    String to =
        run(
            admin,
            "SELECT node_id FROM sys.nodes EXCEPT SELECT node_id FROM sys.shard_replicas WHERE shard = ?",
            shard);
    for (int attempt = 1; ; attempt++) {
      try {
        run(admin, "ALTER DATABASE MOVE SHARD %d FROM '%s' TO '%s'".formatted(shard, from, to));
        return;
      } catch (SQLException e) {
        // On a busy machine, a node may answer too late for the move to begin.
        if (attempt == 5 || !"55000".equals(e.getSQLState())) {
          throw e;
        }
      }
    }
  }
}
