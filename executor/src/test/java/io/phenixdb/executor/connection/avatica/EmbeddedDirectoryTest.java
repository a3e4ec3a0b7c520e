package io.phenixdb.executor.connection.avatica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections of one program to a directory share the open database, whatever path they name. */
class EmbeddedDirectoryTest {
  @TempDir Path folder;

  private static Connection connect(Path directory) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + directory);
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet result = statement.getResultSet()) {
          assertTrue(result.next());
        }
      }
    }
  }

  private static int count(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT COUNT(*) FROM t")) {
      assertTrue(result.next());
      return result.getInt(1);
    }
  }

  @Test
  void aDirectoryBelowALinkIsOneDatabase() throws Exception {
    Path real = Files.createDirectory(folder.resolve("real"));
    Path linked = Files.createSymbolicLink(folder.resolve("linked"), real);
    Files.createDirectory(real.resolve("beside"));
    try (Connection first = connect(linked.resolve("db"));
        Connection second = connect(linked.resolve("db"));
        Connection third = connect(real.resolve("db"));
        Connection fourth = connect(linked.resolve("beside/../db"))) {
      run(first, "CREATE TABLE t (id INT)");
      run(second, "INSERT INTO t VALUES (1)");
      run(third, "INSERT INTO t VALUES (2)");
      assertEquals(2, count(fourth));
    }
    try (Connection again = connect(real.resolve("db"))) {
      assertEquals(2, count(again));
    }
  }

  private Path database() throws SQLException {
    Path directory = folder.resolve("db");
    try (Connection connection = connect(directory)) {
      run(connection, "CREATE TABLE t (id INT PRIMARY KEY, v VECTOR(2), name VARCHAR)");
      run(connection, "CREATE SEQUENCE s");
      run(connection, "CREATE INDEX t_name ON t (name)");
      run(connection, "INSERT INTO t VALUES (1, '[1,2]', 'one')");
      run(connection, "CHECKPOINT");
      run(connection, "CREATE VECTOR INDEX t_v ON t (v)");
      run(connection, "INSERT INTO t VALUES (2, '[2,2]', 'two')");
    }
    return directory;
  }

  private static Map<String, String> content(Path directory) throws IOException {
    Map<String, String> content = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        content.put(
            file + " " + Files.getLastModifiedTime(file),
            Files.isDirectory(file) ? "" : Arrays.hashCode(Files.readAllBytes(file)) + "");
      }
    }
    return content;
  }

  private static void refused(String state, Connection connection, String sql) {
    SQLException error = assertThrows(SQLException.class, () -> run(connection, sql), sql);
    assertEquals(state, error.getSQLState(), sql + ": " + error.getMessage());
  }

  @Test
  void readingAloneWritesNothingAndRefusesChanges() throws Exception {
    Path directory = database();
    // The end of a process that was killed is read, and not cut.
    Files.delete(directory.resolve("README.txt"));
    Map<String, String> before = content(directory);
    Properties properties = new Properties();
    properties.setProperty("readOnly", "true");
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:" + directory + ";readOnly=true");
        Connection second = DriverManager.getConnection("jdbc:phenix:" + directory, properties)) {
      assertEquals(2, count(connection));
      assertEquals(2, count(second));
      run(connection, "SELECT id FROM t ORDER BY v <-> '[2,3]' LIMIT 1");
      assertTrue(connection.isReadOnly());
      for (boolean readOnly : new boolean[] {true, false}) {
        connection.setReadOnly(readOnly);
        for (String sql :
            List.of(
                "INSERT INTO t VALUES (3, NULL, NULL)",
                "UPDATE t SET name = 'x' WHERE id = 1",
                "DELETE FROM t",
                "CREATE TABLE u (id INT)",
                "CREATE TEMPORARY TABLE u (id INT)",
                "DROP TABLE t",
                "SELECT NEXT VALUE FOR s",
                "CHECKPOINT",
                "BACKUP DATABASE TO '" + folder.resolve("backup") + "'")) {
          refused("25006", connection, sql);
        }
      }
      SQLException writer = assertThrows(SQLException.class, () -> connect(directory).close());
      assertEquals("55006", writer.getSQLState());
    }
    assertEquals(before, content(directory));
    try (Connection connection = connect(directory);
        Connection reader =
            DriverManager.getConnection("jdbc:phenix:" + directory + ";readOnly=true")) {
      run(connection, "INSERT INTO t VALUES (3, NULL, NULL)");
      assertEquals(3, count(reader));
      refused("25006", reader, "DELETE FROM t");
    }
  }

  @Test
  void readingAloneNeedsADatabaseThatIsThere() throws Exception {
    Path absent = folder.resolve("absent");
    SQLException error =
        assertThrows(
            SQLException.class,
            () -> DriverManager.getConnection("jdbc:phenix:" + absent + ";readOnly=true").close());
    assertEquals("58P01", error.getSQLState());
    assertFalse(Files.exists(absent));
  }
}
