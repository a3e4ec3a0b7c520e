package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.compile.ConstantFolding;
import io.phenixdb.executor.copy.LocalFiles;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.statistics.SampledStatistics;
import io.phenixdb.executor.tuning.AutoTuner;
import io.phenixdb.executor.tuning.DecisionLog;
import io.phenixdb.executor.tuning.HypotheticalPlans;
import io.phenixdb.executor.tuning.Workload;
import io.phenixdb.executor.workload.SessionCounters;
import io.phenixdb.executor.workload.SessionStatistics;
import io.phenixdb.executor.workload.StatementOrigin;
import io.phenixdb.executor.workload.StatementStatistics;
import io.phenixdb.executor.workload.StatementTracker;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.planner.foreign.ForeignSources;
import io.phenixdb.planner.parameter.ParameterCasts;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.read.ScanStatistics;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class AdvisorTest {
  private static final String BY_OWNER = "SELECT id FROM t WHERE owner = 7";
  private static final String INSERT = "INSERT INTO t (id) VALUES (0)";
  private static final String OWNER_INDEX = "CREATE INDEX t_owner_idx ON main.t (owner)";

  private final TurnedClock clock = new TurnedClock();
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  /** The tuner under test reads these statistics, whose times the tests make up. */
  private final StatementStatistics statistics = new StatementStatistics(clock, 100);

  private final AutoTuner tuner =
      new AutoTuner(
          database.engine(),
          statistics,
          new Workload(
              new HypotheticalPlans(
                  new CalcitePlanner(new LocalFiles(), new ConstantFolding()),
                  new SampledStatistics(database.engine(), ForeignSources.NONE))),
          () -> database.connect(""),
          clock);

  @BeforeEach
  void createTable() {
    run(session, "CREATE TABLE t (id INT PRIMARY KEY, owner INT, at INT, body TEXT, e VECTOR(2))");
    run(
        session,
        "INSERT INTO t SELECT i, i % 500, i * 7 % 5000, 'word' || i, CAST(ARRAY[i, 1] AS VECTOR(2))"
            + " FROM generate_series(1, 5000) AS g (i)");
    run(session, "SELECT pg_stat_statements_reset()");
    tuner.setting().change().accept("on");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private List<Object> column(String sql) {
    return rows(session, sql).stream().map(List::getFirst).toList();
  }

  private void assertAdvice(String query, String expected) {
    run(session, query);
    assertEquals(List.of(expected), column("SELECT statement FROM sys.advice"));
    run(session, expected);
    assertEquals(List.of(), column("SELECT statement FROM sys.advice"));
    run(session, "SELECT pg_stat_statements_reset()");
  }

  @Test
  void indexesOfEachKindAreAdvisedUntilTheyExist() {
    assertAdvice("SELECT id FROM t ORDER BY at LIMIT 5", "CREATE INDEX t_at_idx ON main.t (at)");
    assertAdvice("SELECT b.at FROM t a JOIN t b ON b.owner = a.at WHERE a.id = 1", OWNER_INDEX);
    assertAdvice(
        "SELECT id FROM t WHERE to_tsvector('english', body) @@ plainto_tsquery('english', 'word7')",
        "CREATE INDEX t_body_idx ON main.t USING gin (to_tsvector('english', body))");
    assertAdvice(
        "SELECT id FROM t ORDER BY e <-> '[5,1]' FETCH FIRST 3 ROWS ONLY WITH TARGET ACCURACY 90",
        "CREATE VECTOR INDEX t_e_idx ON main.t (e) DISTANCE EUCLIDEAN WITH TARGET ACCURACY 100");
  }

  @Test
  void anUnusedIndexOfAWrittenTableIsAdvisedAgainst() {
    run(session, OWNER_INDEX);
    run(session, "UPDATE t SET at = 0");
    assertEquals(
        List.of("DROP INDEX main.t_owner_idx"), column("SELECT statement FROM sys.advice"));
    run(session, BY_OWNER);
    assertEquals(List.of(), column("SELECT statement FROM sys.advice"));
  }

  @Test
  void onlySuperusersSeeAdviceAndDecisions() {
    run(session, "CREATE USER ann");
    Session ann = database.connect("ann");
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(ann, "SELECT * FROM sys.advice"));
    assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(ann, "SELECT * FROM sys.decisions"));
  }

  /** Counts 100 calls of a statement that scans the table. */
  private void ran(String sql, long microsEach) {
    StatementOrigin origin =
        new StatementOrigin("", "", "main", List.of(), false, ParameterCasts.NONE, 1);
    SessionCounters counters =
        new StatementTracker(new SessionStatistics(statistics), origin, false)
            .counters(sql, List.of());
    counters.add(100, 100, 100 * 1000 * microsEach, -1);
    ScanStatistics reads = new ScanStatistics();
    reads.add(Tier.HOT, 100 * 5000, 0, 0, 0);
    counters.add(reads);
  }

  private List<String> outcomes() {
    return tuner.log().all().stream().map(DecisionLog.Decision::outcome).toList();
  }

  private List<Object> indexes() {
    return column("SELECT index_name FROM sys.indexes WHERE NOT is_unique ORDER BY 1");
  }

  @Test
  void anIndexThatHelpsIsKeptUntilItIsUnusedAndTheUsersIndexStays() {
    run(session, "CREATE INDEX mine ON t (at)");
    ran(BY_OWNER, 100);
    tuner.step();
    ran(BY_OWNER, 10);
    tuner.step();
    tuner.step();
    assertEquals(List.of("mine", "t_owner_idx"), indexes());
    clock.now = clock.now.plus(Duration.ofDays(8));
    tuner.step();
    assertEquals(List.of("trying", "kept", "dropped"), outcomes());
    assertEquals(List.of("mine"), indexes());
  }

  @Test
  void anIndexThatHurtsWritesMoreThanItHelpsIsRejectedAndNotTriedAgain() {
    ran(BY_OWNER, 100);
    ran(INSERT, 10);
    tuner.step();
    ran(BY_OWNER, 10);
    ran(INSERT, 200);
    tuner.step();
    ran(BY_OWNER, 100);
    tuner.step();
    assertEquals(List.of("trying", "rejected"), outcomes());
    assertEquals(List.of(), indexes());
  }

  @Test
  void anOpenTransactionCommitsItsWritesAfterAnIndexWasBuilt() {
    run(session, "BEGIN");
    run(session, "UPDATE t SET owner = 7 WHERE id = 1");
    ran(BY_OWNER, 100);
    tuner.step();
    run(session, "COMMIT");
    assertEquals(List.of("trying"), outcomes());
    assertEquals(11, column(BY_OWNER).size());
  }

  @Test
  void aSearchThatIsExactGetsNoIndex() {
    ran("SELECT id FROM t ORDER BY e <-> '[5,1]' LIMIT 3", 100);
    tuner.step();
    assertEquals(List.of(), outcomes());
  }
}
