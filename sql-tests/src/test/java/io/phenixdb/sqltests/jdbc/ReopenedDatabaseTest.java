package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application without a connection pool finds when it opens its database again. */
class ReopenedDatabaseTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT nextval('s')",
        "SELECT nextval('s'); CHECKPOINT",
        "BEGIN; SELECT nextval('s'); ROLLBACK",
        "BEGIN; INSERT INTO t VALUES (nextval('s')); ROLLBACK"
      })
  void aSequenceContinuesWithoutAGap(String script) throws SQLException {
    run("CREATE SEQUENCE s; CREATE TABLE t (n BIGINT)");
    run(script);
    assertEquals("2", value("SELECT nextval('s')"));
  }

  @Test
  void columnsKeepTheirDeclaredTypes() throws SQLException {
    run("CREATE TABLE t (a varchar(4), b numeric(5, 2), c timestamp(6), d timestamp)");
    assertEquals(
        "character varying(4), numeric(5,2), timestamp(6) without time zone, timestamp without time zone",
        value(
            """
            SELECT string_agg(format_type(atttypid, atttypmod), ', ' ORDER BY attnum)
            FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0
            """));
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder + ";compatibility=postgresql");
  }

  private void run(String script) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      for (String sql : script.split("; ")) {
        statement.execute(sql);
      }
    }
  }

  private String value(String sql) throws SQLException {
    try (Connection connection = connect();
        ResultSet rows = connection.createStatement().executeQuery(sql)) {
      assertTrue(rows.next());
      return rows.getString(1);
    }
  }
}
