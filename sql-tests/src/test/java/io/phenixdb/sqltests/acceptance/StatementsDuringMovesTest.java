package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement does not fail because the rebalancer moves the rows of its table. */
@Tag("long")
class StatementsDuringMovesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE t ALTER COLUMN n TYPE VARCHAR",
        "ALTER TABLE t ALTER COLUMN id TYPE VARCHAR",
        "ALTER TABLE t ADD CHECK (n > 0)",
        "ALTER TABLE t ADD COLUMN r DOUBLE DEFAULT random()",
        "ALTER TABLE t SET DISTRIBUTED BY (id, n)",
        "CREATE UNIQUE INDEX ON t (n)",
        "CREATE INDEX ON t (n)",
        "CLUSTER t USING t_pkey",
        "TRUNCATE t; INSERT INTO t SELECT x, x, x FROM generate_series(1, 6000) AS g (x)",
        "UPDATE t SET n = n + 1",
        "EXPLAIN ANALYZE UPDATE t SET n = n + 1",
        "CALL touch()",
        "BEGIN; LOCK TABLE t; UPDATE t SET n = 1; COMMIT",
        "COPY t FROM STDIN WITH (FORMAT csv);\n0,0,0\n\\.\n; DELETE FROM t WHERE id = 0"
      })
  void itSucceeds(String script) throws Exception {
    String url = "jdbc:phenix:mem:" + UUID.randomUUID();
    try (Connection user = DriverManager.getConnection(url);
        Connection mover = DriverManager.getConnection(url);
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Answers.run(
          user,
          "ALTER DATABASE ADD SHARDS 3",
          "CREATE TABLE t (id INT PRIMARY KEY, n INT, seat INT UNIQUE DEFERRABLE)",
          "CREATE PROCEDURE touch() LANGUAGE SQL AS 'UPDATE t SET n = n + 1'",
          "INSERT INTO t SELECT x, x, x FROM generate_series(1, 6000) AS g (x)");
      Future<?> move =
          thread.submit(() -> {
            Answers.run(mover, "ALTER TABLE t SET DISTRIBUTED BY (id)");
            return null;
          });
      while (!move.isDone() && Answers.rows(user, "SELECT 1 FROM sys.shard_moves").isEmpty()) {
        Thread.yield();
      }
      Answers.run(user, script.split("; "));
      move.get();
      Answers.run(user, "ALTER DATABASE REBALANCE SHARDS");
      assertEquals(
          List.of("6000 | 6000 | 1 | "),
          Answers.rows(user, "SELECT COUNT(*), COUNT(DISTINCT id), MIN(SHARD_OF(t)) FROM t"));
    }
  }
}
