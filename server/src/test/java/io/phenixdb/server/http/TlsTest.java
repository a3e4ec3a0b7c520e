package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import java.io.BufferedReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS between driver and server, with certificates made for the test. */
@Tag("long")
class TlsTest {
  private static final String LOCAL = "SAN=IP:127.0.0.1,DNS:localhost";

  @TempDir private static Path folder;
  private static TestKeys keys;
  private static Database database;

  @BeforeAll
  static void makeKeys() throws Exception {
    keys = new TestKeys(folder);
    for (String name : List.of("server", "client", "stranger")) {
      keys.store(name, "-ext", LOCAL);
      keys.certificate(name);
      keys.key(name);
    }
    keys.store("elsewhere", "-ext", "SAN=DNS:elsewhere.example");
    keys.certificate("elsewhere");
    keys.store("authority", "-ext", "BC=ca:true");
    keys.certificate("authority");
    keys.signed("old", "authority", "-ext", LOCAL, "-startdate", "-10d", "-validity", "1");
    keys.signed("current", "authority", "-ext", LOCAL);
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  }

  @AfterAll
  static void close() {
    database.close();
  }

  private static ServerTls store(String name, @Nullable Path clients) {
    return ServerTls.of(
        new ServerTls.Files(folder.resolve(name + ".p12"), TestKeys.PASSWORD, null, null, clients));
  }

  private static ServerTls pem(String name) {
    return ServerTls.of(
        new ServerTls.Files(
            null, "", folder.resolve(name + ".crt"), folder.resolve(name + ".key"), null));
  }

  private static PhenixServer serve(ServerTls tls) {
    return PhenixServer.start(database, ServerOptions.onLoopback(0).withTls(tls));
  }

  private static String file(String name) {
    return URLEncoder.encode(folder.resolve(name).toString(), StandardCharsets.UTF_8);
  }

  private static void assertWorks(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        ResultSet rows = connection.createStatement().executeQuery("SELECT 6 * 7")) {
      assertTrue(rows.next());
      assertEquals(42, rows.getInt(1));
      assertTrue(connection.isValid(5));
    }
  }

  private static void assertFails(String url, String word) {
    SQLException e = assertThrows(SQLException.class, () -> DriverManager.getConnection(url));
    assertEquals("08001", e.getSQLState(), e.getMessage());
    assertInstanceOf(SQLNonTransientConnectionException.class, e);
    assertTrue(e.getMessage().contains(word), e.getMessage());
  }

  @Test
  void aKeyStoreAndPemFilesServeAlike() throws Exception {
    try (PhenixServer server = serve(pem("current"))) {
      assertWorks(server.jdbcUrl() + "&sslTrust=" + file("authority.crt"));
    }
    for (ServerTls tls : List.of(store("server", null), pem("server"))) {
      try (PhenixServer server = serve(tls)) {
        assertWorks(server.jdbcUrl() + "&sslTrust=" + file("server.crt"));
        assertWorks(
            server.jdbcUrl()
                + "&sslTrust="
                + file("server.p12")
                + "&sslTrustPassword="
                + TestKeys.PASSWORD);
      }
    }
  }

  @Test
  void clientsOfPostgresNeedTheSameTls() throws Exception {
    ServerOptions options = ServerOptions.onLoopback(0).withPostgresPort(0);
    try (PhenixServer server =
        PhenixServer.start(database, options.withTls(store("server", null)))) {
      String url =
          "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/memory?user=me&sslmode=";
      assertWorks(url + "verify-full&sslrootcert=" + file("server.crt"));
      SQLException plain =
          assertThrows(SQLException.class, () -> DriverManager.getConnection(url + "disable"));
      assertEquals("28000", plain.getSQLState());
      assertThrows(
          SQLException.class,
          () ->
              DriverManager.getConnection(url + "verify-full&sslrootcert=" + file("stranger.crt")));
    }
  }

  @Test
  void certificatesThatDoNotFitAreRefused() {
    try (PhenixServer server = serve(store("server", null))) {
      assertFails(server.jdbcUrl(), "sslTrust");
      assertFails(server.jdbcUrl() + "&sslTrust=" + file("stranger.crt"), "sslTrust");
      assertFails(server.jdbcUrl() + "&sslTrust=" + file("absent.crt"), "absent.crt");
      assertFails(
          server.jdbcUrl() + "&sslTrust=" + file("server.p12") + "&sslTrustPassword=x", "password");
    }
    try (PhenixServer server = serve(store("elsewhere", null))) {
      assertFails(server.jdbcUrl() + "&sslTrust=" + file("elsewhere.crt"), "127.0.0.1");
    }
    try (PhenixServer server = serve(pem("old"))) {
      assertFails(server.jdbcUrl() + "&sslTrust=" + file("authority.crt"), "expired");
    }
  }

  @Test
  void clientsShowTheirCertificatesWhereTheyMust() throws Exception {
    try (PhenixServer server = serve(store("server", folder.resolve("client.crt")))) {
      String url = server.jdbcUrl() + "&sslTrust=" + file("server.crt");
      assertWorks(url + "&sslKey=" + file("client.p12") + "&sslKeyPassword=" + TestKeys.PASSWORD);
      assertWorks(url + "&sslKey=" + file("client.key") + "&sslCertificate=" + file("client.crt"));
      assertFails(url, "sslKey");
      assertFails(
          url + "&sslKey=" + file("stranger.p12") + "&sslKeyPassword=" + TestKeys.PASSWORD, "");
    }
  }

  @Test
  void plainAndSecureDoNotMix() {
    try (PhenixServer plain = PhenixServer.start(database, ServerOptions.onLoopback(0));
        PhenixServer secure = serve(store("server", null))) {
      assertFails(plain.jdbcUrl() + "?ssl=true", "ssl=true");
      String url = secure.jdbcUrl().replace("?ssl=true", "");
      SQLException e = assertThrows(SQLException.class, () -> DriverManager.getConnection(url));
      assertTrue(e.getSQLState().startsWith("08"), e.getMessage());
    }
  }

  @Test
  void olderVersionsOfTlsAreRefused() throws Exception {
    ServerTls tls = store("server", null);
    try (PhenixServer server = serve(tls)) {
      SSLContext context = SSLContext.getInstance("TLSv1.2");
      context.init(null, null, null);
      try (SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", server.port())) {
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        assertThrows(SSLHandshakeException.class, socket::startHandshake);
      }
    }
  }

  @Test
  void theNetworkNeedsTlsAndAUser() throws Exception {
    ServerOptions wide = ServerOptions.onLoopback(0).withHost("0.0.0.0");
    try (Database own = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      assertRefused(own, wide, "--tls-keystore");
      ServerOptions secure = wide.withTls(store("server", null));
      assertRefused(own, secure, "CREATE USER");
      run(own, "CREATE USER admin PASSWORD 'secret' SUPERUSER");
      try (PhenixServer server = PhenixServer.start(own, secure)) {
        String url =
            "jdbc:phenix://127.0.0.1:" + server.port() + "?ssl=true&sslTrust=" + file("server.crt");
        assertWorks(url + "&user=admin&password=secret");
        run(own, "DROP USER admin");
        SQLException e = assertThrows(SQLException.class, () -> DriverManager.getConnection(url));
        assertEquals("28000", e.getSQLState(), e.getMessage());
      }
    }
  }

  private static void assertRefused(Database database, ServerOptions options, String word) {
    DatabaseException e =
        assertThrows(DatabaseException.class, () -> PhenixServer.start(database, options));
    assertEquals("28000", e.state().code());
    assertTrue(e.getMessage().contains(word), e.getMessage());
  }

  private static void run(Database database, String sql) {
    try (Session session = database.connect("");
        var statement = session.prepare(sql);
        var result = statement.execute(List.of(), 0, 0)) {
      assertEquals(0, result.columns().size());
    }
  }

  @Test
  void filesThatCannotBeUsedAreNamed() throws Exception {
    Path broken = Files.writeString(folder.resolve("broken.pem"), "-----BEGIN NOTHING-----");
    for (ServerTls.Files files :
        List.of(
            new ServerTls.Files(folder.resolve("server.p12"), "wrong", null, null, null),
            new ServerTls.Files(null, "", broken, folder.resolve("server.key"), null),
            new ServerTls.Files(null, "", folder.resolve("server.crt"), broken, null),
            new ServerTls.Files(
                null, "", folder.resolve("none.pem"), folder.resolve("server.key"), null))) {
      assertEquals(
          "58030", assertThrows(DatabaseException.class, () -> ServerTls.of(files)).state().code());
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> ServerTls.of(new ServerTls.Files(null, "", broken, null, null)));
  }

  @Test
  void aClientThatDiesIsNoticed() throws Exception {
    try (PhenixServer server = serve(store("server", null))) {
      String url = server.jdbcUrl() + "&sslTrust=" + file("server.crt");
      for (String sql : List.of("SELECT 1", DyingWorker.ENDLESS)) {
        Process worker = DyingWorker.start(url, sql);
        try (BufferedReader output = worker.inputReader()) {
          assertEquals("begins", output.readLine());
          if (!sql.equals(DyingWorker.ENDLESS)) {
            assertEquals("row 1", output.readLine());
          }
          assertEquals(1, server.connectionCount());
        } finally {
          worker.destroyForcibly();
        }
        while (server.connectionCount() > 0) {
          Thread.onSpinWait();
        }
      }
    }
  }
}
