package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.setting.SettingSource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What of a server changes while it runs. */
@Tag("long")
class ServerSettingsTest {
  private static final String ENDLESS =
      "SELECT COUNT(*) FROM generate_series(1, 3000000) AS a (x), generate_series(1, 3000000) AS b (y)"
          + " WHERE a.x + b.y = -1";

  @TempDir private Path folder;

  private Database open() {
    return EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("db")));
  }

  private static PhenixServer serve(Database database, SettingSource ofConnections) {
    return PhenixServer.start(
        database,
        ServerOptions.onLoopback(0).withLimits(ServerLimits.DEFAULT.withConnections(50)),
        null,
        name -> name.equals("max_connections") ? ofConnections : SettingSource.DEFAULT);
  }

  private static String state(Connection connection, String setting) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT setting || '|' || source || '|' || context || '|' || coalesce(system_setting, '-')"
                    + " FROM sys.settings WHERE name = '"
                    + setting
                    + "'")) {
      assertTrue(rows.next(), setting);
      return rows.getString(1);
    }
  }

  private static SQLWarning run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return statement.getWarnings();
    }
  }

  private static void refused(String state, Connection connection, String sql) {
    SQLException e = assertThrows(SQLException.class, () -> run(connection, sql));
    assertEquals(state, e.getSQLState(), e.getMessage());
  }

  @Test
  void limitsHoldAtOnceAndAfterTheNextStart() throws Exception {
    try (Database database = open()) {
      try (PhenixServer server = serve(database, SettingSource.CONFIGURATION_FILE);
          Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
        assertEquals("50|configuration file|system|-", state(connection, "max_connections"));
        run(connection, "ALTER SYSTEM SET max_connections = 1");
        SQLException full =
            assertThrows(
                SQLException.class, () -> DriverManager.getConnection(server.jdbcUrl()).close());
        assertEquals("53300", full.getSQLState());
        run(connection, "ALTER SYSTEM SET max_statement_seconds = 1");
        refused("57014", connection, ENDLESS);
        run(connection, "ALTER SYSTEM SET max_request_mib = 1");
        refused("54000", connection, "SELECT 1" + " ".repeat(2 << 20));
        refused("22023", connection, "ALTER SYSTEM SET max_requests = 0");
        refused("22023", connection, "ALTER SYSTEM SET max_connections = 'many'");
        refused("55P02", connection, "ALTER SYSTEM SET port = 1");
      }
      try (PhenixServer server = serve(database, SettingSource.CONFIGURATION_FILE);
          Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
        assertEquals("1|ALTER SYSTEM|system|1", state(connection, "max_connections"));
        run(connection, "ALTER SYSTEM RESET max_connections");
        assertEquals("50|configuration file|system|-", state(connection, "max_connections"));
        DriverManager.getConnection(server.jdbcUrl()).close();
      }
    }
  }

  @Test
  void theCommandLineGoesFirstAtAStart() throws Exception {
    try (Database database = open()) {
      try (PhenixServer server = serve(database, SettingSource.COMMAND_LINE);
          Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
        SQLWarning warning = run(connection, "ALTER SYSTEM SET max_connections = 7");
        assertTrue(warning.getMessage().contains("will be 50"), warning.getMessage());
        assertEquals("7|ALTER SYSTEM|system|7", state(connection, "max_connections"));
      }
      try (PhenixServer server = serve(database, SettingSource.COMMAND_LINE);
          Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
        assertEquals("50|command line|system|7", state(connection, "max_connections"));
      }
    }
  }

  @Test
  void aRenewedCertificateIsUsedByNewConnections() throws Exception {
    TestKeys keys = new TestKeys(folder);
    for (String name : new String[] {"first", "second"}) {
      keys.store(name, "-ext", "SAN=IP:127.0.0.1");
      keys.certificate(name);
      keys.key(name);
    }
    install("first", "crt");
    install("first", "key");
    ServerTls tls =
        ServerTls.of(
            new ServerTls.Files(
                null, "", folder.resolve("used.crt"), folder.resolve("used.key"), null));
    try (Database database = open();
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withTls(tls))) {
      String first = server.jdbcUrl() + "&sslTrust=" + file("first.crt");
      String second = server.jdbcUrl() + "&sslTrust=" + file("second.crt");
      try (Connection open = DriverManager.getConnection(first)) {
        install("second", "crt");
        server.renewCertificates(); // its key is still to come
        DriverManager.getConnection(first).close();
        install("second", "key");
        server.renewCertificates();
        DriverManager.getConnection(second).close();
        SQLException e =
            assertThrows(SQLException.class, () -> DriverManager.getConnection(first).close());
        assertEquals("08001", e.getSQLState(), e.getMessage());
        assertTrue(open.isValid(5));
      }
    }
  }

  /** Puts a file in place of the one before it; the times differ whatever the clock's grain. */
  private void install(String name, String kind) throws Exception {
    Path used = folder.resolve("used." + kind);
    long before = Files.exists(used) ? Files.getLastModifiedTime(used).toMillis() : 0;
    Files.copy(folder.resolve(name + "." + kind), used, StandardCopyOption.REPLACE_EXISTING);
    Files.setLastModifiedTime(used, FileTime.fromMillis(before + 2000));
  }

  private String file(String name) {
    return URLEncoder.encode(folder.resolve(name).toString(), StandardCharsets.UTF_8);
  }
}
