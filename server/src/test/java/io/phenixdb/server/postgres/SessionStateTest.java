package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.PGConnection;

/**
 * What the end of a transaction and DISCARD ALL do to settings, roles and cursors, on both ports.
 */
@Tag("long")
class SessionStateTest {
  private static final String TENANT = "SELECT current_setting('app.tenant', true)";
  private static final String HELD = " CURSOR WITH HOLD FOR SELECT * FROM generate_series(1, 3)";
  private static final String PASSWORD = "long-enough-secret";
  private static RunningServer server;
  private Connection connection;

  enum Port {
    JDBC,
    SIMPLE,
    EXTENDED
  }

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    server.run(
        "CREATE USER tester SUPERUSER PASSWORD '" + PASSWORD + "'",
        "CREATE ROLE clerk",
        "CREATE SCHEMA north",
        "CREATE TABLE part (id INT PRIMARY KEY, whole INT REFERENCES part DEFERRABLE INITIALLY DEFERRED)",
        "CREATE FUNCTION inside(is_local BOOLEAN) RETURNS TEXT LANGUAGE plpgsql SET app.tenant = 'clause' AS $$ BEGIN RETURN set_config('app.tenant', 'body', is_local); END $$");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @EnumSource
  void rollbackUndoesEveryWayOfSetting(Port port) throws SQLException {
    connect(port);
    run("SET work_mem = '8MB'");
    String before = everything();
    for (String change :
        List.of(
            "SET app.tenant = 'east'",
            "RESET app.tenant",
            "RESET ALL",
            "SET work_mem TO DEFAULT",
            "SELECT set_config('app.tenant', 'east', false)",
            "SELECT set_config('role', 'clerk', false)",
            "DO $$ BEGIN SET app.tenant = 'east'; END $$",
            "SELECT inside(false)",
            "SET ROLE clerk",
            "SET SESSION AUTHORIZATION clerk",
            "SET search_path = north",
            "SET SCHEMA 'north'",
            "SET TIME ZONE 'Asia/Tokyo'",
            "SET application_name = 'other'",
            "SET session_replication_role = replica",
            "SET synchronous_commit = 'group'",
            "SET transaction_read_only = on",
            "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ ONLY")) {
      run("BEGIN", change);
      assertNotEquals(before, everything(), change);
      run("ROLLBACK");
      assertEquals(before, everything(), change);
    }
    fails("23503", "INSERT INTO part VALUES (1, 404)");
  }

  @ParameterizedTest
  @EnumSource
  void commitKeepsTheLastValueThatIsNotLocal(Port port) throws SQLException {
    connect(port);
    run(
        "BEGIN",
        "SET LOCAL app.tenant = 'a'",
        "SET app.tenant = 'b'",
        "SET LOCAL app.tenant = 'c'",
        "COMMIT AND CHAIN");
    assertEquals("b", rows(TENANT));
    run("SET LOCAL app.tenant = 'd'", "SET app.tenant = 'e'", "ROLLBACK", "SELECT inside(true)");
    assertEquals("b", rows(TENANT));
    run("SELECT inside(false)");
    assertEquals("body", rows(TENANT));
  }

  @ParameterizedTest
  @EnumSource
  void failuresUndoSettings(Port port) throws SQLException {
    connect(port);
    run("BEGIN", "SET app.tenant = 'commit'", "INSERT INTO part VALUES (1, 404)");
    fails("23503", "COMMIT");
    assertEquals("none", rows(TENANT));
    fails("23503", "INSERT INTO part VALUES (1, length(set_config('app.tenant', 'own', false)))");
    assertEquals("none", rows(TENANT));
    run(
        "DO $$ BEGIN SET app.tenant = 'block'; RAISE 'no'; EXCEPTION WHEN OTHERS THEN NULL; END $$");
    assertEquals("none", rows(TENANT));
    run("BEGIN");
    fails("22P02", "SELECT set_config('app.tenant', 'query', false)::int");
    run("COMMIT");
    assertEquals("none", rows(TENANT));
    if (port != Port.JDBC) {
      fails("22012", "SET app.tenant = 'implicit'; SELECT 1 / 0");
      assertEquals("none", rows(TENANT));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSavepointUndoesSet(Port port) throws SQLException {
    connect(port);
    run(
        "BEGIN",
        "SAVEPOINT s",
        "SET LOCAL app.tenant = 'a'",
        "SET app.tenant = 'b'",
        "SET LOCAL app.tenant = 'c'",
        "ROLLBACK TO s");
    assertEquals("none", rows(TENANT));
    run("ROLLBACK");
    assertEquals("none", rows(TENANT));
  }

  @ParameterizedTest
  @EnumSource
  void undoingNeedsNoPrivilege(Port port) throws SQLException {
    connect(port);
    run(
        "SET session_replication_role = replica",
        "SET ROLE clerk",
        "BEGIN",
        "RESET session_replication_role",
        "RESET ROLE",
        "ROLLBACK");
    assertEquals(
        "clerk replica", rows("SELECT current_user, current_setting('session_replication_role')"));
  }

  @Test
  void jdbcSettersAndSettingsBeforeATransactionSurviveRollback() throws SQLException {
    connect(Port.JDBC);
    connection.setAutoCommit(false);
    run(
        "SET app.tenant = 'pool'",
        "SELECT 1",
        "SET app.tenant = 'user'",
        "SET search_path = sys",
        "SET enable_external_access = off");
    connection.setSchema("north");
    connection.setClientInfo("ApplicationName", "shop");
    connection.rollback();
    assertEquals("pool", rows(TENANT));
    assertEquals("north", connection.getSchema());
    assertEquals("shop", rows("SHOW application_name"));
    assertEquals("off", rows("SHOW enable_external_access"));
  }

  @Test
  void theClientIsToldOfRestoredSettings() throws SQLException {
    connect(Port.EXTENDED);
    PGConnection client = connection.unwrap(PGConnection.class);
    run("SET TIME ZONE 'Europe/Oslo'", "BEGIN", "SET TIME ZONE 'Asia/Tokyo'");
    assertEquals("Asia/Tokyo", client.getParameterStatus("TimeZone"));
    fails("42601", "SELEC");
    assertEquals("Europe/Oslo", client.getParameterStatus("TimeZone"));
  }

  @ParameterizedTest
  @EnumSource
  void cursorsEndWithWhatDeclaredThem(Port port) throws SQLException {
    connect(port);
    run(
        "BEGIN",
        "DECLARE kept" + HELD,
        "DECLARE plain CURSOR FOR SELECT 1",
        "SAVEPOINT s",
        "DECLARE nested" + HELD,
        "ROLLBACK TO s",
        "COMMIT");
    run("BEGIN", "DECLARE undone" + HELD, "MOVE kept", "ROLLBACK");
    run("BEGIN", "DECLARE failed" + HELD, "INSERT INTO part VALUES (1, 404)");
    fails("23503", "COMMIT");
    for (String name : List.of("plain", "nested", "undone", "failed")) {
      fails("34000", "FETCH " + name);
    }
    assertEquals("2 3", rows("FETCH ALL FROM kept"));
  }

  @ParameterizedTest
  @EnumSource
  void aHeldCursorKeepsTheSettingsOfItsDeclaration(Port port) throws SQLException {
    connect(port);
    run("DECLARE c CURSOR WITH HOLD FOR " + TENANT, "SET app.tenant = 'west'");
    assertEquals("none", rows("FETCH c"));
  }

  @ParameterizedTest
  @EnumSource
  void aCursorScrollsAcrossBatches(Port port) throws SQLException {
    connect(port);
    run("BEGIN", "DECLARE c SCROLL CURSOR FOR SELECT * FROM generate_series(1, 5000)");
    assertEquals("2050", rows("FETCH ABSOLUTE 2050 c"));
    assertEquals("2049 2048 2047", rows("FETCH BACKWARD 3 c"));
    assertEquals("2048 2049", rows("FETCH 2 c"));
    assertEquals("5000", rows("FETCH LAST c"));
  }

  @ParameterizedTest
  @EnumSource
  void discardAllLeavesNothing(Port port) throws SQLException {
    connect(port);
    run("RESET app.tenant");
    String fresh = everything();
    run(
        "DECLARE page" + HELD,
        "LISTEN jobs",
        "PREPARE p AS SELECT 1",
        "CREATE TEMPORARY TABLE scratch (n INT)",
        "SELECT pg_advisory_lock(7)",
        "SET app.tenant = 'east'",
        "SET search_path = north",
        "SET SESSION AUTHORIZATION clerk",
        "DISCARD ALL",
        "BEGIN",
        "ROLLBACK");
    assertEquals("", rows("SELECT * FROM pg_listening_channels()"));
    assertEquals(fresh, everything());
    assertEquals("0", rows("SELECT pg_advisory_unlock(7)::int"));
    fails("34000", "FETCH page");
    fails("26000", "EXECUTE p");
    fails("42P01", "SELECT * FROM scratch");
  }

  private void connect(Port port) throws SQLException {
    connection =
        port == Port.JDBC
            ? DriverManager.getConnection(server.server().jdbcUrl(), "tester", PASSWORD)
            : server.connect(
                "password",
                PASSWORD,
                "assumeMinServerVersion",
                "15",
                "preferQueryMode",
                port.name().toLowerCase(Locale.ROOT));
    run("SET app.tenant = 'none'");
  }

  private void run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private void fails(String state, String sql) {
    assertEquals(state, assertThrows(SQLException.class, () -> run(sql), sql).getSQLState(), sql);
  }

  private String everything() throws SQLException {
    return rows(TENANT + ", current_user") + rows("SHOW ALL");
  }

  /** All values, separated by blanks. */
  private String rows(String sql) throws SQLException {
    StringJoiner values = new StringJoiner(" ");
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(rows.getString(i));
        }
      }
    }
    return values.toString();
  }

  @ParameterizedTest
  @EnumSource
  void cachedPlansDoNotCarryPrivilegesToAnotherRole(Port port) throws SQLException {
    connect(port);
    run(
        "CREATE TABLE note (id INT PRIMARY KEY)",
        "INSERT INTO note VALUES (1), (2)",
        "GRANT SELECT ON note TO clerk",
        "ALTER TABLE note ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY low ON note USING (id = 1)");
    try (PreparedStatement lookup =
        connection.prepareStatement("SELECT id FROM note WHERE id = ?")) {
      lookup.setInt(1, 2);
      for (int round = 0; round < 8; round++) {
        assertEquals("2", rows("SELECT count(*) FROM note"));
        assertTrue(lookup.executeQuery().next());
        run("DELETE FROM note WHERE id = 3", "BEGIN", "SET LOCAL ROLE clerk");
        assertEquals("1", rows("SELECT count(*) FROM note"));
        assertFalse(lookup.executeQuery().next());
        fails("42501", "DELETE FROM note WHERE id = 3");
        run("ROLLBACK");
      }
    }
    run("DROP TABLE note");
  }
}
