package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.monitor.workload.SessionStatistics;
import io.phenixdb.executor.monitor.workload.StatementOrigin;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StatementStatisticsTest {
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  @BeforeEach
  void createTable() {
    run(session, "CREATE EXTENSION pg_stat_statements");
    run(session, "CREATE TABLE t (id BIGINT PRIMARY KEY, v INT)");
    run(session, "INSERT INTO t SELECT i, i % 10 FROM generate_series(1, 100) AS g (i)");
    run(session, "SELECT pg_stat_statements_reset()");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private List<List<Object>> counts(String text) {
    return rows(
        session, "SELECT calls, rows, hot_rows_read FROM pg_stat_statements WHERE query = ?", text);
  }

  @Test
  void literalsAndParametersOfAllSessionsShareARow() {
    run(session, "SELECT id FROM t WHERE v % 10 = 3");
    try (Session other = database.connect("")) {
      run(other, "select id  from t /* 5 */ where v % 10 = -4;");
      run(other, "SELECT id FROM t WHERE v % 10 = ?", 5);
    }
    assertEquals(List.of(List.of(3L, 20L, 300L)), counts("SELECT id FROM t WHERE v % $1 = $2"));
  }

  @Test
  void anExecuteCountsAsItsPreparedStatement() {
    run(session, "PREPARE one AS SELECT v FROM t WHERE id = $1");
    run(session, "PREPARE other AS SELECT v FROM t WHERE id = $1");
    run(session, "EXECUTE one(1)");
    run(session, "EXECUTE other(2)");
    assertEquals(
        List.of(List.of(2L, 2L)),
        rows(
            session,
            "SELECT calls, rows FROM pg_stat_statements WHERE query = 'SELECT v FROM t WHERE id = $1'"));
  }

  @Test
  void onlyTheStartOfALongStatementIsCompared() {
    run(session, "CREATE TABLE loaded (v INT)");
    for (int rows : new int[] {9_000, 9_001}) {
      run(session, "INSERT INTO loaded VALUES (1)" + ", (1)".repeat(rows - 1));
    }
    assertEquals(
        List.of(List.of(2L, 18_001L)),
        rows(session, "SELECT calls, rows FROM pg_stat_statements WHERE query LIKE 'INSERT%'"));
  }

  @Test
  void lookupsByKeyAndBatchesAreCounted() {
    PointQuery lookup = session.prepare("SELECT v FROM t WHERE id = ?").pointQuery();
    for (long id = 1; id <= 150; id++) {
      var unused = lookup.run(new Object[] {id}, new ColumnVector[1]);
    }
    session
        .prepare("INSERT INTO t VALUES (?, 0)")
        .executeBatch(List.of(List.of(200), List.of(201)));
    assertEquals(List.of(List.of(150L, 100L, 100L)), counts("SELECT v FROM t WHERE id = $1"));
    assertEquals(List.of(List.of(2L, 2L, 0L)), counts("INSERT INTO t VALUES ($1, $2)"));
  }

  @Test
  void usersSeeOnlyTheirOwnTexts() {
    run(session, "CREATE USER ann PASSWORD 'a long secret'");
    assertEquals(1, counts("CREATE USER ann PASSWORD $1").size());
    Session ann = database.connect("ann");
    run(ann, "SELECT 1 AS own");
    assertEquals(
        List.of(List.of("<insufficient privilege>"), List.of("SELECT $1 AS own")),
        rows(ann, "SELECT DISTINCT query FROM pg_stat_statements ORDER BY 1"));
    assertState(
        SqlState.INSUFFICIENT_PRIVILEGE, () -> run(ann, "SELECT pg_stat_statements_reset()"));
  }

  @Test
  void oneStatementIsResetAndTrackingIsTurnedOff() {
    run(session, "SELECT 1 AS a");
    run(session, "SELECT 1 AS b");
    run(
        session,
        "SELECT pg_stat_statements_reset(userid, dbid, queryid) FROM pg_stat_statements"
            + " WHERE query LIKE '%AS a'");
    assertEquals(List.of(), counts("SELECT $1 AS a"));
    assertEquals(1, counts("SELECT $1 AS b").size());
    run(session, "ALTER SYSTEM SET track_statements = off");
    run(session, "SELECT 1 AS b");
    assertEquals(0L, value(session, "SELECT COUNT(*) FROM pg_stat_statements"));
  }

  @Test
  void theLeastUsedStatementsAreEvicted() {
    StatementStatistics statistics = new StatementStatistics(new TurnedClock(), 20);
    SessionStatistics own = new SessionStatistics(statistics);
    StatementOrigin origin = new StatementOrigin("", "", "main", List.of(), ParameterCasts.NONE, 1);
    StatementTracker frequent = new StatementTracker(own, origin, false);
    for (int i = 1; i <= 200; i++) {
      frequent.counters("SELECT f", List.of()).add(1, 0, i * 1_000_000L, -1);
      new StatementTracker(own, origin, false).counters("SELECT c" + i, List.of()).add(1, 0, 1, -1);
    }
    assertTrue(statistics.snapshot().size() <= 20);
    TrackedStatement kept =
        statistics.snapshot().keySet().stream()
            .filter(statement -> statement.text().equals("SELECT f"))
            .findAny()
            .orElseThrow();
    assertEquals(200, kept.totals().calls());
    assertEquals(190e6, kept.percentileNanos(0.95), 190e6 / 8);
  }
}
