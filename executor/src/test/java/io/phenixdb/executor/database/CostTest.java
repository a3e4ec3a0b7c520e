package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.phenixdb.executor.monitor.cost.Account;
import io.phenixdb.executor.monitor.cost.Accounting;
import io.phenixdb.executor.monitor.cost.CostForecast;
import io.phenixdb.executor.monitor.cost.CostMeters;
import io.phenixdb.executor.monitor.cost.EnergyMeter;
import io.phenixdb.executor.monitor.cost.PowerSampler;
import io.phenixdb.executor.monitor.cost.Prices;
import io.phenixdb.executor.monitor.cost.Usage;
import io.phenixdb.executor.monitor.cost.UsageHistory;
import io.phenixdb.executor.monitor.workload.SessionStatistics;
import io.phenixdb.executor.monitor.workload.StatementOrigin;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Costs, their forecast, and placement by them. */
class CostTest {
  private static final double GIB = 1 << 30;
  private static final String TIERS =
      "SELECT table_name, tier FROM sys.tiers WHERE row_count > 0 ORDER BY 1";

  @TempDir Path folder;
  private ClockedDatabase db;

  @AfterEach
  void close() {
    db.close();
  }

  @BeforeEach
  void open() {
    db = new ClockedDatabase(folder);
  }

  private void fill(String table) {
    db.execute(
        "CREATE TABLE " + table + " (id INT PRIMARY KEY, note VARCHAR)",
        "INSERT INTO %s SELECT x, REPEAT('note ', 20) || x FROM generate_series(1, 1000) AS g(x)"
            .formatted(table),
        "CHECKPOINT");
  }

  private long segmentBytes() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".seg"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  @Test
  void eachResourceIsChargedAtItsPrice() {
    SystemSettings settings = new SystemSettings(db.database.engine().settings());
    Prices prices = new Prices(db.database.engine(), settings);
    settings.set("memory_price_per_gib", "7.3");
    settings.set("disk_price_per_gib", "0.73");
    settings.set("request_price_per_million", "0.4");
    settings.set("cpu_price_per_hour", "0.08");
    db.execute("ALTER SYSTEM SET remote_price_per_gib = '0.073'");
    // 2 GiB of memory, 40 of disk, 800 in objects, 400,000 requests and four cores.
    assertEquals(
        0.02 + 0.04 + 0.08 + 0.16 + 0.32,
        prices.hourly(new Usage(2L << 30, 40L << 30, 800L << 30, 400_000, 4)),
        1e-12);
    assertState(
        SqlState.INVALID_ARGUMENT, () -> db.execute("ALTER SYSTEM SET disk_price_per_gib = '-1'"));
  }

  @Test
  void cpuTimeIsChargedToTheSchemaAndRoleOfItsStatement() {
    StatementStatistics statistics = new StatementStatistics(db.clock, 10);
    StatementOrigin ann =
        new StatementOrigin("ann", "ann", "shop", List.of(), ParameterCasts.NONE, 1);
    new StatementTracker(new SessionStatistics(statistics), ann, false)
        .counters("SELECT 1", List.of())
        .add(1, 1, 1, Duration.ofMinutes(30).toNanos());
    db.pass(Duration.ofHours(2));
    assertEquals(
        Map.of(new Account("shop", "ann"), new Usage(0, 0, 0, 0, 0.25)),
        new Accounting(db.database.engine(), statistics, db.clock).usage());
  }

  @Test
  void costsAddUpToTheTotalComputedByHandFromTheFiles() throws IOException {
    db.execute(
        "CREATE SCHEMA shop",
        "ALTER SYSTEM SET track_statements = off",
        "ALTER SYSTEM SET disk_price_per_gib = 1460");
    fill("shop.item");
    long shop = segmentBytes();
    fill("one");
    db.execute("ALTER TABLE one ADD SYSTEM VERSIONING", "DELETE FROM one WHERE id < 100");
    db.execute("CHECKPOINT");
    long all = segmentBytes();
    assertEquals(
        List.of(List.of("main", all - shop), List.of("shop", shop)),
        db.query("SELECT schema_name, disk_bytes FROM sys.costs ORDER BY 1"));
    // 1,460 a month of 730 hours is 2 an hour.
    assertEquals(2 * all / GIB, db.number("SELECT SUM(hourly_cost) FROM sys.costs"), 1e-15);
  }

  @Test
  void energyIsLabelledWithItsSource() {
    db.execute("ALTER SYSTEM SET cpu_watts_per_core = 8");
    db.pass(Duration.ofSeconds(1));
    assertEquals(
        List.of(List.of("estimate", true)),
        db.query("SELECT energy_source, watts = 8 * cpu_cores AND watts > 0 FROM sys.costs"));
  }

  @Test
  void theForecastContinuesTheGrowthAcrossARestart() throws IOException {
    db.execute("ALTER SYSTEM SET disk_price_per_gib = 730");
    for (int day = 0; day < 2; day++) {
      fill("t" + day);
      assertEquals(0, db.number("SELECT COUNT(forecast_bytes) FROM sys.costs"));
      db.pass(Duration.ofDays(1));
    }
    db.reopen();
    fill("t2");
    double expected = (3 + 30) * segmentBytes() / 3.0;
    assertEquals(expected, db.number("SELECT SUM(forecast_bytes) FROM sys.costs"), expected / 100);
    assertEquals(
        expected,
        GIB * db.number("SELECT SUM(forecast_hourly_cost) FROM sys.costs"),
        expected / 100);
    assertEquals(
        List.of(List.of("forecast", 30L), List.of("measured", 3L)),
        db.query("SELECT kind, COUNT(*) FROM sys.cost_forecast GROUP BY 1 ORDER BY 1"));
  }

  @Test
  void aDamagedHistoryStartsAgain() throws IOException {
    db.query("SELECT * FROM sys.costs");
    db.pass(Duration.ofHours(1));
    assertEquals(2, db.number("SELECT COUNT(*) FROM sys.cost_forecast"));
    db.reopen();
    byte[] content = Files.readAllBytes(folder.resolve("usage.bin"));
    content[20] ^= 1;
    Files.write(folder.resolve("usage.bin"), content);
    assertEquals(1, db.number("SELECT COUNT(*) FROM sys.cost_forecast"));
  }

  @Test
  void theDiskIsFullWhenTheTrendOfItsFreeSpaceReachesZero() {
    long[] free = {0};
    Accounting accounting =
        new Accounting(db.database.engine(), new StatementStatistics(db.clock, 10), db.clock);
    UsageHistory history = new UsageHistory(accounting, () -> free[0]);
    for (int hour = 0; hour <= 100; hour++) {
      db.pass(Duration.ofHours(1));
      free[0] = hour % 10 == 5 ? 7 : (340 - hour) * 1000L; // Now and then a large temporary file.
      history.forecast();
    }
    CostForecast forecast = history.forecast();
    assertEquals(64, forecast.history().size());
    assertEquals(db.clock.now.plus(Duration.ofDays(10)).toEpochMilli(), forecast.diskFullMillis());

    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    SystemSettings settings = new SystemSettings(db.database.engine().settings());
    new CostMeters(
            registry,
            new Prices(db.database.engine(), settings),
            new EnergyMeter(new PowerSampler(db.clock), settings))
        .show(forecast);
    assertEquals(864_000, registry.get("phenix.forecast.disk.full.seconds").gauge().value());
  }

  /** Two tables of one size, of which one is read. Their reads have been counted for a day. */
  private void fillBusyAndIdle() {
    fill("busy");
    fill("idle");
    db.execute("ALTER SYSTEM SET disk_price_per_gib = 730");
    db.query("EXPLAIN TIER POLICY");
    db.pass(Duration.ofDays(1));
    db.query("SELECT MAX(note) FROM busy");
  }

  private List<List<Object>> plan(String goal) {
    return db.query("EXPLAIN TIER POLICY").stream()
        .filter(row -> row.getFirst().equals(goal))
        .map(row -> row.subList(3, 8))
        .toList();
  }

  @Test
  void costIsMinimizedUnderALatencyTarget() throws IOException {
    fillBusyAndIdle();
    String cost = "SELECT MAX(hourly_cost) FROM sys.placement WHERE goal = ";
    assertEquals(segmentBytes() / GIB, db.number(cost + "'current'"), 1e-15);
    assertEquals(2, plan("cost").size());
    db.execute("ALTER SYSTEM SET placement_latency_millis = '0.1'", "CHECKPOINT");
    assertEquals(List.of(List.of(true, "main.idle", "HOT", "COLD", 1000L)), plan("cost"));
    double planned = db.number(cost + "'cost'");

    db.execute("ALTER SYSTEM SET placement_goal = cost", "CHECKPOINT");
    assertEquals(List.of(List.of("busy", "HOT"), List.of("idle", "COLD")), db.query(TIERS));
    assertEquals(planned, db.number(cost + "'current'"), planned / 20);
    assertEquals(
        List.of(List.of("placement_goal = cost")), db.query("SELECT reason FROM sys.tier_moves"));
  }

  @Test
  void latencyIsMinimizedUnderABudget() throws IOException {
    fillBusyAndIdle();
    String budget = "ALTER SYSTEM SET placement_hourly_budget = '%.12f'";
    double all = segmentBytes() / GIB;
    db.execute("ALTER SYSTEM SET placement_goal = latency");
    db.execute(String.format(Locale.ROOT, budget, all * 0.7), "CHECKPOINT");
    assertEquals(List.of(List.of("busy", "HOT"), List.of("idle", "COLD")), db.query(TIERS));

    db.execute(String.format(Locale.ROOT, budget, all / 1000));
    assertEquals(List.of(List.of(false, "main.busy", "HOT", "COLD", 1000L)), plan("latency"));
    db.execute("CHECKPOINT", "ALTER SYSTEM RESET placement_hourly_budget", "CHECKPOINT");
    db.query("SELECT MAX(note) FROM busy");
    db.execute("CHECKPOINT");
    assertEquals(List.of(List.of("busy", "COLD"), List.of("idle", "COLD")), db.query(TIERS));
    db.pass(Duration.ofDays(1));
    db.execute("CHECKPOINT");
    assertEquals(List.of(List.of("busy", "WARM"), List.of("idle", "COLD")), db.query(TIERS));
  }

  @Test
  void newSegmentsAndTablesWithRulesStayWhereTheyAre() {
    fillBusyAndIdle();
    fill("recent");
    db.execute(
        "ALTER TABLE idle ADD TIER POLICY p MOVE TO COLD AFTER INTERVAL '9' YEAR",
        "ALTER SYSTEM SET placement_goal = cost",
        "CHECKPOINT");
    assertEquals(
        List.of(List.of("busy", "COLD"), List.of("idle", "HOT"), List.of("recent", "HOT")),
        db.query(TIERS));
    assertState(
        SqlState.INVALID_ARGUMENT, () -> db.execute("ALTER SYSTEM SET placement_goal = cheap"));
  }

  @Test
  void aPolicyIsExplainedWithItsSavingAndItsLatency() {
    fill("t");
    db.execute("ALTER TABLE t ADD TIER POLICY p MOVE TO COLD AFTER INTERVAL '0' DAY");
    db.pass(Duration.ofDays(1));
    List<Object> row = db.query("EXPLAIN TIER POLICY p").getFirst();
    assertEquals(1000L, row.get(2));
    assertEquals(0.13 - 0.035, (Double) row.get(6), 1e-12);
  }
}
