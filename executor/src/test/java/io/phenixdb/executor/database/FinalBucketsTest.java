package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Final buckets of continuous aggregates take late rows, and can be deleted and recomputed. */
class FinalBucketsTest extends AgingDatabase {
  private static final String FINAL =
      "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS FINAL AFTER INTERVAL '7' DAY AS ";
  private static final String BY_DEVICE =
      "SELECT TIME_BUCKET('1 day', at) AS day, v % 3 AS device, COUNT(*) AS n, AVG(v) AS mean FROM reading GROUP BY 1, 2";
  private static final String MONTHLY =
      "CREATE MATERIALIZED VIEW monthly REFRESH CONTINUOUS AS SELECT TIME_BUCKET('1 month', day) AS month, SUM(n) AS n FROM daily GROUP BY 1";

  private void assertSame(String expected, String actual) {
    assertEquals(Sessions.rows(session, expected), Sessions.rows(session, actual));
  }

  private void assertDailyIs(String query) {
    assertSame(query + " ORDER BY 1, 2", "SELECT * FROM daily ORDER BY 1, 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BY_DEVICE,
        "SELECT TIME_BUCKET('1 day', at, 'Europe/Berlin') AS day, LAST(v, v % 50 * 1000 + v) AS l, MIN(v) FILTER (WHERE v > 50) AS m FROM reading WHERE v % 2 = 0 GROUP BY 1",
        "SELECT DATE_TRUNC('week', r.at, 'UTC') AS day, d.name, SUM(r.v) AS s FROM device d JOIN reading r ON r.v % 3 = d.id GROUP BY 1, 2",
        "SELECT TIME_BUCKET('1 day', main.reading.at) AS day, name, COUNT(*) AS n FROM main.reading LEFT JOIN device USING (v) GROUP BY 1, 2"
      })
  void lateRowsAreMergedOnceWhateverHappensBeforeTheRefresh(String query) {
    createReadings(false);
    run(
        session,
        "CREATE TABLE device AS SELECT g AS id, g AS v, 'd' || g AS name FROM generate_series(0, 2) g");
    run(session, LOAD);
    run(session, FINAL + query);
    run(session, LOAD);
    run(session, "UPDATE reading SET v = v");
    assertDailyIs(query);
    reopen();
    assertDailyIs(query);
    run(session, REFRESH + " WITH NO DATA");
    assertDailyIs(query);
    run(session, "BEGIN");
    run(session, LOAD);
    run(session, REFRESH);
    run(session, LATE);
    assertDailyIs(query);
    run(session, "COMMIT");
    assertDailyIs(query);
    after(Duration.ofSeconds(1));
    assertDailyIs(query);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lateRowsAreCountedAndSurviveRetention(boolean sharded) {
    createReadings(sharded);
    run(session, EXPIRE);
    run(session, FINAL + BY_DEVICE);
    run(session, LOAD);
    run(session, "CHECKPOINT");
    assertEquals(7, number("SELECT COUNT(*) FROM reading"));
    for (int round = 0; round < 2; round++) {
      assertEquals(100, number("SELECT SUM(n) FROM daily"));
      assertEquals(93, number("SELECT late_rows FROM sys.continuous_aggregates"));
      after(Duration.ofSeconds(1));
    }
    assertRefused("UPDATE reading SET at = at - INTERVAL '40' DAY");
  }

  @Test
  void aBackfillThatIsSentAgainIsCountedOnce() {
    run(session, "CREATE TABLE reading (at TIMESTAMPTZ PRIMARY KEY, v INT)");
    run(session, EXPIRE);
    run(session, FINAL + DAILY);
    String backfill = "INSERT INTO reading VALUES ('2025-03-01 10:00', 1) ON CONFLICT DO NOTHING";
    run(session, backfill);
    after(Duration.ofMinutes(50));
    run(session, backfill);
    after(Duration.ofMinutes(11));
    assertEquals(1, number("SELECT SUM(n) FROM daily"));
    assertEquals(0, number("SELECT COUNT(*) FROM reading"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COUNT(*) FROM daily",
        "AVG(n) FROM daily",
        "MAX(n) FROM daily",
        "SUM(mean) FROM daily",
        "SUM(n + 1) FROM daily",
        "SUM(n) FILTER (WHERE n > 1) FROM daily",
        "SUM(n) FROM daily WHERE n > 1",
        "LAST(n, day) FROM daily",
        "SUM(device) FROM daily"
      })
  void aViewThatNeedsWholeBucketsOfAnotherRefusesLateRows(String rest) {
    createReadings(false);
    run(session, FINAL + BY_DEVICE);
    run(
        session,
        FINAL.replace("daily", "weekly")
            + "SELECT TIME_BUCKET('1 week', day) AS week, "
            + rest
            + " GROUP BY 1");
    assertRefused(LATE);
  }

  @Test
  void aReaderOfTheViewCannotReadItsLateRows() {
    createReadings(false);
    run(session, FINAL + BY_DEVICE);
    run(session, LATE);
    run(session, "CREATE ROLE me SUPERUSER");
    run(session, "CREATE ROLE reader");
    run(session, "GRANT SELECT ON daily TO reader");
    long id = database.engine().catalog().table(new QualifiedName("main", "daily")).id();
    run(session, "SET ROLE reader");
    assertEquals(1, number("SELECT n FROM daily"));
    assertState(
        SqlState.UNDEFINED_COLUMN,
        () -> run(session, "SELECT late_values FROM \"$continuous\".stale_" + id));
    for (String refused :
        List.of(
            "SELECT * FROM \"$continuous\".late_" + id,
            "DELETE FROM daily",
            REFRESH + " WHERE TRUE")) {
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(session, refused));
    }
  }

  @ParameterizedTest
  @CsvSource({"AVG(v), AVG(v), false", "MIN(v), NULL::int, false", "MIN(v), MIN(v), true"})
  void aRestoredViewTakesLateRowsUnlessItLacksParts(String item, String stored, boolean takes) {
    createReadings(false);
    run(session, LOAD);
    run(session, "CREATE TABLE daily AS " + BY_DEVICE.replace("AVG(v)", stored));
    String query = BY_DEVICE.replace("AVG(v)", item);
    run(
        session,
        "CREATE MATERIALIZED VIEW daily ON PREBUILT TABLE REFRESH CONTINUOUS FINAL AFTER INTERVAL '7' DAY FINAL BEFORE '2025-12-01' AS "
            + query);
    run(session, REFRESH);
    if (takes) {
      run(session, LATE);
    } else {
      assertRefused(LATE);
    }
    run(session, LATE.replace("40", "20"));
    assertSame("SELECT COUNT(*)::int FROM reading", "SELECT SUM(n)::int FROM daily");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeviceIsDeletedFromTheSourceAndThenFromEachView(boolean sharded) {
    createReadings(sharded);
    run(session, LOAD);
    run(session, FINAL + BY_DEVICE);
    run(session, MONTHLY);
    run(session, LOAD);
    assertRefused("DELETE FROM daily WHERE device = 1");
    assertEquals(200, number("SELECT SUM(n) FROM daily"));
    run(session, "DELETE FROM reading WHERE v % 3 = 1");
    try (PreparedStatement delete = session.prepareOnce("DELETE FROM daily d WHERE d.device = ?");
        var result = delete.execute(List.of(1), 0, 0)) {
      assertEquals(31, result.updateCount());
    }
    for (int round = 0; round < 2; round++) {
      assertDailyIs(BY_DEVICE);
      assertSame("SELECT COUNT(*)::int FROM reading", "SELECT SUM(n)::int FROM monthly");
      after(Duration.ofSeconds(1));
    }
    assertState(
        SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, "DELETE FROM daily RETURNING n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {BY_DEVICE, BY_DEVICE + " HAVING COUNT(DISTINCT v) > 0"})
  void aRefreshWithAConditionRecomputesFinalBuckets(String query) {
    createReadings(false);
    run(session, LOAD);
    run(session, FINAL + query);
    run(session, MONTHLY);
    run(session, "UPDATE reading SET v = v + 1 WHERE v BETWEEN 20 AND 40");
    run(session, "DELETE FROM reading WHERE v = 50");
    run(session, REFRESH + " WHERE day >= now() - INTERVAL '45' DAY");
    assertEquals(100, number("SELECT SUM(n) FROM daily"));
    run(session, REFRESH + " WHERE device IN (SELECT 2)");
    assertDailyIs(query);
    assertEquals(99, number("SELECT SUM(n) FROM monthly"));
    assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, REFRESH + " WHERE n > 0"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM reading WHERE v > 30",
        "ALTER TABLE reading SET TIERING ON (at) (HOT, DELETE AFTER INTERVAL '30' DAY)"
      })
  void aRefreshDoesNotRecomputeBucketsWhoseRowsAreGone(String loss) {
    createReadings(false);
    run(session, LOAD);
    run(session, FINAL + BY_DEVICE);
    run(session, loss);
    after(Duration.ofSeconds(1));
    assertRefused(REFRESH + " WHERE TRUE");
    run(session, REFRESH + " WHERE day > now() - INTERVAL '30' DAY");
    assertEquals(100, number("SELECT SUM(n) FROM daily"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "INT; MAX(v); false",
        "BIGINT; SUM(v) + COUNT(v); true",
        "TEXT; COUNT(DISTINCT v); false"
      })
  void aNewColumnIsNullInFinalBucketsUntilTheyAreRecomputed(
      String type, String value, boolean sharded) {
    createReadings(sharded);
    run(session, LOAD);
    run(session, FINAL + BY_DEVICE);
    run(session, "CREATE INDEX ON daily (device)");
    run(session, MONTHLY);
    run(session, LATE);
    String add = "ALTER MATERIALIZED VIEW daily ADD COLUMN %s %s GENERATED ALWAYS AS (%s) STORED";
    run(session, add.formatted("extra", type, value));
    reopen();
    assertEquals(7, number("SELECT COUNT(extra) FROM daily"));
    assertSame(
        BY_DEVICE + " ORDER BY 1, 2", "SELECT day, device, n, mean FROM daily ORDER BY 1, 2");
    assertRefused(LATE);
    run(session, "INSERT INTO reading VALUES (now() - INTERVAL '1' DAY, 4)");
    run(session, REFRESH + " WHERE TRUE");
    assertDailyIs(BY_DEVICE.replace(" FROM", ", CAST(" + value + " AS " + type + ") FROM"));
    assertEquals(102, number("SELECT SUM(n) FROM monthly"));
    assertState(SqlState.DUPLICATE_COLUMN, () -> run(session, add.formatted("n", type, value)));
    assertState(SqlState.GROUPING_ERROR, () -> run(session, add.formatted("x", "INT", "v")));
    assertState(
        SqlState.FEATURE_NOT_SUPPORTED,
        () -> run(session, add.formatted("x", "FLOAT8", "random()")));
  }

  /** Readings for a week, minutes for a month, hours for a quarter, and days for ever. */
  private void createLevels() {
    run(session, EXPIRE);
    String below = "COUNT(*) AS n FROM reading";
    for (String unit : List.of("minute", "hour", "day")) {
      run(
          session,
          "CREATE MATERIALIZED VIEW by_%s REFRESH CONTINUOUS AS SELECT TIME_BUCKET('1 %1$s', at) AS at, SUM(v) AS v, %s GROUP BY 1"
              .formatted(
                  unit, (unit.equals("minute") ? "MAX(v)" : "MAX(most)") + " AS most, " + below));
      below = "SUM(n) AS n FROM by_" + unit;
    }
    run(
        session,
        "ALTER MATERIALIZED VIEW by_minute SET TIERING ON (at) (HOT, DELETE AFTER INTERVAL '1' MONTH)");
    run(
        session,
        "ALTER MATERIALIZED VIEW by_hour SET TIERING ON (at) (HOT, COLD AFTER INTERVAL '9' DAY, DELETE AFTER INTERVAL '90' DAY)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void aYearWithBackfillsKeepsItsDiskUseLevelAndCountsEveryRow(boolean sharded) throws IOException {
    Random random = new Random(Long.getLong("phenix.test.seed", 1));
    createReadings(sharded);
    createLevels();
    run(session, "CREATE TABLE sent (at TIMESTAMPTZ, v INT)");
    List<Long> sizes = new ArrayList<>();
    for (int week = 1; week <= 52; week++) {
      send(random, 0, 7 * 24 * 60, 3_000);
      send(random, random.nextInt(20 * 24 * 60), 600, 20);
      if (week % 4 == 0) {
        send(random, (10 + random.nextInt(400)) * 24 * 60, 20 * 24 * 60, 300);
      }
      if (week % 8 == 0) {
        assertLevels();
      }
      after(Duration.ofDays(7));
      if (week % 10 == 5) {
        reopen();
      }
      sizes.add(tableBytes());
    }
    assertLevels();
    assertEquals(0, number("SELECT COUNT(*) FROM reading WHERE at < now() - INTERVAL '8' DAY"));
    assertEquals(0, number("SELECT COUNT(*) FROM by_minute WHERE at < now() - INTERVAL '32' DAY"));
    assertEquals(0, number("SELECT COUNT(*) FROM by_hour WHERE at < now() - INTERVAL '92' DAY"));
    assertTrue(
        number("SELECT COUNT(*) FROM sys.segments WHERE table_name = 'by_hour' AND tier = 'COLD'")
            > 0);
    long second = Collections.max(sizes.subList(13, 26));
    assertTrue(Collections.max(sizes.subList(39, 52)) < 1.2 * second, sizes::toString);
  }

  /** Sends rows of a span of minutes that ends some minutes ago. */
  private void send(Random random, int ago, int minutes, int count) {
    String rows =
        " SELECT now() - (%s + (g * %s::bigint) %% %s) * INTERVAL '1' MINUTE, (g * g) %% 1000 FROM generate_series(1, %s) g"
            .formatted(ago, 1_000_003 + 420 * random.nextInt(1_000), minutes, count);
    run(session, "INSERT INTO reading" + rows);
    run(session, "INSERT INTO sent" + rows);
  }

  /**
   * The size of all files, except for the log and those of the rows that the test compares with.
   */
  private long tableBytes() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .filter(
              file -> !folder.relativize(file).toString().matches("(.*/)?(wal|main.sent-\\d+)/.*"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  private void assertLevels() {
    assertLevel("minute", "28 days");
    assertLevel("hour", "89 days");
    assertLevel("day", "9 years");
  }

  /** A view has all buckets of one age, with the results for all rows that were sent. */
  private void assertLevel(String unit, String kept) {
    String recent = " WHERE at > now() - INTERVAL '" + kept + "' ORDER BY 1";
    assertSame(
        "SELECT * FROM (SELECT DATE_TRUNC('"
            + unit
            + "', at, 'UTC') AS at, SUM(v)::int, MAX(v), COUNT(*)::int FROM sent GROUP BY 1)"
            + recent,
        "SELECT at, v::int, most, n::int FROM by_" + unit + recent);
  }
}
