package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What changes of definitions tell their users: messages, warnings and the change feed. */
class SchemaChangeReportsTest {
  private static void run(Statement statement, String... statements) throws SQLException {
    for (String sql : statements) {
      statement.execute(sql);
    }
  }

  private static String error(Statement statement, String sql) {
    return String.valueOf(
        assertThrows(SQLException.class, () -> statement.execute(sql)).getMessage());
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void keysInMessagesAreWrittenAsUsersWriteThem() throws SQLException {
    Map<String, String> values =
        Map.of(
            "DATE", "2026-01-01",
            "TIME", "10:00:01.5",
            "TIMESTAMP", "2026-01-01 10:00:00",
            "TIMESTAMPTZ", "2026-01-01 10:00:00+00",
            "DECIMAL(5, 2)", "-1.50",
            "DECIMAL(30, 2)", "-1.50",
            "BOOLEAN", "t",
            "UUID", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11",
            "state", "closed");
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:");
        Statement statement = connection.createStatement()) {
      run(statement, "CREATE TYPE state AS ENUM ('open', 'closed')");
      for (Map.Entry<String, String> value : values.entrySet()) {
        run(statement, "CREATE TABLE p (k " + value.getKey() + " PRIMARY KEY)");
        run(statement, "CREATE TABLE c (k " + value.getKey() + " REFERENCES p)");
        String row = " VALUES ('" + value.getValue() + "')";
        assertContains("(" + value.getValue() + ")", error(statement, "INSERT INTO c" + row));
        run(statement, "INSERT INTO p" + row);
        assertContains("(" + value.getValue() + ")", error(statement, "INSERT INTO p" + row));
        run(statement, "DROP TABLE c, p");
      }
    }
  }

  @Test
  void warningsNameWhatAChangeLeavesBehind() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:");
        Statement statement = connection.createStatement()) {
      run(
          statement,
          "CREATE TABLE t (id INT PRIMARY KEY, v INT) PARTITION BY LIST (id)",
          "CREATE FUNCTION total() RETURNS BIGINT LANGUAGE sql AS 'SELECT SUM(v) FROM t'",
          "ALTER TABLE t RENAME COLUMN v TO w");
      assertContains("main.total", String.valueOf(statement.getWarnings()));
      run(statement, "CREATE TABLE part (id INT, w INT CONSTRAINT single UNIQUE)");
      assertContains(
          "would lose its constraint single",
          error(statement, "ALTER TABLE t ATTACH PARTITION part FOR VALUES IN (1)"));
      run(
          statement,
          "CREATE TABLE node (w INT PRIMARY KEY)",
          "CREATE PROPERTY GRAPH g VERTEX TABLES (node)");
      assertContains(
          "column \"w\" cannot be converted: property graph main.g",
          error(statement, "ALTER TABLE node ALTER COLUMN w TYPE TEXT"));
    }
  }

  @Test
  void rowsThatADefinitionOnlyWritesAgainAreNoChanges(@TempDir Path folder) throws Exception {
    DriverManager.getConnection("jdbc:phenix:" + folder).close();
    Files.writeString(folder.resolve("settings.properties"), "change_feed = on\n");
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder);
        Statement statement = connection.createStatement()) {
      run(
          statement,
          "CREATE TABLE t (id INT PRIMARY KEY, name TEXT, tags TEXT[], v VECTOR(2), d DOUBLE PRECISION, n DECIMAL(30, 2))",
          "INSERT INTO t VALUES (1, 'A', ARRAY['x', NULL], '[1, 2]', 0.5, 7), (2, 'B', NULL, NULL, NULL, NULL)",
          "INSERT INTO t (id, name) VALUES (3, 'C'), (4, 'D')",
          "ALTER TABLE t SET TIER COLD WHERE id % 2 = 0",
          "CREATE INDEX ON t (LOWER(name)) WHERE id > 1",
          "ALTER TABLE t ALTER COLUMN name SET NOT NULL");
      assertEquals(4, changes(statement));
      run(statement, "ALTER TABLE t ADD COLUMN twice INT GENERATED ALWAYS AS (id * 2) STORED");
      assertEquals(8, changes(statement));
      run(
          statement,
          "BEGIN",
          "CREATE INDEX ON t (UPPER(name))",
          "UPDATE t SET id = 7 - id WHERE id > 2",
          "COMMIT");
      assertTrue(changes(statement) > 8);
    }
  }

  private static long changes(Statement statement) throws SQLException {
    try (ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM TABLE(CHANGES('t'))")) {
      count.next();
      return count.getLong(1);
    }
  }
}
