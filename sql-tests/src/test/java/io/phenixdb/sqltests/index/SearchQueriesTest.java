package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At accuracy 100, random searches give the rows that sorting without an index gives. */
@Tag("long")
class SearchQueriesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void searchesEqualScans(boolean sharded) throws SQLException {
    SearchQueries queries =
        new SearchQueries(Long.getLong("phenix.test.seed", 1) + (sharded ? 1 : 0));
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      if (sharded) {
        Sql.execute(connection, "ALTER DATABASE ADD SHARDS 3");
      }
      Sql.execute(
          connection, SearchQueries.schema(4_000, 100, sharded ? "DISTRIBUTED BY (id)" : ""));
      compare(connection, queries);
      Sql.execute(connection, "CHECKPOINT;\nDELETE FROM chunk WHERE id % 9 = 7;\nSET ROLE ann");
      compare(connection, queries);
      Sql.execute(connection, "RESET ROLE");
      connection.setAutoCommit(false);
      Sql.execute(
          connection,
          "UPDATE chunk SET doc = doc + 1, e = CASE WHEN id <> 50 THEN e END WHERE id % 25 = 0");
      compare(connection, queries);
      connection.rollback();
    }
  }

  private static void compare(Connection connection, SearchQueries queries) throws SQLException {
    int count = Integer.getInteger("phenix.test.queries", 50);
    int incremental = 0;
    for (int i = 0; i < count; i++) {
      String sql = queries.next();
      Sql.execute(connection, "SET enable_rewrites = off");
      List<String> expected = Sql.rows(connection, sql);
      Sql.execute(connection, "SET enable_rewrites = on");
      String plan = Sql.analyzed(connection, sql);
      assertEquals(expected, Sql.rows(connection, sql), sql + "\n" + plan);
      incremental += plan.contains("IncrementalTopN") ? 1 : 0;
    }
    assertTrue(incremental > count / 3, incremental + " queries have used a search");
  }
}
