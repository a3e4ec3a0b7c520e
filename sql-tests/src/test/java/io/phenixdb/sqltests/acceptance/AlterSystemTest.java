package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that hold for all sessions, embedded and on a server. */
@Tag("long")
class AlterSystemTest {
  private static final String STATE =
      "SELECT setting, source, system_setting, context, pending_restart FROM sys.settings WHERE name = '%s'";

  @TempDir private Path folder;

  private static String state(Connection connection, String setting) throws SQLException {
    return String.join("; ", Answers.rows(connection, String.format(STATE, setting)));
  }

  private static String show(Connection connection, String setting) throws SQLException {
    return String.join("; ", Answers.rows(connection, "SHOW " + setting));
  }

  private static SQLException refused(String state, Connection connection, String sql) {
    SQLException e = assertThrows(SQLException.class, () -> Answers.run(connection, sql));
    assertEquals(state, e.getSQLState(), e.getMessage());
    return e;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everySessionFollowsUnlessItHasSetItself(boolean remote) throws Exception {
    try (Place database = remote ? Place.remote() : Place.embedded();
        Connection admin = database.connect();
        Connection other = database.connect();
        Connection own = database.connect()) {
      Answers.run(own, "SET lock_timeout = '5s'");
      Answers.run(admin, "ALTER SYSTEM SET lock_timeout = '2s'");
      assertEquals("2s | ", show(admin, "lock_timeout"));
      assertEquals("2s | ", show(other, "lock_timeout"));
      assertEquals("5s | ", show(own, "lock_timeout"));
      assertEquals("2000 | ALTER SYSTEM | 2000 | session | false | ", state(other, "lock_timeout"));
      assertEquals("5000 | session | 2000 | session | false | ", state(own, "lock_timeout"));
      Answers.run(own, "RESET lock_timeout");
      assertEquals("2s | ", show(own, "lock_timeout"));
      Answers.run(admin, "ALTER SYSTEM SET synchronous_commit = off");
      assertEquals("off | ", show(other, "synchronous_commit"));
      Answers.run(admin, "ALTER SYSTEM RESET ALL");
      assertEquals("0 | ", show(other, "lock_timeout"));
      assertEquals("0 | default | null | session | false | ", state(own, "lock_timeout"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newSessionsBeginTheirTransactionsAsTheSystemSays(boolean remote) throws Exception {
    try (Place database = remote ? Place.remote() : Place.embedded();
        Connection admin = database.connect()) {
      Answers.run(
          admin,
          "CREATE TABLE t (a INT)",
          "ALTER SYSTEM SET default_transaction_read_only = on",
          "ALTER SYSTEM SET default_transaction_isolation = 'serializable'");
      try (Connection later = database.connect()) {
        refused("25006", later, "INSERT INTO t VALUES (1)");
        assertEquals(Connection.TRANSACTION_SERIALIZABLE, later.getTransactionIsolation());
        Answers.run(later, "ALTER SYSTEM RESET default_transaction_read_only");
      }
      try (Connection later = database.connect()) {
        Answers.run(later, "INSERT INTO t VALUES (1)");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatIsRefusedChangesNothing(boolean remote) throws Exception {
    try (Place database = remote ? Place.remote() : Place.embedded();
        Connection admin = database.connect()) {
      assertTrue(
          refused("22023", admin, "ALTER SYSTEM SET checkpoint_log_bytes = 5")
              .getMessage()
              .contains("between 1048576 and 68719476736"));
      refused("22023", admin, "ALTER SYSTEM SET audit = 'perhaps'");
      refused("42704", admin, "ALTER SYSTEM SET colour = 'red'");
      refused("42704", admin, "ALTER SYSTEM RESET colour");
      refused("55P02", admin, "ALTER SYSTEM SET application_name = 'x'");
      refused("55P02", admin, "SET checkpoint_log_bytes = 2000000");
      admin.setAutoCommit(false);
      Answers.run(admin, "SELECT 1");
      refused("25001", admin, "ALTER SYSTEM SET lock_timeout = 5");
      admin.rollback();
      admin.setAutoCommit(true);
      Answers.run(admin, "CREATE USER boss PASSWORD 'b' SUPERUSER", "CREATE USER ann PASSWORD 'a'");
      try (Connection ann = DriverManager.getConnection(database.url(), "ann", "a")) {
        refused("42501", ann, "ALTER SYSTEM SET lock_timeout = 5");
        refused("42501", ann, "ALTER SYSTEM RESET ALL");
      }
      assertEquals(
          List.of(),
          Answers.rows(admin, "SELECT name FROM sys.settings WHERE system_setting IS NOT NULL"));
    }
  }

  @Test
  void valuesOutliveTheDatabaseAndSomeWaitForIt() throws Exception {
    Path directory = Files.createDirectories(folder.resolve("db"));
    Files.writeString(directory.resolve("settings.properties"), "journal_keep_days = 7\n");
    String url = "jdbc:phenix:" + directory;
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertEquals(
          "7 | configuration file | null | system | false | ",
          state(connection, "journal_keep_days"));
      Answers.run(connection, "ALTER SYSTEM SET journal_keep_days = 9");
      assertEquals("9 | ", show(connection, "journal_keep_days"));
      statement.execute("ALTER SYSTEM SET audit = on");
      assertTrue(String.valueOf(statement.getWarnings()).contains("opened again"));
      assertEquals("off | default | on | restart | true | ", state(connection, "audit"));
      refused("22023", connection, "ALTER SYSTEM SET log_archive = 'a\nb'");
      assertEquals(" | default | null | restart | false | ", state(connection, "log_archive"));
    }
    try (Connection connection = DriverManager.getConnection(url)) {
      assertEquals(
          "9 | ALTER SYSTEM | 9 | system | false | ", state(connection, "journal_keep_days"));
      assertEquals("on | ALTER SYSTEM | on | restart | false | ", state(connection, "audit"));
      Answers.run(connection, "ALTER SYSTEM RESET journal_keep_days");
      assertEquals("7 | ", show(connection, "journal_keep_days"));
      assertEquals(
          List.of("ALTER SYSTEM RESET journal_keep_days | "),
          Answers.rows(connection, "SELECT detail FROM sys.audit WHERE kind = 'SETTING'"));
    }
  }
}
