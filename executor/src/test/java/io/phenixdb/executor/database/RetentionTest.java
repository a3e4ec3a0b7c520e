package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention deletes nothing early, empties no aggregate, and leaves no silent gap in a history. */
class RetentionTest extends AgingDatabase {
  private static final String PAY = "SELECT SUM(pay) FROM staff FOR SYSTEM_TIME ";

  @ParameterizedTest
  @CsvSource({
    "TIMESTAMP, America/Los_Angeles",
    "TIMESTAMP, Etc/GMT+12",
    "TIMESTAMP, Pacific/Kiritimati",
    "TIMESTAMPTZ, America/Los_Angeles",
    "DATE, America/Los_Angeles",
    "DATE, UTC",
    "DATE, Asia/Tokyo"
  })
  void aRowIsKeptForItsAgeInWhateverZoneItWasWritten(String type, String zone) {
    run(
        session,
        "CREATE TABLE visit (id INT, at %s DEFAULT CURRENT_TIMESTAMP) TIERING ON (at) (HOT, DELETE AFTER INTERVAL '6' HOUR)"
            .formatted(type));
    clock.now = Instant.parse("2026-01-01T23:00:00Z");
    run(session, "SET TIME ZONE '" + zone + "'");
    run(session, "INSERT INTO visit (id) VALUES (1)");
    after(Duration.ofHours(6).minusSeconds(1));
    assertEquals(1, number("SELECT COUNT(*) FROM visit"));
    after(
        Duration.ofHours(type.equals("TIMESTAMPTZ") ? 0 : type.equals("DATE") ? 50 : 26)
            .plusSeconds(1));
    assertEquals(0, number("SELECT COUNT(*) FROM visit"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'America/Los_Angeles'", "'Asia/Tokyo'", "-5"})
  void rowsMoveByTheClockOfTheRulesAuthor(String zone) {
    run(session, "SET TIME ZONE " + zone);
    run(
        session,
        "CREATE TABLE visit (at TIMESTAMP) TIERING ON (at) (HOT, COLD AFTER INTERVAL '2' HOUR)");
    run(session, "INSERT INTO visit VALUES (LOCALTIMESTAMP)");
    reopen();
    after(Duration.ofMinutes(119));
    assertEquals("HOT", value(session, "SELECT TIER_OF(visit) FROM visit"));
    after(Duration.ofMinutes(1));
    assertTrue(
        value(session, "SELECT TIER_REASON(visit) FROM visit")
            .toString()
            .startsWith("COLD: TIERING"));
  }

  @Test
  void aBucketOfLocalTimesIsNotFinalWhileItIsOpenInSomeZone() {
    run(session, "SET TIME ZONE 'America/Los_Angeles'");
    run(session, "CREATE TABLE visit (at TIMESTAMP)");
    run(
        session,
        "CREATE MATERIALIZED VIEW hourly REFRESH CONTINUOUS FINAL AFTER INTERVAL '1' HOUR AS SELECT TIME_BUCKET('1 hour', at) AS hour, COUNT(*) AS n FROM visit GROUP BY 1");
    run(session, "INSERT INTO visit VALUES (LOCALTIMESTAMP)");
    assertEquals(1, number("SELECT n FROM hourly"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aggregatesKeepTheBucketsOfExpiredRows(boolean sharded) {
    createReadings(sharded);
    run(session, LOAD);
    run(session, "CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS " + DAILY);
    run(
        session,
        "CREATE MATERIALIZED VIEW yearly REFRESH CONTINUOUS AS SELECT TIME_BUCKET('1 year', day) AS year, SUM(n) AS n FROM daily GROUP BY 1");
    run(session, EXPIRE);
    run(session, "CHECKPOINT");
    assertEquals(100, number("SELECT COUNT(*) FROM daily"));
    after(Duration.ofSeconds(1));
    assertEquals(7, number("SELECT COUNT(*) FROM reading"));
    reopen();
    after(Duration.ofDays(3));
    assertEquals(4, number("SELECT COUNT(*) FROM reading"));
    assertEquals(100, number("SELECT COUNT(*) FROM daily"));
    assertEquals(100, number("SELECT SUM(n) FROM yearly"));
    run(session, LATE);
    assertEquals(101, number("SELECT SUM(n) FROM yearly"));
  }

  @Test
  void aRowDoesNotBringBackABucketThatHasExpired() {
    createReadings(false);
    run(session, LOAD);
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    run(session, "SELECT add_retention_policy('daily', INTERVAL '30 days')");
    after(Duration.ofSeconds(1));
    run(session, LATE);
    assertEquals(101, number("SELECT COUNT(*) FROM reading"));
    assertEquals(30, number("SELECT COUNT(*) FROM daily"));
    run(
        session,
        "CREATE MATERIALIZED VIEW yearly REFRESH CONTINUOUS AS SELECT TIME_BUCKET('1 year', day) AS year, SUM(n) AS n FROM daily GROUP BY 1");
    run(session, LATE);
    assertEquals(31, number("SELECT SUM(n) FROM yearly"));
  }

  @Test
  void theBucketsThatTheRuleOfAViewHasMadeFinalStaySoWithoutIt() {
    createReadings(false);
    run(session, LOAD);
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    run(
        session,
        "CREATE MATERIALIZED VIEW weekly REFRESH CONTINUOUS AS SELECT TIME_BUCKET('1 week', day) AS week, SUM(n) AS n FROM daily GROUP BY 1");
    run(session, "SELECT add_retention_policy('daily', INTERVAL '10 days')");
    after(Duration.ofSeconds(1));
    run(session, "SELECT remove_retention_policy('daily')");
    reopen();
    run(session, "REFRESH MATERIALIZED VIEW daily WITH NO DATA");
    run(session, "REFRESH MATERIALIZED VIEW weekly WITH NO DATA");
    assertTrue(number("SELECT COUNT(*) FROM daily") < 18);
    assertEquals(100, number("SELECT SUM(n) FROM weekly"));
  }

  @Test
  void aViewExpiresOnlyByItsBucketsAndNotWhileItIsJoined() {
    createReadings(false);
    run(
        session,
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS "
            + DAILY.replace("COUNT(*)", "MAX(at) AS latest, COUNT(*)"));
    String rule =
        "ALTER MATERIALIZED VIEW daily SET TIERING ON (day) (HOT, DELETE AFTER INTERVAL '7' DAY)";
    String joining =
        "CREATE MATERIALIZED VIEW joined REFRESH CONTINUOUS AS "
            + DAILY.replace("reading", "reading JOIN daily ON v = daily.n");
    assertState(
        SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, rule.replace("(day)", "(latest)")));
    run(session, joining);
    assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, rule));
    run(session, "DROP MATERIALIZED VIEW joined");
    run(session, rule);
    assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, joining));
  }

  @Test
  void aViewThatIsCreatedAfterTheRuleKeepsItsBucketsWhenTheRuleIsGone() {
    createReadings(false);
    run(session, EXPIRE);
    run(session, LOAD);
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    after(Duration.ZERO);
    assertEquals(7, number("SELECT COUNT(*) FROM reading"));
    run(session, "ALTER TABLE reading SET TIERING NONE");
    reopen();
    run(session, "REFRESH MATERIALIZED VIEW daily WITH NO DATA");
    assertEquals(100, number("SELECT COUNT(*) FROM daily"));
  }

  @Test
  void aRuleThatAViewCannotWaitForIsRefusedInEitherOrder() {
    run(session, "CREATE TABLE reading (at TIMESTAMPTZ, v INT, loaded TIMESTAMPTZ)");
    run(session, "CREATE TABLE device (v INT, seen TIMESTAMPTZ)");
    String view =
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS "
            + DAILY.replace("FROM reading", "FROM reading JOIN device USING (v)");
    for (String rule : List.of("reading SET TIERING ON (loaded)", "device SET TIERING ON (seen)")) {
      String alter = "ALTER TABLE " + rule + " (HOT, DELETE AFTER INTERVAL '7' DAY)";
      run(session, view);
      assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, alter));
      run(session, "DROP MATERIALIZED VIEW daily");
      run(session, alter);
      assertState(SqlState.FEATURE_NOT_SUPPORTED, () -> run(session, view));
      run(session, "ALTER TABLE " + rule.replaceFirst("ON .*", "NONE"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noRowEntersAFinalBucketThatCannotCountIt(boolean sharded) {
    createReadings(sharded);
    run(session, "INSERT INTO reading VALUES (now() - INTERVAL '50' DAY, 1), (now(), 2)");
    run(
        session,
        "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS FINAL AFTER INTERVAL '7' DAY AS "
            + DAILY.replace("COUNT(*)", "COUNT(DISTINCT v)"));
    assertRefused(LOAD);
    assertRefused(LATE);
    assertRefused("UPDATE reading SET at = now() - INTERVAL '8' DAY WHERE v = 2");
    assertRefused(
        "MERGE INTO reading USING (VALUES (9)) AS s (v) ON reading.v = s.v WHEN NOT MATCHED THEN INSERT VALUES ('2020-01-01', 9)");
    run(session, "UPDATE reading SET at = at, v = v + 10");
    run(session, "INSERT INTO reading VALUES (now() - INTERVAL '7' DAY, 3), (NULL, 4)");
    assertEquals(4, number("SELECT COUNT(*) FROM reading"));
    assertEquals(4, number("SELECT SUM(n) FROM daily"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bucketsStayOpenForALoadThatHasBegun(boolean sharded) {
    createReadings(sharded);
    run(session, EXPIRE);
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY + " WITH NO DATA");
    try (Session loader = database.connect("loader")) {
      run(loader, "BEGIN");
      run(loader, LOAD);
      run(session, "INSERT INTO reading VALUES (now(), 0)");
      run(session, REFRESH);
      run(loader, "COMMIT");
    }
    after(Duration.ofSeconds(1));
    assertEquals(8, number("SELECT COUNT(*) FROM reading"));
    assertEquals(101, number("SELECT SUM(n) FROM daily"));
  }

  @Test
  void aRuleThatMakesBucketsFinalConflictsWithOpenWriters() {
    createReadings(false);
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY);
    try (Session loader = database.connect("loader")) {
      run(loader, "BEGIN");
      run(loader, LOAD);
      // The sessions of one thread do not wait for each other; the later commit fails.
      run(session, EXPIRE);
      assertEquals(
          SqlState.SERIALIZATION_FAILURE,
          assertThrows(DatabaseException.class, () -> run(loader, "COMMIT")).state());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOldSnapshotNeitherFillsNorFreezesABucket(boolean sharded) {
    createReadings(sharded);
    run(session, EXPIRE);
    run(session, "CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS " + DAILY + " WITH NO DATA");
    try (Session old = database.connect("old")) {
      for (List<String> race : List.of(List.of(LATE, REFRESH), List.of(REFRESH, LATE))) {
        run(old, "BEGIN ISOLATION LEVEL REPEATABLE READ");
        run(old, "SELECT COUNT(*) FROM reading");
        run(session, race.getFirst());
        assertEquals(
            SqlState.SERIALIZATION_FAILURE,
            assertThrows(DatabaseException.class, () -> run(old, race.getLast()), race::toString)
                .state());
        run(old, "ROLLBACK");
      }
    }
    assertEquals(1, number("SELECT SUM(n) FROM daily"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimeWhoseVersionsHaveExpiredIsRefused(boolean sharded) {
    if (sharded) {
      run(session, "ALTER DATABASE ADD SHARDS 2");
    }
    run(
        session,
        "CREATE TABLE staff (id INT PRIMARY KEY, pay INT) WITH SYSTEM VERSIONING (DELETE AFTER INTERVAL '1' DAY)"
            + (sharded ? " DISTRIBUTED BY (id)" : ""));
    run(session, "INSERT INTO staff VALUES (1, 100), (2, 200)");
    after(Duration.ofDays(2));
    run(session, "UPDATE staff SET pay = 150 WHERE id = 1");
    assertEquals(300, number(PAY + "AS OF '2026-01-02'"));
    try (Session writer = database.connect("writer")) {
      run(writer, "BEGIN");
      run(writer, "INSERT INTO staff VALUES (3, 1)");
      after(Duration.ofDays(2));
      run(writer, "COMMIT");
    }
    assertState(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, () -> number(PAY + "AS OF '2026-01-02'"));
    run(session, "ALTER TABLE staff SET SYSTEM VERSIONING");
    reopen();
    assertState(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, () -> number(PAY + "AS OF '2026-01-02'"));
    assertEquals(350, number(PAY + "AS OF '2026-01-04'"));
  }

  @Test
  void aHistoryWithoutARecordedStartIsCompleteForTheAgeOfItsRule() {
    run(
        session,
        "CREATE TABLE staff (id INT, pay INT) WITH SYSTEM VERSIONING (DELETE AFTER INTERVAL '2' DAY)");
    run(session, "INSERT INTO staff VALUES (1, 100)");
    try (Transaction transaction = database.engine().begin(IsolationLevel.READ_COMMITTED, false)) {
      TableDefinition table = transaction.catalog().table(new QualifiedName("main", "staff"));
      String json = JsonText.write(RecordJson.toJson(table)).replace("completeSince", "unknown");
      clock.now = clock.now.plus(Duration.ofDays(5));
      transaction.change(
          new CatalogChange.AlterTable(
              RecordJson.fromJson(JsonText.read(json, "test"), TableDefinition.class, "test")));
      var _ = transaction.commit();
    }
    for (int round = 0; round < 2; round++) {
      assertState(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, () -> number(PAY + "AS OF '2026-01-03'"));
      assertEquals(100, number(PAY + "AS OF '2026-01-05'"));
      after(Duration.ZERO);
      run(session, "ALTER TABLE staff SET SYSTEM VERSIONING");
    }
  }

  @Test
  void aViewWithoutDataStaysSoAfterARestart() {
    run(session, "CREATE MATERIALIZED VIEW one AS SELECT 1 AS n WITH NO DATA");
    reopen();
    assertState(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, () -> number("SELECT n FROM one"));
    run(session, "REFRESH MATERIALIZED VIEW one");
    reopen();
    assertEquals(1, number("SELECT n FROM one"));
  }
}
