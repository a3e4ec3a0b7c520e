package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills a server with SIGKILL during each long schema change, beside a writer and checkpoints. */
@Tag("long")
@Timeout(1_200)
class SchemaChangeCrashTest {
  private static final int ROWS = 40_000;
  private static final String DROP_INDEX = "DROP INDEX i";
  private static final String DROP_CONSTRAINT = "ALTER TABLE t DROP CONSTRAINT c";

  private static final String DROP_VIEW = "DROP MATERIALIZED VIEW m";
  private static final String ATTACH =
      "ALTER TABLE whole ATTACH PARTITION t FOR VALUES FROM (0) TO (MAXVALUE)";
  private static final String DETACH = "ALTER TABLE whole DETACH PARTITION t";

  /** A change, its reverse, and a condition that all rows meet in between. */
  private record Change(String sql, String undo, String condition) {}

  private static final List<Change> CHANGES =
      List.of(
          new Change("CREATE UNIQUE INDEX i ON t (s)", DROP_INDEX, "s > ''"),
          new Change(
              "CREATE INDEX i ON t (lower(s)) WHERE p >= 0", DROP_INDEX, "lower(s) = 'row' || id"),
          new Change("CREATE FULLTEXT INDEX i ON t (s)", DROP_INDEX, "TRUE"),
          new Change("CREATE VECTOR INDEX i ON t (v)", DROP_INDEX, "TRUE"),
          new Change(
              "ALTER TABLE t ADD CONSTRAINT c CHECK (length(s) > n - n), ALTER s SET NOT NULL",
              DROP_CONSTRAINT + ", ALTER s DROP NOT NULL",
              "TRUE"),
          new Change(
              "ALTER TABLE t ADD CONSTRAINT c FOREIGN KEY (p) REFERENCES t",
              DROP_CONSTRAINT,
              "TRUE"),
          new Change(
              "ALTER TABLE t ADD x int GENERATED ALWAYS AS (id + n) STORED",
              "ALTER TABLE t DROP x",
              "x = id + n"),
          new Change(
              "ALTER TABLE t ADD x uuid UNIQUE DEFAULT gen_random_uuid()",
              "ALTER TABLE t DROP x",
              "x IS NOT NULL"),
          new Change(
              "ALTER TABLE t ALTER n TYPE numeric(12, 2)",
              "ALTER TABLE t ALTER n TYPE int",
              "n > 0"),
          new Change(
              "CREATE PROPERTY GRAPH g VERTEX TABLES (t) EDGE TABLES (t AS e SOURCE KEY (id) REFERENCES t (id) DESTINATION KEY (p) REFERENCES t (id))",
              "DROP PROPERTY GRAPH g",
              "id IN (SELECT id FROM GRAPH_TABLE (g MATCH (a)-[]->(b) COLUMNS (a.id AS id)))"),
          new Change(
              "CREATE MATERIALIZED VIEW m AS SELECT id FROM t",
              DROP_VIEW,
              "id IN (SELECT id FROM m)"),
          new Change(
              "CREATE MATERIALIZED VIEW m REFRESH CONTINUOUS AS SELECT TIME_BUCKET(INTERVAL '1' DAY, at) AS bucket, sum(n) AS n FROM t GROUP BY 1",
              DROP_VIEW,
              "(SELECT sum(n) FROM m) = (SELECT sum(n) FROM t)"),
          new Change(ATTACH, DETACH, "id IN (SELECT id FROM whole)"));

  private final long seed = Long.getLong("phenix.test.seed", new Random().nextLong());
  private final Random random = new Random(seed);

  @TempDir private Path folder;
  private ServerProcess server;

  /** What column n adds up to after the acknowledged writes. */
  private long total = ROWS;

  @Test
  void aKillLeavesTheOldSchemaOrTheNewOne() throws Exception {
    System.out.println("SchemaChangeCrashTest seed " + seed);
    server = ServerProcess.start(folder);
    try {
      run(
          "CREATE TABLE t (id int PRIMARY KEY, n int, p int, s text, v vector(2), at timestamp NOT NULL DEFAULT now())");
      run("CREATE TABLE whole (LIKE t INCLUDING ALL) PARTITION BY RANGE (id)");
      run(
          "INSERT INTO t (id, n, p, s, v) SELECT i, 1, 1 + i / 2, 'Row' || i, CASE WHEN i % 20 = 0 THEN CAST('[1,' || i || ']' AS vector(2)) END FROM generate_series(1, "
              + ROWS
              + ") g(i)");
      for (Change change : CHANGES) {
        killDuring(change);
      }
      run(ATTACH);
      killDuring(new Change(DETACH, ATTACH, "NOT EXISTS (SELECT 1 FROM whole)"));
    } finally {
      server.kill();
    }
  }

  /** A first run tells the new schema, and how many writes the change takes. */
  private void killDuring(Change change) throws Exception {
    List<String> before = schema();
    int writes = writeDuring(change, Integer.MAX_VALUE);
    List<String> after = schema();
    assertNotEquals(before, after, change.sql);
    check(change, true);
    for (int round = 0; round < Integer.getInteger("phenix.test.scale", 1); round++) {
      int most = 1 + random.nextInt(writes);
      boolean acknowledged = writeDuring(change, most) < most;
      server.kill();
      server = ServerProcess.start(folder);
      boolean applied = acknowledged || !schema().equals(before);
      assertEquals(applied ? after : before, schema(), change.sql + ", seed " + seed);
      check(change, applied);
    }
  }

  /**
   * Writes until the change is done, or kills the server after some writes. Returns their number.
   */
  private int writeDuring(Change change, int most) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Future<?> changing =
          threads.submit(() -> {
            run(change.sql);
            return null;
          });
      Future<?> checkpoints =
          threads.submit(() -> {
            while (most % 2 == 1 && !changing.isDone()) {
              run("CHECKPOINT");
            }
            return null;
          });
      int writes = 0;
      try (Connection writer = server.connect()) {
        do {
          Answers.run(writer, "UPDATE t SET n = n + 1 WHERE id = " + (1 + total * 7_919 % ROWS));
          total++;
        } while (++writes < most && !changing.isDone());
      }
      if (writes == most) {
        server.kill();
      } else {
        changing.get();
        checkpoints.get();
      }
      return writes;
    }
  }

  /** Checks the rows, and restores the old schema. */
  private void check(Change change, boolean applied) throws SQLException {
    String where = change.sql + ", seed " + seed;
    assertEquals(
        List.of(ROWS + " | " + total + " | "),
        rows(
            "SELECT count(*), CAST(sum(n) AS bigint) FROM t WHERE "
                + (applied ? change.condition : "TRUE")),
        where);
    assertEquals(List.of(), rows("CHECK DATABASE"), where);
    if (applied) {
      run(change.undo);
    }
  }

  private List<String> schema() throws SQLException {
    return Stream.concat(
            rows("SHOW CREATE TABLE t").stream(),
            rows(
                "SELECT indexdef FROM pg_indexes UNION ALL SELECT matviewname FROM pg_matviews UNION ALL SELECT property_graph_name FROM information_schema.property_graphs ORDER BY 1")
                .stream())
        .toList();
  }

  private List<String> rows(String sql) throws SQLException {
    try (Connection connection = server.connect()) {
      return Answers.rows(connection, sql);
    }
  }

  private void run(String sql) throws SQLException {
    try (Connection connection = server.connect()) {
      Answers.run(connection, sql);
    }
  }
}
