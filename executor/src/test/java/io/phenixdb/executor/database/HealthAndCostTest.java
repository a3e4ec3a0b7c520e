package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.cost.Costs;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.workload.SessionStatistics;
import io.phenixdb.executor.workload.StatementOrigin;
import io.phenixdb.executor.workload.StatementStatistics;
import io.phenixdb.executor.workload.StatementTracker;
import io.phenixdb.planner.parameter.ParameterCasts;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class HealthAndCostTest {
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  @AfterEach
  void close() {
    database.close();
  }

  /** Loads 1,000 vectors of 32 dimensions, whose components lie around a centre. */
  private void load(IntToDoubleFunction centre, int copies) {
    run(session, "CREATE TABLE t (e VECTOR(32))");
    Random random = new Random(1);
    List<List<float[]>> rows = new ArrayList<>();
    for (int row = 0; row < 1000; row += copies) {
      float[] vector = new float[32];
      for (int i = 0; i < vector.length; i++) {
        vector[i] = (float) (centre.applyAsDouble(row) + random.nextGaussian());
      }
      rows.addAll(Collections.nCopies(copies, List.of(vector)));
    }
    session.prepare("INSERT INTO t VALUES (?)").executeBatch(rows);
    run(session, "CREATE VECTOR INDEX ON t (e)");
  }

  @Test
  void shuffledClassesAreNoDrift() {
    load(row -> row % 2, 1);
    assertEquals(
        List.of(Arrays.asList(false, 1.0, 0.0, null)),
        rows(session, "SELECT drifted, recall, near_duplicates, warning FROM sys.vector_health"));
  }

  @Test
  void classesThatArriveOneAfterAnotherAreDrift() {
    load(row -> row < 800 ? 0 : 1, 1);
    assertEquals(true, value(session, "SELECT drifted FROM sys.vector_health"));
  }

  @Test
  void interleavedModelsAndDuplicatesAreReported() {
    load(row -> row % 4 * 10, 2);
    assertEquals(
        List.of(List.of(true, 1.0)),
        rows(
            session, "SELECT warning LIKE '%two models%', near_duplicates FROM sys.vector_health"));
  }

  @Test
  void theHardwareTableTellsTheCoresAndTheThreadsThatAreUsed() {
    run(session, "SET max_parallel_workers = 1");
    assertEquals(
        List.of(
            List.of(
                Integer.toString(Runtime.getRuntime().availableProcessors()),
                "a statement of this session uses up to 1 threads")),
        rows(session, "SELECT \"value\", effect FROM sys.hardware WHERE name = 'cores'"));
  }

  @Test
  void costsAddUpToTheTotalComputedByHand() {
    SystemSettings settings = new SystemSettings(database.engine().settings());
    TurnedClock clock = new TurnedClock();
    StatementStatistics statistics = new StatementStatistics(clock, 10);
    Costs costs = new Costs(database.engine(), statistics, settings, clock);
    settings.set("memory_price_per_gib", "7.3");
    settings.set("disk_price_per_gib", "0.73");
    settings.set("request_price_per_million", "0.4");
    settings.set("cpu_price_per_hour", "0.04");
    run(session, "ALTER SYSTEM SET remote_price_per_gib = '0.073'");
    // 2 GiB of memory, 10 of disk, 100 in objects, 50,000 requests, half a core: 0.02 + 0.01 +
    // 0.01 + 0.02 + 0.02.
    assertEquals(
        0.08, costs.hourly(new Costs.Usage(2L << 30, 10L << 30, 100L << 30, 50_000, 0.5)), 1e-12);

    StatementOrigin ann =
        new StatementOrigin("ann", "ann", "shop", List.of(), false, ParameterCasts.NONE, 1);
    new StatementTracker(new SessionStatistics(statistics), ann, false)
        .counters("SELECT 1", List.of())
        .add(1, 1, 1, Duration.ofMinutes(30).toNanos());
    clock.now = clock.now.plus(Duration.ofHours(2));
    Costs.Usage usage =
        costs.usage(database.engine().catalog()).get(new Costs.Account("shop", "ann"));
    assertEquals(0.01, costs.hourly(usage), 1e-12);
  }

  @Test
  void storageIsChargedToItsSchemaAtTheCurrentPrice() {
    run(session, "CREATE SCHEMA shop");
    run(session, "CREATE TABLE shop.t AS SELECT i FROM generate_series(1, 1000) AS g (i)");
    run(session, "ALTER SYSTEM SET memory_price_per_gib = 730");
    long bytes = (Long) value(session, "SELECT bytes FROM sys.tiers WHERE row_count > 0");
    assertTrue(bytes > 0);
    assertEquals(
        (double) bytes / (1 << 30),
        (Double) value(session, "SELECT hourly_cost FROM sys.costs WHERE schema_name = 'shop'"),
        1e-15);
    assertState(
        SqlState.INVALID_ARGUMENT,
        () -> run(session, "ALTER SYSTEM SET disk_price_per_gib = '-1'"));
  }
}
