package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed of a database with shards. */
@Tag("long")
class ShardedChangeFeedTest {
  private static final String ADD = "ALTER DATABASE ADD SHARDS 2";
  private static final String CREATE = "CREATE TABLE t (id INT PRIMARY KEY, n INT)";
  private static final String DISTRIBUTE = "ALTER TABLE t SET DISTRIBUTED BY (id)";
  private static final String FILL =
      "INSERT INTO t SELECT x, x FROM generate_series(1, 50) AS g (x)";

  @TempDir private Path folder;

  private Connection open(boolean feeding) throws IOException, SQLException {
    Path database = Files.createDirectories(folder.resolve("db"));
    Files.writeString(
        database.resolve("settings.properties"), "change_feed = " + (feeding ? "on" : "off"));
    Path key = Files.writeString(folder.resolve("key"), "5a".repeat(32));
    return DriverManager.getConnection("jdbc:phenix:" + database + ";encryptionKey=" + key);
  }

  /** The kinds and numbers of the changes of each commit. */
  private static String summary(Connection connection, String arguments) throws SQLException {
    return String.join(
            "",
            Answers.rows(
                connection,
                "SELECT change || ' ' || COUNT(*) FROM TABLE(CHANGES("
                    + arguments
                    + ")) GROUP BY commit_id, change ORDER BY commit_id, change"))
        .replace(" | ", ";");
  }

  private static String position(Connection connection) throws SQLException {
    return Answers.rows(connection, "SELECT MAX(commit_id) FROM TABLE(CHANGES('t'))")
        .getFirst()
        .replace(" | ", "");
  }

  @Test
  void commitsAreWholeAndOrderedAndPositionsSurviveNewShardsAndReopening() throws Exception {
    String later;
    try (Connection connection = open(true)) {
      Answers.run(connection, CREATE, FILL);
      Answers.run(
          connection,
          "ADVANCE CONSUMER 'early' ON t TO " + position(connection),
          ADD,
          DISTRIBUTE,
          "UPDATE t SET n = n");
      later = position(connection);
      Answers.run(
          connection,
          "ALTER TABLE t SET DISTRIBUTED BY (n)",
          "UPDATE t SET n = -n",
          "ALTER DATABASE SPLIT SHARD 1",
          "CHECKPOINT",
          "ALTER TABLE t ADD CHECK (n <> 0)",
          "DELETE FROM t WHERE id > 10",
          "CREATE TABLE r (id INT PRIMARY KEY) DISTRIBUTED REPLICATED",
          "INSERT INTO r VALUES (1), (2)");
    }
    try (Connection connection = open(true)) {
      assertEquals("INSERT 50;UPDATE 50;UPDATE 50;DELETE 40;", summary(connection, "'t'"));
      assertEquals(
          "UPDATE 50;UPDATE 50;DELETE 40;", summary(connection, "'t', CONSUMER => 'early'"));
      assertEquals("UPDATE 50;DELETE 40;", summary(connection, "'t', AFTER => " + later));
      assertEquals("UPDATE 50;", summary(connection, "'t', MAX_ROWS => 1, AFTER => " + later));
      assertEquals("", summary(connection, "'t', SINCE => TIMESTAMP '9999-01-01 00:00:00'"));
      assertEquals("INSERT 2;", summary(connection, "'r'"));
      assertEquals(List.of(), Answers.rows(connection, "CHECK DATABASE"));
    }
  }

  @Test
  void movesOfAnyRowsAreNoChanges() throws Exception {
    try (Connection connection = open(true)) {
      Answers.run(
          connection,
          ADD,
          "CREATE TABLE t (id INT, s TEXT, a INT[], d DECIMAL(30, 2), gone INT)",
          "CREATE INDEX ON t (upper(s))",
          "INSERT INTO t SELECT x % 900, NULLIF('s' || x % 9, 's1'), ARRAY[x % 3], x % 5, 0 FROM generate_series(1, 9000) AS g (x)",
          "CHECKPOINT",
          "ALTER TABLE t SET TIER COLD WHERE id % 3 = 0",
          "ALTER TABLE t DROP COLUMN gone",
          "ALTER TABLE t ADD COLUMN late INT DEFAULT 7",
          DISTRIBUTE,
          ADD,
          "ALTER TABLE t SET DISTRIBUTED BY (s)",
          "DELETE FROM t");
      assertEquals("INSERT 9000;DELETE 9000;", summary(connection, "'t'"));
    }
  }

  @Test
  void aPositionIsRefusedOnlyIfChangesAfterItMayBeMissing() throws Exception {
    try (Connection connection = open(false)) {
      Answers.run(connection, ADD, CREATE, DISTRIBUTE, FILL, "CHECKPOINT");
    }
    try (Connection connection = open(true)) {
      Answers.run(connection, "DELETE FROM t WHERE id = 1");
      String first = position(connection);
      assertEquals("", summary(connection, "'t', AFTER => " + first));
      Answers.run(connection, "DELETE FROM t");
      assertEquals("DELETE 49;", summary(connection, "'t', AFTER => " + first));
      for (long wrong : new long[] {-1, 1, Long.parseLong(first) / 2, Long.MAX_VALUE}) {
        assertEquals(
            "55000",
            assertThrows(SQLException.class, () -> summary(connection, "'t', AFTER => " + wrong))
                .getSQLState());
      }
    }
  }

  @Test
  void aWaitingReaderGetsEachChangeOnceWhileSessionsWriteAndRowsMove() throws Exception {
    try (Connection reader = open(true);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      Answers.run(reader, ADD, CREATE, DISTRIBUTE, FILL);
      long position = Long.parseLong(position(reader));
      List<Future<?>> writers = new ArrayList<>();
      for (int seed = 0; seed < 3; seed++) {
        String[] updates =
            new Random(seed)
                .ints(100, 1, 50)
                .mapToObj(id -> "UPDATE t SET n = n + 1 WHERE id IN (%d, %d)".formatted(id, id + 1))
                .toArray(String[]::new);
        writers.add(threads.submit(session(updates)));
      }
      writers.add(threads.submit(session(ADD, "ALTER TABLE t SET DISTRIBUTED BY (n)")));
      int[] values = IntStream.rangeClosed(0, 50).toArray();
      for (int left = 600; left > 0; ) {
        List<String> rows =
            Answers.rows(
                reader,
                "SELECT commit_id, change, id, n FROM TABLE(CHANGES('t', MAX_ROWS => 7, WAIT => INTERVAL '60' SECOND, AFTER => "
                    + position
                    + "))");
        assertFalse(rows.isEmpty());
        for (String row : rows) {
          String[] fields = row.split(" \\| ", -1);
          position = Long.parseLong(fields[0]);
          assertEquals("UPDATE", fields[1]);
          assertEquals(++values[Integer.parseInt(fields[2])], Integer.parseInt(fields[3]));
        }
        left -= rows.size();
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
      assertEquals("", summary(reader, "'t', AFTER => " + position));
    }
  }

  private Callable<Integer> session(String... statements) throws IOException, SQLException {
    Connection connection = open(true);
    return () -> {
      try (connection) {
        Answers.run(connection, statements);
        return statements.length;
      }
    };
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void severalTablesAreReadTogetherWithTheirOldRows(boolean sharded) throws Exception {
    try (Connection connection = open(true)) {
      Answers.run(
          connection, CREATE, "CREATE TABLE u (s TEXT, a INT[])", "CREATE TABLE other (n INT)");
      if (sharded) {
        Answers.run(connection, ADD, DISTRIBUTE);
      }
      Answers.run(
          connection,
          "BEGIN",
          FILL,
          "INSERT INTO u VALUES (NULL, ARRAY[1, 2])",
          "INSERT INTO other VALUES (1)",
          "COMMIT");
      String first = position(connection);
      Answers.run(connection, "UPDATE t SET n = 0 WHERE id = 7", "DELETE FROM u");
      assertEquals("INSERT 51;", summary(connection, "ARRAY['t', 'u', 't'], MAX_ROWS => 1"));
      assertEquals(
          List.of("UPDATE t 7 0 | ", "DELETE u {1,2} | "),
          Answers.rows(
              connection,
              "SELECT concat_ws(' ', change, table_name, old_row ->> 'n', new_row ->> 'n', old_row ->> 's', old_row ->> 'a') FROM TABLE(CHANGES(ARRAY['u', 't'], AFTER => "
                  + first
                  + ")) ORDER BY commit_id"));
      assertEquals(
          "0A000",
          assertThrows(SQLException.class, () -> summary(connection, "ARRAY['t'], CONSUMER => 'c'"))
              .getSQLState());
      Answers.run(
          connection, "CREATE ROLE reader", "GRANT SELECT ON t TO reader", "SET ROLE reader");
      assertEquals(
          "42501",
          assertThrows(SQLException.class, () -> summary(connection, "ARRAY['t', 'u']"))
              .getSQLState());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rowsOfALargeCommitArePairedInAnyOrder(boolean sharded) throws Exception {
    try (Connection connection = open(true)) {
      Answers.run(
          connection,
          "CREATE TABLE t (id INT, part TEXT, n INT, pad TEXT, PRIMARY KEY (part, id))");
      if (sharded) {
        Answers.run(connection, ADD, DISTRIBUTE);
      }
      String fill =
          "INSERT INTO t SELECT x / 2, 'p' || mod(x, 2), %s, repeat('.', mod(x, 997)) FROM generate_series(%s) g(x) ORDER BY md5(x || '%1$s')";
      Answers.run(
          connection,
          fill.formatted("x", "1, 9000"),
          "BEGIN",
          "DELETE FROM t",
          fill.formatted("-x", "2001, 10000"),
          "COMMIT",
          "SET work_mem = '64kB'");
      assertEquals("INSERT 9000;DELETE 2000;INSERT 1000;UPDATE 7000;", summary(connection, "'t'"));
      assertEquals(
          List.of("7000 | "),
          Answers.rows(
              connection,
              "SELECT count(*) FROM TABLE(CHANGES(ARRAY['t'])) WHERE '-' || (old_row ->> 'n') = (new_row ->> 'n')"));
      assertEquals(
          List.of("DELETE | 2000 | "),
          Answers.rows(
              connection,
              "SELECT change, max(n) FROM (SELECT * FROM TABLE(CHANGES('t')) LIMIT 2000 OFFSET 9000) c GROUP BY change"));
    }
  }
}
