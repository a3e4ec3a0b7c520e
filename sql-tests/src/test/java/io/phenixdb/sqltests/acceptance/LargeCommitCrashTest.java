package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills a server after a commit that has logged its rows early, with history, partitions and
 * shards.
 */
@Tag("long")
class LargeCommitCrashTest {
  private static final String ROWS =
      " SELECT i, repeat(md5(i::text), 12) FROM generate_series(1, 80000) g(i)";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recoveryGivesTheRowsTheirIdsAndTheTimeOfTheCommit(boolean sharded) throws Exception {
    try (ServerProcess server = ServerProcess.start(folder, "200m");
        Connection connection = server.connect()) {
      if (sharded) {
        Answers.run(connection, "ALTER DATABASE ADD SHARDS 1");
        Answers.run(connection, "ALTER SYSTEM SET distribute_new_tables = on");
      }
      for (String sql :
          List.of(
              "CREATE TABLE kept (id int PRIMARY KEY, s text) WITH SYSTEM VERSIONING",
              "CREATE TABLE whole (id int PRIMARY KEY, s text) PARTITION BY RANGE (id)",
              "CREATE TABLE low PARTITION OF whole FOR VALUES FROM (0) TO (100)",
              "CREATE TABLE high PARTITION OF whole DEFAULT",
              "INSERT INTO kept" + ROWS,
              "BEGIN",
              "UPDATE kept SET s = upper(s)",
              "DELETE FROM kept WHERE id % 10000 = 0",
              "INSERT INTO whole" + ROWS,
              "COMMIT")) {
        Answers.run(connection, sql);
      }
    }
    try (ServerProcess server = ServerProcess.start(folder, "200m");
        Connection connection = server.connect()) {
      assertEquals(
          List.of("79992 | "),
          Answers.rows(
              connection,
              """
              SELECT count(*) FROM kept k
                JOIN kept FOR SYSTEM_TIME ALL h ON h.id = k.id AND h.row_end = k.row_start
                JOIN whole w ON w.id = k.id
              WHERE k.s = upper(h.s) AND w.s = h.s AND k.row_start < now() + INTERVAL '1' DAY
              """));
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
  }
}
