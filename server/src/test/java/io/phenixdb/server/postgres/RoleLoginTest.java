package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** When a server asks for passwords, and what the options of a role do to its sessions. */
@Tag("long")
class RoleLoginTest {
  private final RunningServer server = RunningServer.start();

  @AfterEach
  void stop() {
    server.close();
  }

  private Connection port(String user) throws SQLException {
    return server.connect("user", user, "password", "secret");
  }

  private Connection jdbc(String user, String properties) throws SQLException {
    return DriverManager.getConnection(server.server().jdbcUrl() + properties, user, "secret");
  }

  /** Runs statements and closes the connection; the first value of the last one. */
  private static String ask(Connection connection, String... statements) throws SQLException {
    try (connection;
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
      ResultSet rows = statement.getResultSet();
      return rows != null && rows.next() ? rows.getString(1) : "";
    }
  }

  private static String state(Executable action) {
    return assertThrows(SQLException.class, action).getSQLState();
  }

  @Test
  void onlyARoleThatCanLogInTurnsAuthenticationOn() throws SQLException {
    Connection earlier = port("guest");
    ask(port("postgres"), "CREATE ROLE readers", "CREATE USER app", "CREATE TABLE t (a INT)");
    assertEquals(
        "0", ask(port("postgres"), "GRANT SELECT ON t TO postgres", "SELECT count(*) FROM t"));
    assertEquals(
        "0", ask(DriverManager.getConnection(server.server().jdbcUrl()), "SELECT count(*) FROM t"));
    assertEquals("42501", state(() -> ask(port("app"), "SELECT * FROM t")));
    assertEquals("28000", state(() -> port("readers")));
    assertEquals("28000", state(() -> port("guest")));
    try (earlier) {
      assertEquals(
          "0", ask(port("postgres"), "ALTER USER app PASSWORD 'secret'", "SELECT count(*) FROM t"));
      assertEquals("42501", state(() -> ask(earlier, "SELECT * FROM t")));
    }
    assertEquals("28P01", state(() -> port("postgres")));
    server.run("DROP USER app", "ALTER ROLE readers NOINHERIT", "CREATE ROLE more");
    assertEquals("28P01", state(() -> port("postgres")));
  }

  @Test
  void aTokenTurnsItOn() throws SQLException {
    ask(port("postgres"), "CREATE USER app", "CREATE TOKEN one FOR ROLE app", "REVOKE TOKEN one");
    assertEquals("28P01", state(() -> port("postgres")));
  }

  @Test
  void aRoleOfAnEarlierReleaseKeepsItOn() {
    try (Transaction transaction =
        server.database().engine().begin(IsolationLevel.SNAPSHOT, false)) {
      transaction.change(
          new CatalogChange.PutRole(
              new RoleDefinition("old", false, false, false, null, List.of())));
      transaction.commit();
    }
    server.run("CREATE ROLE readers", "DROP ROLE old");
    assertEquals("28P01", state(() -> port("postgres")));
  }

  @Test
  void aPasswordExpiresAndConnectionsAreLimited() throws SQLException {
    server.run(
        "CREATE USER old PASSWORD 'secret' VALID UNTIL '2001-01-01'",
        "CREATE USER few ENCRYPTED PASSWORD 'secret' CONNECTION LIMIT 1");
    assertEquals(
        List.of("28P01", "28P01"), List.of(state(() -> port("old")), state(() -> jdbc("old", ""))));
    server.run("ALTER USER old VALID UNTIL 'infinity'");
    assertEquals(
        "infinity", ask(port("old"), "SELECT rolvaliduntil FROM pg_roles WHERE rolname = 'old'"));
    try (Connection _ = jdbc("few", "")) {
      assertEquals(
          List.of("53300", "53300"),
          List.of(state(() -> port("few")), state(() -> jdbc("few", ""))));
    }
    port("few").close();
  }

  @Test
  void aHashedPasswordIsTakenAsItsVerifier() throws SQLException {
    server.run("CREATE USER admin SUPERUSER PASSWORD 'secret'");
    String hashed = ask(port("admin"), "SELECT rolpassword FROM pg_authid WHERE rolname = 'admin'");
    server.run("CREATE USER twin PASSWORD '" + hashed + "'");
    assertEquals("twin", ask(jdbc("twin", ""), "SELECT current_user"));
    assertEquals("42501", state(() -> ask(port("twin"), "SELECT * FROM pg_authid")));
    assertEquals(
        "28P01",
        state(() -> DriverManager.getConnection(server.server().jdbcUrl(), "twin", hashed)));
  }

  @Test
  void sessionsBeginWithTheSettingsOfTheirRole() throws SQLException {
    server.run(
        "CREATE USER app PASSWORD 'secret'",
        "CREATE SCHEMA shop AUTHORIZATION app",
        "CREATE ROLE staff ROLE app",
        "ALTER ROLE app SET search_path = shop, later",
        "ALTER ROLE app SET app.tenant = 'any'",
        "ALTER ROLE app IN DATABASE memory SET app.tenant = 'here'",
        "ALTER ROLE app SET default_transaction_read_only = on");
    String both = "SELECT current_schema || ' ' || current_setting('app.tenant')";
    for (Connection connection :
        List.of(port("app"), jdbc("app", ""), jdbc("app", "?compatibility=postgresql"))) {
      assertEquals("shop here", ask(connection, "SET app.tenant = 'other'", "RESET ALL", both));
    }
    assertEquals("25006", state(() -> ask(port("app"), "CREATE TABLE t (a INT)")));
    assertEquals(
        "shop own",
        ask(
            server.connect("user", "app", "password", "secret", "options", "-c app.tenant=own"),
            both));
    server.run("ALTER ROLE app SET role = staff");
    assertEquals("staff", ask(port("app"), "SELECT current_user"));
  }

  @Test
  void aRoleWithCreateDbOwnsItsDatabases() throws SQLException {
    server.run(
        "CREATE USER maker CREATEDB PASSWORD 'secret'",
        "CREATE USER app PASSWORD 'secret'",
        "CREATE DATABASE others");
    assertEquals("42501", state(() -> ask(port("app"), "CREATE DATABASE shop")));
    for (String sql :
        List.of(
            "DROP DATABASE others",
            "CREATE DATABASE shop OWNER app",
            "CREATE DATABASE shop TEMPLATE others",
            "GRANT CREATE ON DATABASE others TO app")) {
      assertEquals("42501", state(() -> ask(port("maker"), sql)), sql);
    }
    ask(port("maker"), "CREATE DATABASE shop", "GRANT ALL PRIVILEGES ON DATABASE shop TO app");
    ask(jdbc("maker", "?database=shop"), "CREATE TABLE t (a INT)", "CREATE SCHEMA one");
    ask(jdbc("app", "?database=shop"), "CREATE SCHEMA two");
    assertEquals("42501", state(() -> ask(port("app"), "CREATE SCHEMA two")));
    ask(port("maker"), "DROP DATABASE shop", "CREATE DATABASE shop");
    assertEquals("42501", state(() -> ask(jdbc("app", "?database=shop"), "CREATE SCHEMA two")));
  }

  @Test
  void predefinedRolesSeeAndEndOtherSessions() throws SQLException {
    server.run(
        "CREATE USER app PASSWORD 'secret'",
        "CREATE USER admin SUPERUSER PASSWORD 'secret'",
        "CREATE USER watcher PASSWORD 'secret' IN ROLE pg_monitor");
    String cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE usename = ";
    try (Connection _ = port("app");
        Connection _ = port("admin")) {
      assertEquals(
          "idle", ask(port("watcher"), "SELECT state FROM pg_stat_activity WHERE usename = 'app'"));
      assertEquals("42501", state(() -> ask(port("watcher"), cancel + "'app'")));
      server.run("GRANT pg_signal_backend TO watcher");
      assertEquals("t", ask(port("watcher"), cancel + "'app'"));
      assertEquals("42501", state(() -> ask(port("watcher"), cancel + "'admin'")));
    }
  }
}
