package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** What postgres_fdw, ADBC, asyncpg and ActiveRecord rely on. */
class ApplicationHabitsTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static List<String> column(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  @Test
  void aLockedRowIsChangedByItsCtid() throws SQLException {
    server.run("CREATE TABLE item (n INT)", "INSERT INTO item VALUES (1), (2)");
    try (Connection connection = server.connect();
        Connection other = server.connect();
        Statement statement = connection.createStatement();
        PreparedStatement update =
            connection.prepareStatement("UPDATE item SET n = -n WHERE ctid = ?")) {
      statement.execute("BEGIN; INSERT INTO item VALUES (3)");
      List<String> ids =
          column(connection, "SELECT ctid FROM item WHERE n > 1 ORDER BY n FOR UPDATE");
      assertEquals("(0,2)", ids.getFirst());
      assertEquals(List.of("1"), column(other, "SELECT n FROM item FOR UPDATE SKIP LOCKED"));
      for (String id : ids) {
        update.setObject(1, id, Types.OTHER);
        assertEquals(1, update.executeUpdate());
      }
      statement.execute("COMMIT");
      assertEquals(List.of("-3", "-2", "1"), column(other, "SELECT n FROM item ORDER BY n"));
      assertEquals(
          "22P02",
          assertThrows(
                  SQLException.class, () -> column(other, "SELECT n FROM item WHERE ctid = '(1)'"))
              .getSQLState());
    }
  }

  @Test
  void attributesComeInOrderWithTheirDeclaredTypesAndDefaults() throws SQLException {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE crate (a varchar[] DEFAULT '{}', b text DEFAULT 'x', c boolean,"
              + " d varchar(3) DEFAULT 'y', e text, f tsvector);"
              + " ALTER TABLE crate ALTER e TYPE varchar; ALTER TABLE crate RENAME e TO g");
      assertEquals(
          List.of("_varchar", "text", "bool", "varchar", "varchar", "tsvector"),
          column(
              connection,
              "SELECT typname FROM pg_class c JOIN pg_attribute ON c.oid = attrelid"
                  + " JOIN pg_type t ON atttypid = t.oid WHERE c.oid = 'crate'::regclass"));
      assertEquals(
          List.of("'{}'::character varying[]", "'x'::text", "'y'::character varying"),
          column(
              connection,
              "SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef"
                  + " WHERE adrelid = 'crate'::regclass ORDER BY adnum"));
    }
  }

  @Test
  void aFunctionWithoutAResultIsVoid() throws SQLException {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT pg_advisory_lock(1), pg_sleep(0) || ''")) {
      assertEquals("void", rows.getMetaData().getColumnTypeName(1));
      assertEquals("text", rows.getMetaData().getColumnTypeName(2));
    }
  }

  @Test
  void anArrayParameterKeepsItsDimensions() throws SQLException {
    try (Connection connection = server.connect();
        PreparedStatement query = connection.prepareStatement("SELECT ?::int[]::text")) {
      query.setObject(1, new int[][] {{1, 2}, {3, 4}});
      try (ResultSet rows = query.executeQuery()) {
        assertTrue(rows.next());
        assertEquals("{{1,2},{3,4}}", rows.getString(1));
      }
    }
  }

  @Test
  void copyLoadsTheRowsThatSatisfyItsCondition() throws Exception {
    server.run("CREATE TABLE picked (a VARCHAR(2), n INT)");
    try (Connection connection = server.connect()) {
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      String sql = "COPY picked FROM STDIN CSV WHERE picked.n > 1";
      assertEquals(2, copy.copyIn(sql, new StringReader("a,1\nb,2\nc,\nd,3\n")));
      assertEquals(
          "22001",
          assertThrows(SQLException.class, () -> copy.copyIn(sql, new StringReader("long,2\n")))
              .getSQLState());
      assertEquals(List.of("b", "d"), column(connection, "SELECT a FROM picked ORDER BY a"));
    }
  }

  @Test
  void nowIsTheStartOfTheTransaction() throws SQLException {
    try (Connection connection = server.connect()) {
      connection.setAutoCommit(false);
      String start = column(connection, "SELECT now()").getFirst();
      String ordered =
          "SELECT now() = '%s' AND now() = transaction_timestamp()"
              + " AND now() < statement_timestamp() AND statement_timestamp() <= clock_timestamp()";
      assertEquals(List.of("t"), column(connection, ordered.formatted(start)));
      connection.commit();
      assertEquals(List.of("f"), column(connection, ordered.formatted(start)));
    }
  }

  @Test
  void aResetReturnsToTheSettingsOfTheStart() throws SQLException {
    String shown = "SELECT concat_ws(' ', current_schema, current_setting('lock_timeout'))";
    try (Connection connection = server.connect("options", "-c lock_timeout=7000");
        Statement statement = connection.createStatement()) {
      List<String> atStart = column(connection, shown);
      for (String reset :
          List.of(
              "RESET ALL", "DISCARD ALL", "RESET lock_timeout", "SET lock_timeout TO DEFAULT")) {
        statement.execute("SET lock_timeout = 1; SET NAMES 'utf8'");
        assertNotEquals(atStart, column(connection, shown));
        statement.execute(reset);
        assertEquals(atStart, column(connection, shown), reset);
      }
      statement.execute("CREATE EXTENSION unaccent");
    }
  }

  @Test
  void aCheckOfTextsIsSpelledWithAnArray() throws SQLException {
    server.run("CREATE TABLE kinds (k TEXT CHECK (k IN ('a', 'b')))");
    try (Connection connection = server.connect()) {
      assertEquals(
          List.of("CHECK ((k = ANY (ARRAY['a'::text, 'b'::text])))"),
          column(
              connection,
              "SELECT pg_get_constraintdef(oid) FROM pg_constraint"
                  + " WHERE conrelid = 'kinds'::regclass"));
    }
  }
}
