package io.phenixdb.migration.source.mysql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestMariaDb;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.source.ServerAddress;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A MySQL server whose certificate is for the name localhost, and signed by itself. */
@Tag("long")
class MySqlTlsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String PASSWORD = "secret";
  private static final int FIRST_EVENT = 4;
  private static TestMariaDb server;
  @TempDir static Path folder;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(TestMariaDb.mySql().isPresent(), "MySQL is not installed");
    certify("server");
    certify("other");
    server =
        TestMariaDb.startMySql(
            "--ssl-cert=" + folder.resolve("server.pem"),
            "--ssl-key=" + folder.resolve("server.key"));
    server.createDatabase("shop");
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  /** Writes a key, its certificate, and a trust store with that certificate. */
  private static void certify(String name) throws Exception {
    Path file = folder.resolve(name + ".keys");
    String options =
        "-genkeypair -alias own -keyalg EC -dname CN=localhost -ext san=dns:localhost -storepass ";
    ProcessBuilder keytool =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    keytool.command().addAll(List.of((options + PASSWORD).split(" ")));
    keytool.command().addAll(List.of("-keystore", file.toString()));
    assertEquals(0, keytool.start().waitFor());

    KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    writePem(name + ".key", "PRIVATE KEY", keys.getKey("own", PASSWORD.toCharArray()).getEncoded());
    writePem(name + ".pem", "CERTIFICATE", keys.getCertificate("own").getEncoded());
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry("own", keys.getCertificate("own"));
    try (OutputStream out = Files.newOutputStream(folder.resolve(name + ".jks"))) {
      trusted.store(out, PASSWORD.toCharArray());
    }
  }

  private static void writePem(String name, String kind, byte[] content) throws Exception {
    Files.writeString(
        folder.resolve(name),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(kind, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)));
  }

  /** The address for a user who has not logged in yet, so that the server wants the password. */
  private static ServerAddress firstLogin(String hostAndParameters) throws SQLException {
    try (SqlConnection root = new SqlConnection(DriverManager.getConnection(server.url("")))) {
      root.execute("CREATE USER IF NOT EXISTS mover IDENTIFIED BY '" + PASSWORD + "'");
      root.execute("GRANT ALL ON *.* TO mover");
      root.execute("FLUSH PRIVILEGES");
    }
    String place = hostAndParameters.replace("?", ":" + server.port() + "/shop?");
    return ServerAddress.parse("mysql://mover@" + place.replace("$", folder + "/"), PASSWORD);
  }

  private static void readBinaryLog(ServerAddress address) throws SQLException {
    try (BinlogEvents events = new BinlogEvents(address, TIMEOUT, "", FIRST_EVENT)) {
      while (events.next() == null) {
        Thread.onSpinWait();
      }
    }
  }

  @Test
  void thePasswordDoesNotGoToAnUnknownServerUnlessTheUrlAllowsIt() throws SQLException {
    MySqlSource source = new MySqlSource(firstLogin("localhost?"), TIMEOUT);
    String message = assertThrows(MigrationException.class, source::connect).getMessage();
    assertTrue(message.contains("sslMode=trust"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost?sslMode=verify-full",
        "localhost?sslmode=verify-ca",
        "localhost?ssl-mode=VERIFY_IDENTITY",
        "localhost?useSSL=1",
        "localhost?verifyServerCertificate=true",
        "localhost?serverSslCert=$other.pem",
        "localhost?sslMode=VERIFY_CA&trustCertificateKeyStoreUrl=file:$other.jks",
        "127.0.0.1?sslMode=verify-full&serverSslCert=$server.pem"
      })
  void noConnectionAcceptsAServerThatFailsTheVerification(String url) throws SQLException {
    ServerAddress address = firstLogin(url);
    assertThrows(MigrationException.class, new MySqlSource(address, TIMEOUT)::connect);
    assertThrows(SQLException.class, () -> readBinaryLog(address));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost?sslMode=trust",
        "localhost?sslMode=PREFERRED",
        "localhost?requireSSL=true",
        "localhost?sslMode=verify-full&serverSslCert=$server.pem",
        "localhost?sslMode=VERIFY_IDENTITY&trustCertificateKeyStoreUrl=file:$server.jks",
        "127.0.0.1?ssl-ca=$server.pem"
      })
  void allConnectionsAcceptAServerThatTheUrlTrusts(String url) throws SQLException {
    try (SqlConnection connection = new MySqlSource(firstLogin(url), TIMEOUT).connect()) {
      assertNotEquals("", connection.row("SHOW STATUS LIKE 'Ssl_cipher'").text(1));
    }
    readBinaryLog(firstLogin(url));
  }

  @Test
  void onlyThePreferredModeGoesOnWithoutTls() throws Exception {
    assumeTrue(TestMariaDb.isInstalled(), "MariaDB is not installed");
    try (TestMariaDb plain = TestMariaDb.start("--skip-ssl")) {
      String url = plain.createDatabase("shop");
      ServerAddress preferred = ServerAddress.parse(url + "&sslMode=PREFERRED", null);
      new MySqlSource(preferred, TIMEOUT).connect().close();
      readBinaryLog(preferred);

      ServerAddress required = ServerAddress.parse(url + "&requireSSL=true", null);
      assertThrows(MigrationException.class, new MySqlSource(required, TIMEOUT)::connect);
      assertThrows(SQLException.class, () -> readBinaryLog(required));
    }
  }
}
