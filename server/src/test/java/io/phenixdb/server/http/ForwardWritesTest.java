package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.connection.forwarding.ForwardingDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.SchemaFeatures;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** Clients of both ports on a follower that passes writes on to the leader. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ForwardWritesTest {
  private static final String PASSWORD = "long-enough-secret";

  private final List<Database> databases = new ArrayList<>();
  private final List<PhenixServer> servers = new ArrayList<>();

  enum Port {
    DRIVER,
    POSTGRES
  }

  @BeforeAll
  void start(@TempDir Path folder) throws IOException, SQLException {
    List<Node> nodes = new ArrayList<>();
    for (int port : LocalCluster.freePorts(3)) {
      nodes.add(new Node("n" + nodes.size(), "127.0.0.1", port));
    }
    List<CompletableFuture<Database>> opening =
        nodes.stream()
            .map(node ->
                new ClusterOptions(folder.resolve(node.id()), node.id(), nodes, null, 3_000))
            .map(
                node -> CompletableFuture.supplyAsync(() -> open(node), Thread::startVirtualThread))
            .toList();
    for (CompletableFuture<Database> each : opening) {
      databases.add(each.join());
      servers.add(
          PhenixServer.start(
              new ForwardingDatabase(databases.getLast()),
              ServerOptions.onLoopback(0).withPostgresPort(0)));
    }
    try (Connection first = connect(Port.DRIVER, "admin")) {
      run(first, "CREATE USER admin PASSWORD '" + PASSWORD + "' SUPERUSER");
      run(first, "CREATE USER ann PASSWORD '" + PASSWORD + "'");
    }
    databases.forEach(database -> database.engine().catchUp(0));
  }

  private static Database open(ClusterOptions node) {
    StorageOptions storage =
        StorageOptions.at(node.directory()).sharedBy(ClusterProvider.joinCluster(node));
    return EmbeddedDatabase.open(new DatabaseOptions(storage, 64 << 20));
  }

  @AfterAll
  void stop() {
    servers.forEach(PhenixServer::close);
    databases.forEach(Database::close);
  }

  private int leader() {
    while (true) {
      for (int node = 0; node < databases.size(); node++) {
        if (databases.get(node).engine().mayWrite()) {
          return node;
        }
      }
      LockSupport.parkNanos(10_000_000);
    }
  }

  /** A connection to a follower. */
  private Connection connect(Port port, String user) throws SQLException {
    PhenixServer follower = servers.get((leader() + 1) % 3);
    String url = port == Port.DRIVER ? follower.jdbcUrl() : "jdbc:" + follower.postgresUrl();
    return DriverManager.getConnection(url, user, PASSWORD);
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertTrue(rows.next());
      return rows.getString(1);
    }
  }

  private static String state(Connection connection, String sql) {
    return assertThrows(SQLException.class, () -> run(connection, sql)).getSQLState();
  }

  /** Connects as the administrator, in a new schema with a table {@code t}. */
  private Connection inSchema(Port port, String name) throws SQLException {
    Connection connection = connect(port, "admin");
    run(connection, "CREATE SCHEMA " + name + port, "SET search_path = " + name + port);
    run(
        connection,
        "CREATE TABLE t (id INT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, v VARCHAR)");
    return connection;
  }

  @Test
  void forwardedErrorsKeepTheirDetails() throws SQLException {
    try (Connection connection = inSchema(Port.POSTGRES, "detailed")) {
      assertEquals(
          "ERROR: duplicate key value violates unique constraint \"t_pkey\"\n  Detail: Key (id)=(1) already exists.",
          assertThrows(
                  SQLException.class, () -> run(connection, "INSERT INTO t (id) VALUES (1), (1)"))
              .getMessage());
    }
  }

  @ParameterizedTest
  @EnumSource(Port.class)
  void forwardedParametersKeepTheirTypes(Port port) throws SQLException {
    try (Connection connection = connect(port, "admin")) {
      run(connection, "CREATE TABLE quota_" + port + " AS SELECT 0 AS n");
      try (var update =
          connection.prepareStatement(
              "UPDATE quota_"
                  + port
                  + " SET n = least(?, ?) WHERE n = ANY (ARRAY[?]) RETURNING n")) {
        update.setInt(1, 20);
        update.setInt(2, 100);
        update.setInt(3, 0);
        try (ResultSet row = update.executeQuery()) {
          assertTrue(row.next());
          assertEquals(20, row.getInt(1));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void settingsAndCursorsFollowTheTransactionOnTheLeader(Port port) throws SQLException {
    String held = " CURSOR WITH HOLD FOR SELECT v FROM t";
    try (Connection connection = inSchema(port, "undo")) {
      run(
          connection,
          "SET app.tenant = 'none'",
          "BEGIN",
          "INSERT INTO t (v) VALUES ('a')",
          "DECLARE kept" + held,
          "SAVEPOINT Mark",
          "DECLARE nested" + held);
      assertEquals("22012", state(connection, "SELECT 1 / 0"));
      run(connection, "ROLLBACK TO \"mark\"", "COMMIT");
      run(
          connection,
          "BEGIN",
          "DECLARE undone" + held,
          "SET app.tenant = 'east'",
          "SET ROLE ann",
          "ROLLBACK");
      assertEquals(
          "none admin",
          value(connection, "SELECT current_setting('app.tenant') || ' ' || current_user"));
      assertEquals("34000", state(connection, "FETCH nested"));
      assertEquals("34000", state(connection, "FETCH undone"));
      assertEquals("a", value(connection, "FETCH kept"));
      run(
          connection,
          "SET session_replication_role = replica",
          "SET SESSION AUTHORIZATION ann",
          "LISTEN jobs");
      assertEquals("ann ann", value(connection, "SELECT session_user || ' ' || current_user"));
      run(connection, "DISCARD ALL");
      assertEquals("admin admin", value(connection, "SELECT session_user || ' ' || current_user"));
      assertEquals("34000", state(connection, "FETCH kept"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSessionReadsItsWritesOnTheFollower(Port port) throws SQLException {
    try (Connection connection = inSchema(port, "own");
        PreparedStatement lookup = connection.prepareStatement("SELECT v FROM t WHERE id = ?")) {
      for (int id = 1; id <= 20; id++) {
        assertEquals(
            "" + id, value(connection, "INSERT INTO t (v) VALUES ('v" + id + "') RETURNING id"));
        lookup.setInt(1, id);
        try (ResultSet row = lookup.executeQuery()) {
          assertTrue(row.next());
        }
      }
      assertEquals("20", value(connection, "SELECT lastval()"));
      assertEquals("100", value(connection, "SELECT setval('t_id_seq', 100)"));
      assertEquals("101", value(connection, "SELECT nextval('t_id_seq')"));
      run(connection, "BEGIN");
      String transaction = value(connection, "SELECT pg_current_xact_id()");
      run(connection, "ROLLBACK");
      assertEquals("aborted", value(connection, "SELECT pg_xact_status(" + transaction + ")"));
      assertEquals(
          "follower",
          value(
              connection,
              "SELECT set_config('app.role', role, false) FROM sys.nodes WHERE this_node"));
      assertEquals("follower", value(connection, "SELECT role FROM sys.nodes WHERE this_node"));
      assertEquals("23505", state(connection, "INSERT INTO t VALUES (1, 'again')"));
      assertEquals("v1", value(connection, "SELECT v FROM t WHERE id = 1 FOR UPDATE"));
      run(connection, "ALTER TABLE t SET TIER COLD");
      run(connection, "SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY");
      assertEquals("25006", state(connection, "DELETE FROM t"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void transactionsCommitAndRollBackAsAWhole(Port port) throws SQLException {
    try (Connection connection = inSchema(port, "whole")) {
      run(
          connection,
          "BEGIN",
          "INSERT INTO t VALUES (1, 'a')",
          "CREATE TABLE u (i INT)",
          "INSERT INTO u VALUES (1)");
      assertEquals("1", value(connection, "SELECT COUNT(*) FROM t, u"));
      run(connection, "ROLLBACK");
      assertEquals("42P01", state(connection, "SELECT * FROM u"));

      connection.setAutoCommit(false);
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      assertEquals("0", value(connection, "SELECT COUNT(*) FROM t"));
      assertEquals("serializable", value(connection, "SHOW transaction_isolation"));
      run(connection, "INSERT INTO t VALUES (2, 'b')", "SET app.kept = 'yes'");
      Savepoint mark = connection.setSavepoint();
      run(connection, "INSERT INTO t VALUES (3, 'c')");
      connection.rollback(mark);
      connection.commit();
      connection.setAutoCommit(true);
      assertEquals(
          "2 yes",
          value(connection, "SELECT SUM(id) || ' ' || current_setting('app.kept') FROM t"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void privilegesAndRowSecurityAreThoseOfTheUser(Port port) throws SQLException {
    String table = "rights" + port + ".t";
    try (Connection admin = inSchema(port, "rights");
        Connection ann = connect(port, "ann")) {
      assertEquals("42501", state(ann, "INSERT INTO " + table + " VALUES (1, 'a')"));
      run(
          admin,
          "INSERT INTO t VALUES (1, 'a'), (2, 'b')",
          "GRANT USAGE ON SCHEMA rights" + port + " TO ann",
          "GRANT ALL ON t TO ann",
          "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
          "CREATE POLICY own ON t USING (v = current_setting('app.tenant'))");
      run(ann, "SET app.tenant = 'a'");
      assertEquals("42501", state(ann, "INSERT INTO " + table + " VALUES (3, 'b')"));
      assertEquals(1, ann.createStatement().executeUpdate("DELETE FROM " + table));

      run(admin, "SET ROLE ann", "SET app.tenant = 'c'");
      assertEquals(0, admin.createStatement().executeUpdate("DELETE FROM t"));
      run(admin, "RESET ROLE", "BEGIN", "SET ROLE ann", "COMMIT");
      assertEquals("ann 0", value(admin, "SELECT CURRENT_USER || ' ' || COUNT(*) FROM t"));
      run(admin, "RESET ROLE");
      assertEquals("b", value(admin, "DELETE FROM t RETURNING v"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void parametersBatchesAndLargeResultsTravel(Port port) throws SQLException {
    try (Connection connection = inSchema(port, "large")) {
      run(
          connection,
          "CREATE TABLE p (n DECIMAL(30, 2) PRIMARY KEY, at TIMESTAMP, b BYTEA, u UUID, a INT ARRAY)");
      UUID uuid = new UUID(1, 2);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO p VALUES (?, ?, ?, ?, ?)")) {
        for (int i = 0; i < 3; i++) {
          insert.setBigDecimal(1, new BigDecimal("1234567890123456789012" + i + ".25"));
          insert.setTimestamp(2, Timestamp.valueOf("2024-02-29 01:02:03.456"));
          insert.setBytes(3, i == 0 ? new byte[3 << 20] : null);
          insert.setObject(4, uuid);
          insert.setArray(5, connection.createArrayOf("integer", new Integer[] {i, null}));
          insert.addBatch();
        }
        assertEquals(3, insert.executeBatch().length);
        insert.addBatch();
        assertEquals(
            "23505", assertThrows(BatchUpdateException.class, insert::executeBatch).getSQLState());
      }
      assertEquals(
          "12345678901234567890120.25 2024-02-29 01:02:03.456 3145728 " + uuid + " 2",
          value(
              connection,
              "SELECT concat_ws(' ', n, at, octet_length(b), u, cardinality(a)) FROM p WHERE a[1] = 0"));
      String many =
          "INSERT INTO t SELECT n, REPEAT('x', 500) FROM generate_series(1, 9000) AS g(n) RETURNING id, v";
      try (ResultSet rows = connection.createStatement().executeQuery(many)) {
        long sum = 0;
        while (rows.next()) {
          sum += rows.getInt(1) + rows.getString(2).length();
        }
        assertEquals(9000L * 9001 / 2 + 9000 * 500, sum);
      }
    }
  }

  @Test
  void copyAndNotificationsWorkOnThePostgresPort() throws SQLException, IOException {
    try (Connection connection = inSchema(Port.POSTGRES, "copy");
        Connection listener = connect(Port.POSTGRES, "ann")) {
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      String rows =
          IntStream.range(0, 60_000).mapToObj(i -> i + "\trow\n").collect(Collectors.joining());
      assertEquals(60_000, copy.copyIn("COPY t FROM STDIN", new StringReader(rows)));
      assertThrows(
          SQLException.class,
          () -> copy.copyIn("COPY t FROM STDIN", new StringReader("-1\ta\nno\tb\n")));
      ByteArrayOutputStream binary = new ByteArrayOutputStream();
      copy.copyOut("COPY t TO STDOUT (FORMAT binary)", binary);
      run(connection, "TRUNCATE t");
      assertEquals(
          60_000,
          copy.copyIn(
              "COPY t FROM STDIN (FORMAT binary)", new ByteArrayInputStream(binary.toByteArray())));

      run(listener, "LISTEN news");
      run(connection, "SELECT pg_notify('news', 'hello')");
      assertEquals(
          "hello", listener.unwrap(PGConnection.class).getNotifications(0)[0].getParameter());
    }
  }

  @ParameterizedTest
  @EnumSource
  void temporaryTablesAndNamedStatementsStayWithTheirSession(Port port) throws SQLException {
    try (Connection connection = inSchema(port, "bound");
        Connection other = connect(port, "admin")) {
      run(
          connection,
          "CREATE TEMPORARY TABLE scratch (i INT)",
          "PREPARE put AS INSERT INTO scratch VALUES (7)");
      run(connection, "EXECUTE put");
      assertEquals("7", value(connection, "SELECT i FROM scratch"));
      assertEquals("42P01", state(other, "SELECT i FROM scratch"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aWaitIsCancelledAndAClosedSessionLeavesNoLock(Port port) throws Exception {
    String update = "UPDATE locks" + port + ".t SET v = 'other'";
    try (Connection waiter = connect(port, "admin");
        Statement statement = waiter.createStatement()) {
      try (Connection holder = inSchema(port, "locks")) {
        run(holder, "INSERT INTO t VALUES (1, 'a')", "BEGIN", "UPDATE t SET v = 'held'");
        FutureTask<Boolean> waiting = new FutureTask<>(() -> statement.execute(update));
        Thread.startVirtualThread(waiting);
        while (!waiting.isDone()) {
          LockSupport.parkNanos(100_000_000);
          if (port == Port.POSTGRES) {
            // This driver's Statement.cancel sends only one request, which may come too early.
            waiter.unwrap(PGConnection.class).cancelQuery();
          } else {
            statement.cancel();
          }
        }
        Throwable failure = assertThrows(ExecutionException.class, waiting::get).getCause();
        assertEquals("57014", ((SQLException) failure).getSQLState());
      }
      assertEquals(1, waiter.createStatement().executeUpdate(update));
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void anIdleSessionSurvivesTheLeaderAndAnOpenTransactionDoesNot() throws SQLException {
    try (Connection idle = inSchema(Port.POSTGRES, "failover");
        Connection open = connect(Port.DRIVER, "admin")) {
      run(open, "BEGIN", "INSERT INTO failoverPOSTGRES.t VALUES (1, 'lost')");
      databases.get(leader()).close();
      assertThrows(
          SQLException.class, () -> run(open, "INSERT INTO failoverPOSTGRES.t VALUES (2, 'half')"));
      assertThrows(
          SQLException.class, () -> run(open, "INSERT INTO failoverPOSTGRES.t VALUES (3, 'half')"));
      var unused = leader();
      run(idle, "INSERT INTO t VALUES (4, 'after')");
      assertEquals("4", value(idle, "SELECT SUM(id) FROM t"));
    }
  }

  @Test
  void aQueryWithoutColumnsIsForwarded() throws SQLException {
    try (Connection connection = inSchema(Port.POSTGRES, "bare");
        Statement statement = connection.createStatement()) {
      run(connection, "BEGIN", "INSERT INTO t (v) VALUES ('a'), ('b')");
      try (ResultSet rows = statement.executeQuery("SELECT FROM t")) {
        assertEquals(0, rows.getMetaData().getColumnCount());
        assertTrue(rows.next());
        assertTrue(rows.next());
        assertFalse(rows.next());
      }
      run(connection, "COMMIT");
    }
  }

  @Test
  void inheritancePartitionsConstraintsAndTriggersAreReplicated() throws SQLException {
    try (Connection connection = inSchema(Port.POSTGRES, "features")) {
      SchemaFeatures.create(connection);
      SchemaFeatures.assertRules(connection);
    }
    for (int node = 0; node < servers.size(); node++) {
      databases.get(node).engine().catchUp(0);
      try (Connection connection =
          DriverManager.getConnection(servers.get(node).jdbcUrl(), "admin", PASSWORD)) {
        run(connection, "SET search_path = featuresPOSTGRES");
        SchemaFeatures.assertRows(connection);
      }
    }
  }
}
