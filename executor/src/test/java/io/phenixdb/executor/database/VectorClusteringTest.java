package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CLUSTER by a vector index puts neighbours into the same blocks, and changes no result. */
@Tag("long")
class VectorClusteringTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 106);

  /** Forty topics that take turns, with texts so long that a block has about 200 rows. */
  private static final String TABLE =
      """
      CREATE TABLE %1$s (id INT PRIMARY KEY, n INT, body TEXT, e VECTOR(3)) %2$s;
      INSERT INTO %1$s SELECT x, x %% 7, 'word' || x %% 11 || repeat(' x', 1000),
        CASE WHEN x %% 97 > 0 THEN ARRAY[100 * (x %% 40), sin(x), cos(3 * x)]::vector(3) END
        FROM generate_series(1, 9000) AS x;
      CREATE VECTOR INDEX %1$s_e ON %1$s (e) DISTANCE EUCLIDEAN\
      """;

  @TempDir Path folder;

  private Database open(String name) {
    return EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve(name)));
  }

  private static void runAll(Session session, String script) {
    Stream.of(script.split(";")).forEach(sql -> run(session, sql));
  }

  private static long blocksOfNeighbours(Session session, String table) {
    String misses = "SELECT blocks_read FROM sys.cache_use WHERE table_name = '" + table + "'";
    long before = (Long) value(session, misses);
    rows(session, "SELECT body FROM " + table + " ORDER BY e <-> '[700, 0, 0]' LIMIT 100");
    return (Long) value(session, misses) - before;
  }

  @Test
  void neighboursShareBlocksInTheColdTierAndAfterAnErasure() {
    try (Database database = open("database");
        Session session = database.connect("me")) {
      runAll(session, TABLE.formatted("plain", "") + ";" + TABLE.formatted("doc", ""));
      runAll(
          session,
          """
          CLUSTER doc USING doc_e; ALTER TABLE doc SET TIER COLD; ALTER TABLE plain SET TIER COLD;
          DELETE FROM doc WHERE id = 5; VACUUM FULL doc; BACKUP DATABASE TO '%1$s/backup';
          RESTORE DATABASE FROM '%1$s/backup' TO '%1$s/copy'\
          """
              .formatted(folder));
    }
    try (Database database = open("copy");
        Session session = database.connect("me")) {
      long plain = blocksOfNeighbours(session, "plain");
      long clustered = blocksOfNeighbours(session, "doc");
      assertTrue(plain > 0 && 5 * clustered <= plain, clustered + " blocks against " + plain);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DISTRIBUTED BY (id)"})
  void aClusteredTableEqualsAPlainOneThroughAllRewrites(String clause) {
    List<String> steps =
        List.of(
            "UPDATE %1$s SET n = n + 1 WHERE id %% 50 = %2$d",
            "UPDATE %1$s SET n = n + 1",
            "DELETE FROM %1$s WHERE id %% 50 = %2$d",
            "UPDATE %1$s SET e = ARRAY[id, 0, 0]::vector(3) WHERE id %% 50 = %2$d",
            "ALTER TABLE %1$s SET TIER COLD WHERE id %% 3 = %2$d %% 3",
            "ALTER TABLE %1$s SET TIER WARM",
            "ALTER TABLE %1$s ALTER n TYPE NUMERIC(12, 2) USING n + 1",
            "ALTER TABLE %1$s ADD c%2$d INT GENERATED ALWAYS AS (id + 1) STORED",
            "CREATE INDEX ON %1$s (n)",
            "CREATE FULLTEXT INDEX ON %1$s (body)",
            "CLUSTER %1$s BY (n)",
            "VACUUM FULL %1$s",
            "CHECKPOINT");
    Random random = new Random(SEED);
    try (Database database = open("database");
        Session session = database.connect("me");
        Session writer = database.connect("me")) {
      if (clause.startsWith("DISTRIBUTED")) {
        run(session, "ALTER DATABASE ADD SHARDS 2");
      }
      runAll(session, TABLE.formatted("plain", clause) + ";" + TABLE.formatted("doc", clause));
      for (int i = 0; i < steps.size(); i++) {
        String deletion = "DELETE FROM %s WHERE id = " + random.nextInt(9_000);
        var writes =
            CompletableFuture.runAsync(() ->
                runAll(writer, deletion.formatted("doc") + ";" + deletion.formatted("plain")));
        run(session, "CLUSTER doc USING doc_e");
        writes.join();
        int number = random.nextInt(50);
        run(session, steps.get(i).formatted("doc", number));
        run(session, steps.get(i).formatted("plain", number));
        assertSame(session, steps.get(i));
      }
    }
    try (Database database = open("database");
        Session session = database.connect("me")) {
      assertSame(session, "reopening");
      assertEquals(List.of(), rows(session, "CHECK DATABASE"));
    }
  }

  private static void assertSame(Session session, String step) {
    for (String query :
        List.of(
            "SELECT count(*), sum(id * n), sum(length(body)), count(e) FROM %s",
            "SELECT id, n FROM %s WHERE id BETWEEN 4090 AND 4100 OR id = 77 ORDER BY id",
            "SELECT id FROM %s ORDER BY e <-> '[700, 0, 1]' FETCH EXACT FIRST 5 ROWS ONLY")) {
      assertEquals(
          rows(session, query.formatted("plain")),
          rows(session, query.formatted("doc")),
          step + ", seed " + SEED);
    }
  }
}
