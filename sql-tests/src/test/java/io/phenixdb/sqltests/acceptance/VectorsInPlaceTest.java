package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An index reads its vectors from the table, wherever that has them and however they are encoded.
 */
@Tag("long")
class VectorsInPlaceTest {
  private static final int ROWS = 3_000;
  private static final int DIMENSION = 67;

  @TempDir Path folder;
  private final Random random = new Random(1);

  private String vector(String element) {
    return IntStream.range(0, DIMENSION)
        .mapToObj(_ ->
            switch (element) {
              case "BINARY" -> Integer.toString(random.nextInt(2));
              case "INT8" -> Integer.toString(random.nextInt(-128, 128));
              default -> Float.toString(random.nextFloat());
            })
        .toList()
        .toString();
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** The index gives the distances of a scan, and each belongs to the row that it comes with. */
  private static void assertSearches(
      Connection connection, String column, String query, String after) throws SQLException {
    String distance = "(" + column + " <-> '" + query + "')";
    for (String filter : List.of("", " WHERE n = 3", " WHERE n <> 3")) {
      String rest = " FROM t" + filter + " ORDER BY " + distance;
      assertEquals(
          Answers.rows(connection, "SELECT " + distance + rest).subList(0, 9),
          Answers.rows(
              connection,
              "SELECT "
                  + distance
                  + rest
                  + " FETCH APPROX FIRST 9 ROWS ONLY WITH TARGET ACCURACY 100"),
          after);
      List<String> found =
          Answers.rows(connection, "SELECT id, n, " + distance + rest + " LIMIT 9");
      assertEquals(9, Set.copyOf(found).size(), after);
      assertTrue(
          Answers.rows(connection, "SELECT id, n, " + distance + rest)
              .subList(0, 99)
              .containsAll(found),
          after);
    }
  }

  @ParameterizedTest
  @CsvSource({"FLOAT32, plain", "FLOAT16, encrypted", "INT8, memory", "BINARY, plain"})
  void searchesFollowTheRows(String element, String kind) throws Exception {
    String url =
        "jdbc:phenix:"
            + switch (kind) {
              case "memory" -> "mem:vectors_in_place";
              case "encrypted" ->
                  folder.resolve("db")
                      + ";encryptionKey="
                      + Files.writeString(folder.resolve("key"), "5a".repeat(32));
              default -> folder.resolve("db");
            };
    String type = "VECTOR(" + DIMENSION + ", " + element + ")";
    String query = vector(element);
    try (Connection connection = DriverManager.getConnection(url);
        Connection earlier = DriverManager.getConnection(url)) {
      run(connection, "CREATE TABLE t (id INT PRIMARY KEY, n INT, e " + type + ")");
      run(connection, "CREATE VECTOR INDEX t_e ON t (e) DISTANCE EUCLIDEAN");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO t VALUES (?, ?, ?)")) {
        for (int id = 0; id < ROWS; id++) {
          insert.setInt(1, id);
          insert.setInt(2, id % 20);
          insert.setString(3, id % 100 == 99 ? null : id % 1000 == 3 ? query : vector(element));
          insert.addBatch();
        }
        insert.executeBatch();
      }
      earlier.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      earlier.setAutoCommit(false);
      assertSearches(earlier, "e", query, "the insert");
      for (String sql :
          List.of(
              "UPDATE t SET n = n + 1",
              "CHECKPOINT",
              "UPDATE t SET n = n + 1 WHERE MOD(id, 3) = 0")) {
        run(connection, sql);
        assertSearches(connection, "e", query, sql);
        assertSearches(earlier, "e", query, sql);
      }
      // The old versions are still visible, yet they have no entries of their own.
      assertEquals(
          List.of("2970 | "), Answers.rows(connection, "SELECT entries FROM sys.vector_indexes"));
      earlier.commit();
      for (String sql :
          List.of(
              "UPDATE t SET e = '" + vector(element) + "' WHERE id IN (3, 99)",
              "UPDATE t SET e = NULL WHERE id = 1003",
              "DELETE FROM t WHERE id > 2500",
              "ALTER TABLE t SET TIER COLD WHERE id < 1500",
              "CHECKPOINT",
              "UPDATE t SET n = 3 WHERE id = 2003")) {
        run(connection, sql);
        assertSearches(connection, "e", query, sql);
      }
      run(connection, "ALTER TABLE t ADD COLUMN g " + type + " GENERATED ALWAYS AS (e) STORED");
      run(connection, "CREATE VECTOR INDEX t_g ON t (g) DISTANCE EUCLIDEAN");
      assertSearches(connection, "g", query, "a computed column");
      run(connection, "ALTER TABLE t ADD COLUMN d " + type + " DEFAULT '" + query + "'");
      run(connection, "CREATE VECTOR INDEX t_d ON t (d) DISTANCE EUCLIDEAN");
      assertEquals(
          List.of("0.0 | "),
          Answers.rows(connection, "SELECT d <-> '" + query + "' AS x FROM t ORDER BY x LIMIT 1"));
    }
    if (!kind.equals("memory")) {
      try (Connection connection = DriverManager.getConnection(url)) {
        assertSearches(connection, "e", query, "a restart");
        assertEquals(
            List.of("2476 | "),
            Answers.rows(
                connection, "SELECT entries FROM sys.vector_indexes WHERE index_name = 't_e'"));
      }
    }
  }
}
