package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.compiler.ConstantFolding;
import io.phenixdb.executor.file.copy.LocalFiles;
import io.phenixdb.executor.monitor.tuning.Advice;
import io.phenixdb.executor.monitor.tuning.Advisor;
import io.phenixdb.executor.monitor.tuning.HypotheticalPlans;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class AdvisorTest {
  private static final String OWNER_INDEX = "CREATE INDEX t_owner_idx ON main.t (owner)";
  private static final String WORD =
      "SELECT id FROM t WHERE to_tsvector('english', body) @@ plainto_tsquery('english', 'word7')";
  private static final String TEXT_INDEX =
      "CREATE INDEX t_body_idx ON main.t USING gin (to_tsvector('english', body))";
  private static final String NEAREST =
      "SELECT id FROM t ORDER BY e <-> '[5,1]' FETCH FIRST 3 ROWS ONLY WITH TARGET ACCURACY 90";
  private static final String VECTOR_INDEX =
      "CREATE VECTOR INDEX t_e_idx ON main.t (e) DISTANCE EUCLIDEAN WITH TARGET ACCURACY 100";

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  @BeforeEach
  void createTable() {
    run(session, "CREATE TABLE t (id INT PRIMARY KEY, owner INT, at INT, body TEXT, e VECTOR(2))");
    run(
        session,
        "INSERT INTO t SELECT i, i % 500, i * 7 % 5000, 'word' || i, CAST(ARRAY[i, 1] AS VECTOR(2))"
            + " FROM generate_series(1, 5000) AS g (i)");
    reset();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void reset() {
    run(session, "SELECT pg_stat_statements_reset()");
  }

  private List<Object> advice() {
    return rows(session, "SELECT statement FROM sys.advice").stream().map(List::getFirst).toList();
  }

  private void assertAdvice(String query, String expected) {
    run(session, query);
    assertEquals(List.of(expected), advice());
    run(session, expected);
    assertEquals(List.of(), advice());
    reset();
  }

  @Test
  void indexesOfEachKindAreAdvisedUntilTheyExist() {
    assertAdvice("SELECT id FROM t ORDER BY at LIMIT 5", "CREATE INDEX t_at_idx ON main.t (at)");
    assertAdvice("SELECT b.at FROM t a JOIN t b ON b.owner = a.at WHERE a.id = 1", OWNER_INDEX);
    assertAdvice(WORD, TEXT_INDEX);
    assertAdvice(NEAREST, VECTOR_INDEX);
    assertAdvice(
        "SELECT id FROM t WHERE body LIKE '%d4711%'",
        "CREATE INDEX t_body_idx1 ON main.t USING gin (body gin_trgm_ops)");
    run(session, "CREATE TABLE u AS SELECT id, ARRAY[id] AS tags FROM t");
    assertAdvice(
        "SELECT id FROM u WHERE tags @> ARRAY[7]",
        "CREATE INDEX u_tags_idx ON main.u USING gin (tags)");
  }

  @Test
  void statementsInFunctionsAreAdvisedOnButNotListed() {
    run(
        session,
        "CREATE FUNCTION owned(who INT) RETURNS BIGINT LANGUAGE plpgsql AS $$ DECLARE n BIGINT;"
            + " BEGIN SELECT COUNT(*) INTO n FROM t WHERE owner = who; RETURN n; END $$");
    reset();
    run(session, "SELECT owned(3)");
    assertEquals(
        List.of(List.of("SELECT owned($1)", 5000L)),
        rows(
            session,
            "SELECT query, hot_rows_read FROM pg_stat_statements WHERE query LIKE '%own%'"));
    assertAdvice("SELECT owned(7)", OWNER_INDEX);
    run(session, "UPDATE t SET at = 0");
    run(session, "SELECT owned(7)");
    assertEquals(List.of(), advice());
  }

  @Test
  void unusedIndexesOfAWrittenTableAreAdvisedAgainst() {
    List.of(OWNER_INDEX, TEXT_INDEX, VECTOR_INDEX).forEach(sql -> run(session, sql));
    run(session, "CREATE UNIQUE INDEX needed ON t (body)");
    run(session, "UPDATE t SET at = 0");
    List<Object> drops =
        List.of(
            "DROP INDEX main.t_owner_idx", "DROP INDEX main.t_body_idx", "DROP INDEX main.t_e_idx");
    assertEquals(drops, advice());
    run(session, "SELECT id FROM t WHERE owner = 7");
    assertEquals(drops.subList(1, 3), advice());
    advice().forEach(sql -> run(session, (String) sql));
    assertEquals(List.of(), advice());
  }

  @Test
  void aPartitionGetsTheIndexOfItsTable() {
    run(session, "CREATE TABLE p (day INT, owner INT) PARTITION BY RANGE (day)");
    run(session, "CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10)");
    run(session, "CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20)");
    run(session, "INSERT INTO p SELECT id % 20, owner FROM t");
    reset();
    assertAdvice(
        "SELECT day FROM p2 WHERE owner = 7", "CREATE INDEX p_owner_idx ON main.p (owner)");
  }

  @Test
  void theConditionOfARowPolicyGetsAnIndex() {
    run(session, "CREATE USER ann");
    run(session, "GRANT SELECT ON t TO ann");
    run(session, "ALTER TABLE t ENABLE ROW LEVEL SECURITY");
    run(session, "CREATE POLICY own ON t USING (owner = 7)");
    run(database.connect("ann"), "SELECT SUM(at) FROM t");
    assertEquals(List.of(OWNER_INDEX), advice());
  }

  @Test
  void aTemporaryTableIsNotMistakenForTheTableThatItHides() {
    run(session, "CREATE TEMPORARY TABLE t AS SELECT id, owner FROM main.t");
    run(session, "SELECT id FROM t WHERE owner = 7");
    assertEquals(List.of(), advice());
  }

  @Test
  void aDroppedOrRenamedTableLeavesNoAdvice() {
    run(session, "SELECT id FROM t WHERE owner = 7");
    run(session, "ALTER TABLE t RENAME TO u");
    assertEquals(List.of(), advice());
    run(session, "SELECT id FROM u WHERE owner = 7");
    run(session, "DROP TABLE u");
    assertEquals(List.of(), advice());
  }

  @Test
  void eachDatabaseHasItsOwnAdviceAndSetting() {
    run(session, "CREATE DATABASE other");
    Session other = database.databases().get("other").connect("");
    run(session, "SELECT id FROM t WHERE owner = 7");
    run(other, "ALTER DATABASE other SET auto_tune = on");
    assertEquals(0L, value(other, "SELECT COUNT(*) FROM sys.advice"));
    assertEquals(List.of(OWNER_INDEX), advice());
    assertEquals("off", value(session, "SHOW auto_tune"));
  }

  @Test
  void aQueryByTimeBucketsGetsAContinuousAggregateForAllOfItsValues() {
    run(
        session,
        "CREATE TABLE reading AS SELECT TIMESTAMP '2026-01-01 00:00:00' + i * INTERVAL '1' SECOND AS at,"
            + " i % 3 AS device, i % 10 AS v FROM generate_series(1, 300000) AS g (i)");
    reset();
    String query =
        "SELECT DATE_TRUNC('day', at), SUM(v), COUNT(*) AS n FROM reading WHERE device = ? AND v > 0"
            + " AND at >= TIMESTAMP '2026-01-02 00:00:00' GROUP BY 1 ORDER BY 1";
    for (int device = 0; device < 3; device++) {
      run(session, query, device);
    }
    String views = "SELECT statement, reason FROM sys.advice WHERE statement LIKE '%CONTINUOUS%'";
    List<Object> advice = rows(session, views).getFirst();
    assertTrue(
        advice.getLast().toString().startsWith("read this view with conditions on device, bucket"));
    run(session, "ALTER TABLE reading ENABLE ROW LEVEL SECURITY");
    assertEquals(List.of(), rows(session, views));
    run(session, "ALTER TABLE reading DISABLE ROW LEVEL SECURITY");
    run(session, (String) advice.getFirst());
    assertEquals(
        rows(session, query, 1),
        rows(
            session,
            "SELECT bucket, sum, n FROM reading_summary WHERE device = 1"
                + " AND bucket >= TIMESTAMP '2026-01-02 00:00:00' ORDER BY 1"));
    assertEquals(List.of(), rows(session, views));
  }

  @Test
  void rowsThatAreNotReadGetATierPolicy() {
    run(session, "ALTER TABLE t SET TIER WARM");
    TurnedClock later = new TurnedClock();
    later.now = Instant.now().plus(Duration.ofDays(91));
    HypotheticalPlans plans =
        new HypotheticalPlans(
            new CalcitePlanner(new LocalFiles(), new ConstantFolding(), null), table -> 1);
    Advisor advisor =
        new Advisor(database.engine(), new StatementStatistics(later, 10), plans, later);
    List<Advice> advice = advisor.advise(database.engine().catalog(), () -> {});
    assertEquals(List.of("bytes"), advice.stream().map(Advice::unit).toList());
    run(session, advice.getFirst().statement());
    assertEquals(List.of(), advisor.advise(database.engine().catalog(), () -> {}));
  }

  @Test
  void indexesOfEachKindHaveASize() {
    String sizes =
        "SELECT SUM(pg_relation_size(indexrelid)) FROM pg_index WHERE indrelid = 't'::regclass";
    long before = 0;
    for (String sql : List.of(OWNER_INDEX, TEXT_INDEX, VECTOR_INDEX)) {
      run(session, sql);
      long bytes = (Long) value(session, "SELECT pg_indexes_size('t')");
      assertTrue(bytes > before + 5000, sql + ": " + bytes);
      before = bytes;
    }
    assertTrue(((Number) value(session, sizes)).longValue() > 3 * 5000);
  }

  @Test
  void onlySuperusersSeeAdviceAndDecisions() {
    run(session, "CREATE USER ann");
    Session ann = database.connect("ann");
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(ann, "SELECT * FROM sys.advice"));
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(ann, "SELECT * FROM sys.decisions"));
  }
}
