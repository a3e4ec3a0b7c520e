package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** At accuracy 100, random searches give the rows that sorting without an index gives. */
@Tag("long")
class SearchQueriesTest {
  @TempDir private Path folder;

  enum Layout {
    PLAIN(""),
    SHARDED("DISTRIBUTED BY (id)"),
    ENCRYPTED_WITH_HISTORY("WITH SYSTEM VERSIONING");

    private final String tableOptions;

    Layout(String tableOptions) {
      this.tableOptions = tableOptions;
    }
  }

  @ParameterizedTest
  @EnumSource
  void searchesEqualScans(Layout layout) throws SQLException, IOException {
    SearchQueries queries =
        new SearchQueries(Long.getLong("phenix.test.seed", 1) + layout.name().hashCode());
    String url = "jdbc:phenix:" + folder.resolve("database");
    if (layout == Layout.ENCRYPTED_WITH_HISTORY) {
      url += ";encryptionKey=" + Files.writeString(folder.resolve("key"), "5a".repeat(32));
    }
    try (Connection connection = DriverManager.getConnection(url)) {
      if (layout == Layout.SHARDED) {
        Sql.execute(connection, "ALTER DATABASE ADD SHARDS 3");
      }
      Sql.execute(connection, SearchQueries.schema(4_000, 100, layout.tableOptions));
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
    try (Connection restarted = DriverManager.getConnection(url)) {
      compare(restarted, queries);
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
