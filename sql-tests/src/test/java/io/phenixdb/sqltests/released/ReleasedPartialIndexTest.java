package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release fa9bea57 stored by {@code released/partial-vectors-fa9bea57.sql}: partial indexes
 * over hidden copies of the vectors, in segments that store NULL vectors at their full size.
 */
@Tag("long")
@Tag("required")
class ReleasedPartialIndexTest {
  private static final String NEAREST =
      "SELECT id FROM chunk WHERE tenant = %d ORDER BY e <-> '[4.4,0]' LIMIT 2";

  @TempDir Path folder;

  @Test
  void theyAnswerAsBeforeBesideNewOnes() throws Exception {
    String url =
        "jdbc:phenix:"
            + ReleasedDataTest.unzipped("partial-vectors-fa9bea57.zip", folder).resolve("database");
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertSearch(statement, 1, "first", "7", "1");
      assertSearch(statement, 2, "other", "5", "2");
      statement.execute(
          "CREATE INDEX later ON chunk USING hnsw (e vector_l2_ops) WHERE tenant = 0");
      statement.execute("UPDATE chunk SET tenant = 1 WHERE id = 5");
      statement.execute("CHECKPOINT");
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertSearch(statement, 0, "later", "3", "6");
      assertSearch(statement, 1, "first", "5", "7");
      assertSearch(statement, 2, "other", "2", "8");
    }
  }

  private static void assertSearch(Statement statement, int tenant, String index, String... ids)
      throws SQLException {
    assertEquals(List.of(ids), column(statement, NEAREST.formatted(tenant)));
    String plan = column(statement, "EXPLAIN " + NEAREST.formatted(tenant)).toString();
    assertTrue(plan.contains("using HNSW index " + index), plan);
  }

  private static List<String> column(Statement statement, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
