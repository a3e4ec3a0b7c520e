package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches of a table with an index of sparse vectors equal those of a copy without one. */
@Tag("long")
class SparseIndexTest {
  private static final int DIMENSION = 1_000_000_000;
  private static final List<String> OPERATORS = List.of("<#>", "<->", "<=>", "<+>");

  @TempDir private Path folder;
  private final Random random = new Random(Long.getLong("phenix.test.seed", 1));

  /** Few components are frequent, some weights are equal or negative, and a few are extreme. */
  private String vector(int mostComponents, boolean extremes) {
    Map<Integer, Float> components = new TreeMap<>();
    float scale =
        extremes && random.nextInt(40) == 0 ? (float) Math.pow(10, random.nextInt(-40, 37)) : 1;
    for (int i = random.nextInt(mostComponents + 1); i > 0; i--) {
      int index = (int) Math.pow(500, random.nextDouble());
      float weight = random.nextInt(4) == 0 ? 1 : (float) random.nextGaussian() + 0.5f;
      components.put(index == 7 ? DIMENSION : index, weight * scale);
    }
    return components.entrySet().stream()
        .map(each -> each.getKey() + ":" + each.getValue())
        .collect(Collectors.joining(",", "{", "}/" + DIMENSION));
  }

  private static void create(Connection connection, String distribution) throws SQLException {
    for (String table : List.of("indexed", "plain")) {
      Sql.execute(
          connection,
          "CREATE TABLE %s (id INT PRIMARY KEY, kind INT, s sparsevec(%d))%s"
              .formatted(table, DIMENSION, distribution));
    }
  }

  private void insert(Connection connection, int from, int to, boolean extremes)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO plain VALUES (?, ?, CAST(? AS sparsevec))")) {
      for (int id = from; id < to; id++) {
        insert.setInt(1, id);
        insert.setInt(2, id % 10);
        insert.setString(3, id % 50 == 0 ? null : vector(12, extremes));
        insert.addBatch();
      }
      insert.executeBatch();
    }
    Sql.execute(connection, "INSERT INTO indexed SELECT * FROM plain WHERE id >= " + from);
  }

  private void compare(Connection connection, int searches) throws SQLException {
    for (int i = 0; i < searches; i++) {
      String sql =
          "SELECT id, s %s CAST(? AS sparsevec) FROM {} WHERE kind < ? ORDER BY 2, id LIMIT %d OFFSET %d"
              .formatted(OPERATORS.get(i % 4), random.nextBoolean() ? 3 : 40, random.nextInt(2));
      Object[] values = {vector(5, true), random.nextBoolean() ? 10 : 2};
      assertEquals(
          Sql.rows(connection, sql.replace("{}", "plain"), values),
          Sql.rows(connection, sql.replace("{}", "indexed"), values),
          sql + Arrays.toString(values));
    }
  }

  @Test
  void searchesEqualScansThroughChangesAndARestart() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      create(connection, "");
      insert(connection, 0, 3_000, true);
      Sql.execute(connection, "CREATE INDEX ON indexed USING hnsw (s sparsevec_ip_ops)");
      compare(connection, 120);
      Sql.execute(connection, "CHECKPOINT");
      connection.setAutoCommit(false);
      insert(connection, 3_000, 3_300, true);
      Sql.execute(
          connection, "DELETE FROM plain WHERE id % 7 = 0;\nDELETE FROM indexed WHERE id % 7 = 0");
      compare(connection, 60);
      connection.commit();
    }
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      compare(connection, 60);
    }
  }

  @Test
  void searchesEqualScansOnShards() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      Sql.execute(connection, "ALTER DATABASE ADD SHARDS 2");
      create(connection, " DISTRIBUTED BY (id)");
      Sql.execute(connection, "CREATE VECTOR INDEX ON indexed (s) DISTANCE COSINE");
      insert(connection, 0, 1_500, true);
      compare(connection, 80);
    }
  }

  @Test
  void aSearchReadsFewRows() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      create(connection, "");
      Sql.execute(connection, "CREATE INDEX ON indexed USING hnsw (s sparsevec_l2_ops)");
      insert(connection, 0, 5_000, false);
      for (String operator : OPERATORS) {
        String sql =
            "SELECT id FROM indexed ORDER BY s %s '{1:0.7,2:-1.3,30:2.1}/%d' LIMIT 10"
                .formatted(operator, DIMENSION);
        // Verification mode sometimes scans on purpose.
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 8; i++) {
          least = Math.min(least, Sql.rowsRead(Sql.analyzed(connection, sql + " OFFSET " + i)));
        }
        assertTrue(least > 0 && least < 100, operator + " reads " + least);
      }
    }
  }
}
