package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tier policies over days, under a clock that is turned by hand. */
class TierPolicyTest {
  private static final String TIERS =
      "SELECT id > 100, TIER_OF(event), COUNT(*) FROM event GROUP BY 1, 2 ORDER BY 1, 2";

  @TempDir Path folder;
  private final TurnedClock clock = new TurnedClock();
  private Database database;
  private Session session;

  private void open(Path directory) {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(directory, true, Durability.ON, 10, 4_096, null, false, clock),
                64L << 20));
    session = database.connect("me");
  }

  /** Rows 1 to 100 and 101 to 200 lie in segments of their own. */
  @BeforeEach
  void create() {
    open(folder.resolve("db"));
    run(session, "CREATE TABLE event (id INT PRIMARY KEY, kind INT)");
    run(session, "INSERT INTO event SELECT x, x % 2 FROM generate_series(1, 100) AS g(x)");
    run(session, "CHECKPOINT");
    run(session, "INSERT INTO event SELECT x, x % 2 FROM generate_series(101, 200) AS g(x)");
    run(session, "CHECKPOINT");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void pass(int days) {
    clock.now = clock.now.plus(Duration.ofDays(days));
  }

  private long apply() {
    return database.engine().applyTierPolicies();
  }

  @Test
  void whatNobodyReadsMovesAndWhatIsReadStays() {
    run(
        session,
        "ALTER TABLE event ADD TIER POLICY idle MOVE TO COLD AFTER INTERVAL '30' DAY OF NO ACCESS");
    assertEquals(0, apply());
    pass(20);
    rows(session, "SELECT kind FROM event WHERE id = 150");
    assertEquals(0, apply(), "nothing was left alone for 30 days yet");
    pass(11);
    assertEquals(
        List.of(List.of("main.event", "COLD", 100L)),
        rows(session, "EXPLAIN TIER POLICY idle").stream().map(row -> row.subList(0, 3)).toList());
    assertEquals(100, apply(), "looking for them was no read");
    assertEquals(0, apply());
    assertEquals(
        List.of(List.of(false, "COLD", 100L), List.of(true, "HOT", 100L)), rows(session, TIERS));
    assertEquals(
        "COLD: policy idle moves rows that nobody has read for 30 days",
        value(session, "SELECT TIER_REASON(event) FROM event WHERE id = 7"));
    assertEquals(
        "policy idle moves rows that nobody has read for 30 days",
        value(session, "SELECT reason FROM sys.tier_moves WHERE to_tier = 'COLD'"));
  }

  @Test
  void policiesFireAgainForRowsThatBecomeOldLater() {
    run(
        session,
        "ALTER TABLE event ADD TIER POLICY odd MOVE TO WARM AFTER INTERVAL '1' MONTH WHERE kind = 1");
    pass(32);
    run(session, "UPDATE event SET kind = 1 WHERE id = 2");
    run(session, "CHECKPOINT");
    assertEquals(
        List.of(
            List.of(false, "HOT", 50L),
            List.of(false, "WARM", 50L),
            List.of(true, "HOT", 50L),
            List.of(true, "WARM", 50L)),
        rows(session, TIERS));
    pass(32);
    assertEquals(1, apply(), "the row that was written again");
  }

  @Test
  void aPolicyThatFailsKeepsNoOtherFromMoving() {
    run(
        session,
        "ALTER TABLE event ADD TIER POLICY wrong MOVE TO COLD AFTER INTERVAL '1' DAY WHERE 1 / kind"
            + " = 1, ADD TIER POLICY fine MOVE TO COLD AFTER INTERVAL '1' DAY WHERE id <= 10");
    pass(2);
    assertEquals(10, apply());
    run(session, "CHECKPOINT");
  }

  @Test
  void policiesSurviveReopeningAndRestoring() {
    run(session, "ALTER TABLE event ADD TIER POLICY p MOVE TO COLD AFTER INTERVAL '9' DAY");
    Path backup = folder.resolve("backup");
    Path restored = folder.resolve("restored");
    run(session, "BACKUP DATABASE TO '" + backup + "'");
    run(session, "RESTORE DATABASE FROM '" + backup + "' TO '" + restored + "'");
    Object definition = value(session, "SHOW CREATE TABLE event");
    pass(10);
    for (Path directory : List.of(folder.resolve("db"), restored)) {
      database.close();
      open(directory);
      assertEquals(definition, value(session, "SHOW CREATE TABLE event"));
      assertEquals(200, apply(), directory.toString());
    }
  }
}
