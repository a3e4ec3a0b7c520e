package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Gauge;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A URL that names the three servers of a cluster, which know each other by certificates. */
@Tag("long")
class ClusterConnectionTest {
  @TempDir private static Path keys;
  @TempDir private Path folder;
  private final List<Node> nodes = new ArrayList<>();
  private final Map<String, SharedLog> logs = new ConcurrentHashMap<>();
  private final List<Database> databases = new ArrayList<>();
  private final List<PhenixServer> servers = new ArrayList<>();

  @BeforeAll
  static void makeKeys() throws Exception {
    TestKeys made = new TestKeys(keys);
    made.store("authority", "-ext", "bc:c");
    made.certificate("authority");
    made.signed("node", "authority", "-ext", "san=ip:127.0.0.1");
    // In the traditional form, as cert-manager writes keys. In PKCS#8 it stands behind 25 bytes.
    byte[] pkcs8 =
        Base64.getMimeDecoder()
            .decode(Files.readString(keys.resolve("node.key")).replaceAll("-----.*-----", ""));
    String sec1 = Base64.getEncoder().encodeToString(Arrays.copyOfRange(pkcs8, 25, pkcs8.length));
    Files.writeString(
        keys.resolve("node.key"),
        "-----BEGIN EC PRIVATE KEY-----\n" + sec1 + "\n-----END EC PRIVATE KEY-----\n");
  }

  @BeforeEach
  void start() throws IOException {
    for (int port : LocalCluster.freePorts(3)) {
      nodes.add(new Node("n" + (nodes.size() + 1), "127.0.0.1", port));
    }
    List<CompletableFuture<Database>> opening = new ArrayList<>();
    for (Node node : nodes) {
      opening.add(CompletableFuture.supplyAsync(() -> open(node), Thread::startVirtualThread));
    }
    for (CompletableFuture<Database> each : opening) {
      databases.add(each.join());
      servers.add(PhenixServer.start(databases.getLast(), ServerOptions.onLoopback(0)));
    }
  }

  private Database open(Node node) {
    Path data = folder.resolve(node.id());
    ClusterOptions.Tls tls =
        new ClusterOptions.Tls(
            keys.resolve("node.key"), keys.resolve("node.crt"), keys.resolve("authority.crt"));
    SharedLog log =
        ClusterProvider.joinCluster(new ClusterOptions(data, node.id(), nodes, tls, 500));
    logs.put(node.id(), log);
    StorageOptions storage = StorageOptions.at(data).sharedBy(log);
    return EmbeddedDatabase.open(new DatabaseOptions(storage, 64 << 20));
  }

  @AfterEach
  void stop() {
    servers.forEach(PhenixServer::close);
    databases.forEach(Database::close);
  }

  private String url() {
    List<String> hosts =
        servers.stream().map(server -> server.jdbcUrl().replaceFirst(".*//", "")).toList();
    return "jdbc:phenix://" + String.join(",", hosts);
  }

  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertTrue(rows.next());
      return rows.getString(1);
    }
  }

  @Test
  void connectionsGoToTheLeaderAndFollowIt() throws SQLException {
    String before;
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER)");
      before = value(connection, "SELECT node_id FROM sys.nodes WHERE this_node");
      assertEquals(
          before, value(connection, "SELECT node_id FROM sys.nodes WHERE role = 'leader'"));
      assertTrue(connection.isValid(5));

      int leader = Integer.parseInt(before.substring(1)) - 1;
      databases.get(leader).close();
      assertFalse(connection.isValid(5));
      assertThrows(SQLException.class, () -> statement.execute("INSERT INTO t VALUES (0)"));
    }
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      assertEquals(1, statement.executeUpdate("INSERT INTO t VALUES (1)"));
      assertFalse(
          before.equals(value(connection, "SELECT node_id FROM sys.nodes WHERE this_node")));
    }
  }

  @Test
  void theNextLeaderHasTheForeignTables() throws SQLException {
    String sourceUrl = "jdbc:phenix:mem:source-of-a-cluster";
    try (Connection source = DriverManager.getConnection(sourceUrl);
        Statement inSource = source.createStatement()) {
      inSource.execute("CREATE TABLE t (id INTEGER)");
      int leader;
      try (Connection connection = DriverManager.getConnection(url());
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE SERVER s FOREIGN DATA WRAPPER jdbc OPTIONS (url '" + sourceUrl + "')");
        statement.execute("IMPORT FOREIGN SCHEMA main FROM SERVER s INTO main");
        statement.execute("INSERT INTO t VALUES (1)");
        leader =
            Integer.parseInt(
                    value(connection, "SELECT node_id FROM sys.nodes WHERE this_node").substring(1))
                - 1;
      }
      databases.get(leader).close();
      try (Connection connection = DriverManager.getConnection(url());
          Statement statement = connection.createStatement()) {
        statement.execute("INSERT INTO t VALUES (2)");
        assertEquals("3", value(connection, "SELECT SUM(id) FROM t"));
      }
      assertEquals("3", value(source, "SELECT SUM(id) FROM t"));
    }
  }

  @Test
  void aSecondaryCanBeAskedFor() throws SQLException {
    try (Connection connection =
        DriverManager.getConnection(url() + "?targetServerType=secondary")) {
      assertEquals("t", value(connection, "SELECT pg_is_in_recovery()"));
      SQLException refused =
          assertThrows(
              SQLException.class,
              () -> connection.createStatement().execute("CREATE TABLE u (i INT)"));
      assertEquals("25006", refused.getSQLState());
    }
  }

  private int status(String path) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + servers.getFirst().port() + path);
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    try {
      return request.getResponseCode();
    } finally {
      request.disconnect();
    }
  }

  /** Whether the first node sends anything to who trusts it and shows no certificate. */
  private boolean talksToStrangers() throws Exception {
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(
        KeyStore.getInstance(
            keys.resolve("authority.p12").toFile(), TestKeys.PASSWORD.toCharArray()));
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(new KeyManager[0], trust.getTrustManagers(), null);
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", nodes.getFirst().port())) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      return socket.getInputStream().read() >= 0;
    } catch (SSLException | SocketException refused) {
      assertFalse(refused.getCause() instanceof CertificateException, refused::toString);
      return false;
    }
  }

  @Test
  void aNodeWithoutALeaderIsNotReady() throws IOException {
    databases.get(1).close();
    databases.get(2).close();
    Gauge leaderless = databases.getFirst().metrics().get("phenix.cluster.leaderless").gauge();
    while (leaderless.value() == 0) {
      LockSupport.parkNanos(10_000_000);
    }
    assertEquals(503, status("/health/ready"));
    assertEquals(200, status("/health/live"));
  }

  @Test
  void aNodeIgnoresStrangersAndIsNotReadyWhileItCannotFollow() throws Exception {
    assertFalse(talksToStrangers());
    databases.getFirst().engine().catchUp(0);
    assertEquals(200, status("/health/ready"));
    Objects.requireNonNull(Objects.requireNonNull(logs.get("n1")).recovery())
        .halt(new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, "of a later release"));
    assertEquals(503, status("/health/ready"));
    assertEquals(200, status("/health/live"));
    assertEquals(
        1, databases.getFirst().metrics().get("phenix.cluster.standstill").gauge().value());
  }

  @Test
  void aClusterHasOneDatabase() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      assertEquals(
          "0A000",
          assertThrows(SQLException.class, () -> statement.execute("CREATE DATABASE other"))
              .getSQLState());
    }
  }
}
