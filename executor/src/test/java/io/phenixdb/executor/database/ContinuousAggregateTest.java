package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.command.time.BackgroundRefresh;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What continuous aggregates do as time passes, and beside other sessions. */
class ContinuousAggregateTest {
  private static final String DAILY =
      "SELECT TIME_BUCKET('1 day', at) AS day, SUM(v) AS total FROM reading GROUP BY 1";
  private static final String TOTALS = "SELECT total FROM daily ORDER BY day";
  private static final String STATE = "SELECT state FROM sys.continuous_aggregates";

  @TempDir Path folder;
  private final TurnedClock clock = new TurnedClock();
  private Database database;
  private Session session;
  private BackgroundRefresh background;

  private void open() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(folder, true, Durability.OFF, 10, 4_096, null, false, clock),
                256L << 20));
    session = database.connect("me");
    background = new BackgroundRefresh(database.engine(), clock);
  }

  @BeforeEach
  void create() {
    open();
    run(
        session,
        "CREATE TABLE reading (at TIMESTAMP, v INT) TIERING ON (at)"
            + " (HOT, DELETE AFTER INTERVAL '10' DAY)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void after(Duration time) {
    clock.now = clock.now.plus(time);
    var unused = background.run(() -> database.connect(AccessControl.NO_USER), () -> false);
  }

  private List<Object> column(String sql) {
    return rows(session, sql).stream().map(List::getFirst).toList();
  }

  @Test
  void itIsRefreshedInTheBackgroundOnceItsPauseIsOver() {
    run(
        session,
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS EVERY INTERVAL '1' MINUTE AS " + DAILY);
    run(session, "INSERT INTO reading VALUES ('2026-01-01', 1)");
    after(Duration.ofSeconds(59));
    assertEquals("behind", value(session, STATE));
    assertEquals(59_000L, value(session, "SELECT lag_millis FROM sys.continuous_aggregates"));
    assertTrue(background.foundStale());
    after(Duration.ofSeconds(1));
    assertEquals("current", value(session, STATE));
    after(Duration.ofSeconds(1));
    assertFalse(background.foundStale(), "the task may back off");
  }

  @Test
  void aRefreshThatFailsIsToldAndTriedAgain() {
    run(
        session,
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY.replace("(v)", "(6 / v)"));
    long viewId =
        (Long) value(session, "SELECT object_id FROM sys.tables WHERE table_name = 'daily'");
    run(session, "INSERT INTO reading VALUES ('2026-01-01', 0)");
    after(Duration.ofSeconds(1));
    assertTrue(String.valueOf(background.error(viewId)).contains("zero"));
    assertTrue(database.engine().metrics().backgroundFailures() > 0);
    assertState(SqlState.DIVISION_BY_ZERO, () -> rows(session, TOTALS));
    run(session, "UPDATE reading SET v = 2");
    after(Duration.ofMinutes(1));
    assertNull(background.error(viewId));
    assertEquals("current", value(session, STATE));
    assertEquals(List.of(3L), column(TOTALS));
  }

  @Test
  void finalBucketsOutliveTheirRowsAndTakeLateOnes() {
    run(session, "CREATE MATERIALIZED VIEW following REFRESH CONTINUOUS AS " + DAILY);
    run(
        session,
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS FINAL AFTER INTERVAL '5' DAY AS "
            + DAILY);
    run(session, "INSERT INTO reading VALUES ('2026-01-01 01:00', 1), ('2026-01-20', 2)");
    clock.now = Instant.parse("2026-01-21T00:00:00Z");
    run(session, "CHECKPOINT");
    assertEquals(2L, value(session, "SELECT COUNT(*) FROM reading"), "rows wait for the refresh");
    after(Duration.ZERO);
    run(session, "CHECKPOINT");
    assertEquals(1L, value(session, "SELECT COUNT(*) FROM reading"));
    assertEquals(List.of(1L, 2L), column("SELECT total FROM following ORDER BY day"));
    assertEquals(List.of(1L, 2L), column(TOTALS));

    run(session, "INSERT INTO reading VALUES ('2026-01-01 23:59', 4)");
    run(session, "INSERT INTO reading VALUES ('2026-01-15 00:00', 8)");
    assertEquals(List.of(5L, 8L, 2L), column(TOTALS));
    run(session, "REFRESH MATERIALIZED VIEW daily WITH NO DATA");
    database.close();
    clock.now = Instant.parse("2026-01-02T00:00:00Z");
    open();
    run(session, "REFRESH MATERIALIZED VIEW daily");
    assertEquals(List.of(5L, 8L, 2L), column(TOTALS), "also where the clock was set back");
  }

  @Test
  void aRefreshReadsOnlyWhatHasChanged() {
    run(
        session,
        "INSERT INTO reading SELECT TIMESTAMP '2026-01-01' + x * INTERVAL '1' MINUTE, 1"
            + " FROM generate_series(0, 99999) AS g (x)");
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    run(session, "CHECKPOINT");
    run(session, "INSERT INTO reading VALUES ('2026-01-02', 5), ('2026-03-01', 5)");
    assertEquals(2, scannedRows(), "inserted rows alone");
    run(session, "DELETE FROM reading WHERE at IN ('2026-01-05 12:00', '2026-03-05 12:00')");
    assertTrue(scannedRows() <= 4 * 4_096 + 4, "and the blocks of two days: " + scannedRows());
    assertEquals(4, run(session, "REFRESH MATERIALIZED VIEW daily"));
    assertEquals(0, scannedRows());
    assertEquals(
        rows(session, DAILY + " ORDER BY 1"), rows(session, "SELECT * FROM daily ORDER BY 1"));
  }

  /** How many rows of the source a query of the view looks at. */
  private long scannedRows() {
    List<Object> plan = column("EXPLAIN ANALYZE SELECT * FROM daily");
    long rows = 0;
    boolean ofSource = false;
    for (Object line : plan) {
      String text = line.toString();
      ofSource = text.contains("SegmentScan") ? text.contains("SegmentScan reading") : ofSource;
      Matcher tier = Pattern.compile("HOT: (\\d+) rows").matcher(text);
      rows += ofSource && tier.find() ? Long.parseLong(tier.group(1)) : 0;
    }
    return rows;
  }

  @Test
  void rowsThatAreCommittedWhileItIsCreatedAreNotMissed() {
    try (Session early = database.connect("early");
        Session late = database.connect("late")) {
      run(late, "BEGIN");
      run(late, "INSERT INTO reading VALUES ('2026-01-01', 2)");
      run(session, "BEGIN");
      run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
      run(early, "INSERT INTO reading VALUES ('2026-01-01', 1)");
      assertEquals(List.of(1L), column(TOTALS));
      run(session, "COMMIT");
      assertState(SqlState.SERIALIZATION_FAILURE, late::commit);
      assertEquals(List.of(1L), column(TOTALS));
    }
  }

  @Test
  void whoMayReadItNeedsNoRightToItsSource() {
    run(session, "CREATE USER me SUPERUSER");
    run(session, "CREATE USER guest");
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    run(session, "INSERT INTO reading VALUES ('2026-01-01', 1)");
    long viewId =
        (Long) value(session, "SELECT object_id FROM sys.tables WHERE table_name = 'daily'");
    try (Session guest = database.connect("guest")) {
      for (String name :
          List.of("daily", "\"$continuous\".fresh_" + viewId, "\"$continuous\".stale_" + viewId)) {
        assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> rows(guest, "SELECT * FROM " + name));
      }
      assertEquals(List.of(), rows(guest, STATE));
      run(session, "GRANT SELECT ON daily TO guest");
      assertEquals(1L, value(guest, TOTALS));
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> rows(guest, "SELECT * FROM reading"));
      assertState(
          SqlState.INSUFFICIENT_PRIVILEGE, () -> run(guest, "REFRESH MATERIALIZED VIEW daily"));
    }
  }

  @Test
  void everySnapshotFindsItEqualToItsQueryWhileOthersWriteAndRefresh() throws Exception {
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    List<String> work =
        List.of(
            "INSERT INTO reading VALUES (TIMESTAMP '2026-01-01' + ? * INTERVAL '1' HOUR, 1)",
            "INSERT INTO reading VALUES (TIMESTAMP '2026-01-09' - ? * INTERVAL '1' HOUR, 2)",
            "DELETE FROM reading WHERE at = TIMESTAMP '2026-01-01' + ? * INTERVAL '7' HOUR");
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> running = new ArrayList<>();
      for (String sql : work) {
        running.add(threads.submit(() -> repeat(200, (own, i) -> run(own, sql, i))));
      }
      for (int refresher = 0; refresher < 2; refresher++) {
        running.add(
            threads.submit(
                () -> repeat(40, (own, i) -> run(own, "REFRESH MATERIALIZED VIEW daily"))));
      }
      String differences =
          "(SELECT * FROM daily EXCEPT ALL %s) UNION ALL (%s EXCEPT ALL SELECT * FROM daily)"
              .formatted(DAILY, DAILY);
      boolean done;
      do {
        done = running.stream().allMatch(Future::isDone);
        assertEquals(List.of(), rows(session, differences));
      } while (!done);
      for (Future<?> each : running) {
        each.get();
      }
    }
  }

  private void repeat(int times, BiConsumer<Session, Integer> step) {
    try (Session own = database.connect("other")) {
      for (int i = 0; i < times; i++) {
        step.accept(own, i);
      }
    }
  }
}
