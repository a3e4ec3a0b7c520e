package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.command.statistics.SampledStatistics;
import io.phenixdb.executor.compiler.ConstantFolding;
import io.phenixdb.executor.file.copy.LocalFiles;
import io.phenixdb.executor.monitor.tuning.AutoTuner;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.monitor.tuning.HypotheticalPlans;
import io.phenixdb.executor.monitor.tuning.TuningFile;
import io.phenixdb.executor.monitor.workload.SessionCounters;
import io.phenixdb.executor.monitor.workload.SessionStatistics;
import io.phenixdb.executor.monitor.workload.StatementOrigin;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.GuardedChange;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.TransactionGate;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.foreign.ForeignSources;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.AdvisoryFile;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tuner under test reads statistics of real plans, whose times the tests make up. */
@Tag("long")
class AutoTunerTest {
  private static final String BY_OWNER = "SELECT id FROM t WHERE owner = 7";
  private static final String BY_AT = "SELECT id FROM t WHERE at = 7";
  private static final String NEAREST =
      "SELECT id FROM t ORDER BY e <-> '[5,1]' FETCH FIRST 3 ROWS ONLY WITH TARGET ACCURACY 90";
  private static final String WORD =
      "SELECT id FROM t WHERE to_tsvector('english', body) @@ plainto_tsquery('english', 'word7')";
  private static final String UNIMPROVABLE = "SELECT sum(owner + at) FROM t";
  private static final String INSERT = "INSERT INTO t (id) VALUES (0)";

  private final TurnedClock clock = new TurnedClock();
  private final StatementPlanner planner =
      new CalcitePlanner(new LocalFiles(), new ConstantFolding(), null);
  private Database database;
  private Session session;
  private StatementStatistics statistics;
  private SampledStatistics tables;
  private AutoTuner tuner;

  /** Without background tasks, since the database's own tuner drops the trials of another. */
  private void open(DatabaseOptions options) {
    StorageOptions usual = options.storage();
    StorageOptions quiet =
        new StorageOptions(
            usual.directory(),
            true,
            usual.durability(),
            usual.groupMillis(),
            usual.segmentRows(),
            null,
            false,
            usual.clock());
    database = EmbeddedDatabase.open(new DatabaseOptions(quiet, options.memoryBytes()));
    session = database.connect("");
    statistics = new StatementStatistics(clock, 100);
    tables = new SampledStatistics(database.engine(), ForeignSources.NONE);
    HypotheticalPlans plans = new HypotheticalPlans(planner, tables);
    tuner =
        new AutoTuner(
            database.engine(),
            statistics,
            plans,
            () -> database.connect(""),
            () -> new GuardedChange(new TransactionGate(), List.of()),
            clock);
    tuner.setting().change().accept("on");
  }

  @BeforeEach
  void openInMemory() {
    open(DatabaseOptions.inMemory());
    createTable();
  }

  private void createTable() {
    run(session, "CREATE TABLE t (id INT PRIMARY KEY, owner INT, at INT, body TEXT, e VECTOR(2))");
    run(
        session,
        "INSERT INTO t SELECT i, i % 500, i * 7 % 5000, 'word' || i, CAST(ARRAY[i, 1] AS VECTOR(2))"
            + " FROM generate_series(1, 5000) AS g (i)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** Counts 100 calls of a statement that reads 5,000 rows and returns or writes one. */
  private void ran(String sql, long microsEach) {
    Catalog catalog = database.engine().catalog();
    StatementOrigin origin =
        new StatementOrigin("", "", "main", List.of(), ParameterCasts.NONE, catalog.version());
    PlanningContext context =
        new PlanningContext(catalog, "main", "", tables, () -> 0, GeneratedKeys.NONE);
    PlannedStatement planned = planner.planForValues(sql, context, ParameterCasts.NONE, List.of());
    SessionCounters counters =
        StatementTracker.of(new SessionStatistics(statistics), origin, planned)
            .counters(sql, List.of());
    counters.add(100, 100, 100 * 1000 * microsEach, -1);
    ScanStatistics reads = new ScanStatistics();
    reads.add(Tier.HOT, 100 * 5000, 0, 0, 0);
    counters.add(reads);
  }

  private void step() {
    clock.now = clock.now.plusSeconds(1);
    tuner.review();
    tuner.startTrials();
  }

  private void steps(int count, Runnable workload) {
    for (int i = 0; i < count; i++) {
      workload.run();
      step();
    }
  }

  /** Runs a statement that an index makes ten times as fast, until the index is kept. */
  private void tuneFor(String sql) {
    steps(1, () -> ran(sql, 100));
    steps(2, () -> ran(sql, 10));
    assertEquals("kept", outcomes().getLast());
  }

  private void weekPasses() {
    step();
    clock.now = clock.now.plus(Duration.ofDays(8));
    step();
  }

  private List<String> outcomes() {
    return tuner.log().all().stream().map(DecisionLog.Decision::outcome).toList();
  }

  private List<Object> indexes() {
    return rows(session, "SELECT index_name FROM sys.indexes WHERE NOT is_unique ORDER BY 1")
        .stream()
        .map(List::getFirst)
        .toList();
  }

  @Test
  void aShiftIsFollowedAndTheUsersIndexStays() {
    run(session, "CREATE INDEX mine ON t (body)");
    tuner.retentionSetting().change().accept("5s");
    tuneFor(BY_OWNER);
    assertEquals(List.of("mine", "t_owner_auto"), indexes());
    tuneFor(BY_AT);
    steps(5, () -> ran(BY_AT, 10));
    assertEquals(List.of("trying", "kept", "trying", "kept", "dropped"), outcomes());
    assertEquals(List.of("mine", "t_at_auto"), indexes());
  }

  @Test
  void anIndexWithATinyShareOfTheWorkloadWaitsUntilItMatters() {
    steps(
        3,
        () -> {
          ran(UNIMPROVABLE, 10_000);
          ran(BY_OWNER, 100);
        });
    assertEquals(List.of(), outcomes());
    steps(6, () -> ran(BY_OWNER, 100));
    assertEquals("trying", outcomes().getFirst());
  }

  @Test
  void aTinyShareSufficesForASlowStatement() {
    ran(UNIMPROVABLE, 10_000_000);
    ran(BY_OWNER, 50_000);
    step();
    assertEquals(List.of("t_owner_auto"), indexes());
  }

  @Test
  void aTinyShareSufficesForASmallTable() {
    run(session, "CREATE TABLE large AS SELECT i FROM generate_series(1, 200000) AS g (i)");
    ran(UNIMPROVABLE, 10_000);
    ran(BY_OWNER, 100);
    step();
    assertEquals(List.of("t_owner_auto"), indexes());
  }

  @Test
  void anIndexThatHurtsWritesMoreThanItHelpsIsRejectedAndNotTriedAgain() {
    ran(INSERT, 10);
    steps(1, () -> ran(BY_OWNER, 100));
    steps(
        3,
        () -> {
          ran(BY_OWNER, 10);
          ran(INSERT, 200);
        });
    steps(20, () -> ran(BY_OWNER, 100));
    assertEquals(List.of("trying", "rejected"), outcomes());
    assertEquals(List.of(), indexes());
  }

  @Test
  void oneSlowPeriodDoesNotRejectAnIndex() {
    steps(1, () -> ran(BY_OWNER, 100));
    steps(1, () -> ran(BY_OWNER, 500));
    steps(2, () -> ran(BY_OWNER, 10));
    assertEquals(List.of("trying", "kept"), outcomes());
  }

  @Test
  void loadThatSlowsAllStatementsIsNotBlamedOnTheIndex() {
    LongConsumer others =
        micros -> List.of("a", "b", "c").forEach(name -> ran("SELECT 1 AS " + name, micros));
    others.accept(10);
    steps(1, () -> ran(BY_OWNER, 100));
    steps(
        2,
        () -> {
          others.accept(40);
          ran(BY_OWNER, 120);
        });
    assertEquals(List.of("trying", "kept"), outcomes());
  }

  @Test
  void aKeptIndexIsDroppedWhenWritesComeToOutweighItsReads() {
    tuneFor(NEAREST);
    steps(
        60,
        () -> {
          ran(NEAREST, 10);
          ran(INSERT, 10);
        });
    assertEquals(List.of("t_e_auto"), indexes());
    steps(60, () -> ran(INSERT, 10));
    assertEquals(List.of("trying", "kept", "dropped"), outcomes());
  }

  @Test
  void anIndexGivesWayToTheSameOneOfAUser() {
    List.of(BY_OWNER, WORD, NEAREST).forEach(this::tuneFor);
    run(session, "CREATE INDEX ON t (owner, at)");
    run(session, "CREATE INDEX ON t USING gin (to_tsvector('english', body))");
    run(session, "CREATE VECTOR INDEX mine ON t (e) DISTANCE EUCLIDEAN");
    step();
    assertEquals(List.of("mine", "t_body_idx", "t_owner_at_idx"), indexes());
  }

  @Test
  void aUserAdoptsAnIndexByItsComment() {
    tuneFor(BY_OWNER);
    run(session, "COMMENT ON INDEX t_owner_auto IS 'mine'");
    weekPasses();
    assertEquals(List.of("t_owner_auto"), indexes());
  }

  @Test
  void itsIndexesDoNotStandInTheWayOfChangesToTheTable() {
    List.of(BY_OWNER, BY_AT, WORD, NEAREST).forEach(this::tuneFor);
    run(session, "ALTER TABLE t ALTER COLUMN owner TYPE BIGINT");
    run(session, "ALTER TABLE t RENAME COLUMN owner TO holder");
    run(session, "ALTER INDEX t_owner_auto RENAME TO renamed");
    run(session, "ALTER TABLE t ALTER COLUMN body TYPE VARCHAR(99)");
    assertEquals(List.of("renamed", "t_at_auto", "t_e_auto"), indexes());
    for (String column : List.of("at", "body", "e")) {
      run(session, "ALTER TABLE t DROP COLUMN " + column);
    }
    run(session, "TRUNCATE t");
    run(session, "CREATE SCHEMA s");
    run(session, "ALTER TABLE t RENAME TO u");
    run(session, "ALTER TABLE u SET SCHEMA s");
    assertEquals(List.of("renamed"), indexes());
    weekPasses();
    assertEquals(List.of(), indexes());
  }

  @Test
  void aTableIsDroppedDuringATrial() {
    steps(1, () -> ran(BY_OWNER, 100));
    run(session, "DROP TABLE t");
    weekPasses();
    assertEquals(List.of("trying"), outcomes());
  }

  @Test
  void aRestartKeepsTheMarksAndEndsTrials(@TempDir Path folder) {
    database.close();
    open(DatabaseOptions.at(folder));
    createTable();
    tuneFor(BY_OWNER);
    steps(1, () -> ran(BY_AT, 100));
    database.close();
    open(DatabaseOptions.at(folder));
    tuner.setting().change().accept("off");
    weekPasses();
    assertEquals(List.of("t_owner_auto"), indexes());
    tuner.setting().change().accept("on");
    weekPasses();
    assertEquals(List.of(), indexes());
  }

  /** Restarts the database. The state of the tuner under test replaces that of its own. */
  private void restart(Path folder) {
    new TuningFile(database.engine().settings(), tuner, clock).close();
    byte[] saved = database.engine().settings().read(AdvisoryFile.TUNING);
    database.close();
    open(DatabaseOptions.at(folder));
    database.engine().settings().write(AdvisoryFile.TUNING, saved);
    var unused = new TuningFile(database.engine().settings(), tuner, clock);
  }

  @Test
  void aDamagedStateFileIsIgnoredOrHarmless(@TempDir Path folder) {
    database.close();
    open(DatabaseOptions.at(folder));
    createTable();
    tuneFor(BY_OWNER);
    EngineSettings files = database.engine().settings();
    new TuningFile(files, tuner, clock).close();
    String saved = new String(files.read(AdvisoryFile.TUNING), UTF_8);
    List<MatchResult> values =
        Pattern.compile("(?<=:) ?(\"[^\"]*\"|[-\\w.]+|\\[])").matcher(saved).results().toList();
    List<String> others = List.of("null", "-1", "0", "1e99", "\"x\"", "[null]", "{}", "true", "");
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      MatchResult value = values.get(random.nextInt(values.size()));
      String damaged =
          saved.substring(0, value.start())
              + others.get(random.nextInt(others.size()))
              + saved.substring(value.end());
      files.write(AdvisoryFile.TUNING, damaged.getBytes(UTF_8));
      assertDoesNotThrow(() -> new TuningFile(files, tuner, clock).close(), damaged);
      assertDoesNotThrow(this::step, damaged);
    }
  }

  private String lastUndo() {
    return tuner.log().all().getLast().undo();
  }

  @Test
  void anIndexThatAUserDropsIsNotBuiltAgainForAMonth(@TempDir Path folder) {
    database.close();
    open(DatabaseOptions.at(folder));
    createTable();
    tuneFor(BY_OWNER);
    step();
    run(session, lastUndo());
    steps(10, () -> ran(BY_OWNER, 100));
    restart(folder);
    weekPasses();
    steps(10, () -> ran(BY_OWNER, 100));
    assertEquals(List.of("trying", "kept", "undone"), outcomes());
    assertTrue(tuner.log().all().stream().allMatch(decision -> decision.undo() == null));

    clock.now = clock.now.plus(Duration.ofDays(30));
    tuneFor(BY_OWNER);
  }

  @Test
  void anIndexThatGoesWithAChangeOfTypeIsBuiltAgain() {
    tuneFor(WORD);
    step();
    run(session, "ALTER TABLE t ALTER COLUMN body TYPE VARCHAR(99)");
    tuneFor(WORD);
    assertEquals(List.of("trying", "kept", "trying", "kept"), outcomes());
  }

  @Test
  void undoingADropGivesTheIndexToTheUser() {
    List.of(BY_OWNER, WORD, NEAREST).forEach(this::tuneFor);
    List<Object> built = indexes();
    weekPasses();
    assertEquals(List.of(), indexes());
    tuner.log().all().stream()
        .flatMap(decision -> Stream.ofNullable(decision.undo()))
        .forEach(undo -> run(session, undo));
    weekPasses();
    assertEquals(built, indexes());
  }

  @Test
  void theIdleTimeOfAnIndexAddsUpOverRestartsButNotWhileClosed(@TempDir Path folder) {
    database.close();
    open(DatabaseOptions.at(folder));
    createTable();
    tuneFor(BY_OWNER);
    clock.now = clock.now.plus(Duration.ofDays(4));
    restart(folder);
    clock.now = clock.now.plus(Duration.ofDays(30));
    step();
    assertEquals(List.of("t_owner_auto"), indexes());
    clock.now = clock.now.plus(Duration.ofDays(4));
    step();
    assertEquals(List.of(), indexes());
  }

  @Test
  void aDumpKeepsTheMarks() {
    List.of(BY_OWNER, WORD, NEAREST).forEach(this::tuneFor);
    List<List<Object>> dump =
        rows(session, "SELECT statement FROM sys.dump WHERE rows_query IS NULL ORDER BY step");
    database.close();
    open(DatabaseOptions.inMemory());
    dump.forEach(step -> run(session, (String) step.getFirst()));
    assertEquals(3, indexes().size());
    weekPasses();
    assertEquals(List.of(), indexes());
  }

  @Test
  void anOpenTransactionCommitsItsWritesAfterAnIndexWasBuilt() {
    run(session, "BEGIN");
    run(session, "UPDATE t SET owner = 7 WHERE id = 1");
    tuneFor(BY_OWNER);
    run(session, "COMMIT");
    assertEquals(11, rows(session, BY_OWNER).size());
  }

  @Test
  void aSearchThatIsExactStaysExact() {
    String exact = "SELECT id FROM t ORDER BY e <-> '[5,1]' LIMIT 3";
    steps(1, () -> ran(exact, 100));
    assertEquals(List.of(), outcomes());
    tuneFor(NEAREST);
    assertTrue(rows(session, "EXPLAIN " + exact).toString().contains("accuracy 100"));
  }

  @Test
  void theRetentionIsALengthOfTime() {
    run(session, "ALTER SYSTEM SET auto_tune_retention = '36H'");
    assertEquals("36h", value(session, "SHOW auto_tune_retention"));
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> run(session, "ALTER SYSTEM SET auto_tune_retention = 'soon'"));
  }
}
