package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables with history against a log of their states that the test keeps. */
@Tag("long")
class HistoryTest {
  private static final String STATE = "SELECT * FROM item ORDER BY id";
  private static final String PAST = "SELECT * FROM item FOR SYSTEM_TIME AS OF ? ORDER BY id";
  private static final String LAST_CHANGE =
      "SELECT MAX(t) FROM (SELECT row_start AS t FROM item FOR SYSTEM_TIME ALL"
          + " UNION ALL SELECT row_end FROM item FOR SYSTEM_TIME ALL) AS times"
          + " WHERE t < TIMESTAMPTZ '9999-01-01 00:00:00+00'";

  private static final int STATES_A_CHECK = 15;

  @TempDir Path folder;

  /** A clock that somebody sets to and fro. */
  private static final class Swaying extends Clock {
    private final Random random;
    private Instant now = Instant.parse("2026-06-01T12:00:00Z");

    Swaying(Random random) {
      this.random = random;
    }

    @Override
    public Instant instant() {
      now =
          random.nextInt(50) == 0
              ? now.plusSeconds(random.nextInt(-7_200, 7_200))
              : now.plusNanos(random.nextInt(2_000));
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  /** What the table held from a moment on. */
  private record State(Object moment, List<List<Object>> rows) {}

  private DatabaseOptions options(Clock clock, HotMemory memory) {
    return new DatabaseOptions(
        new StorageOptions(folder.resolve("db"), true, Durability.ON, 1, 1_024, null, false, clock)
            .with(memory),
        DatabaseOptions.inMemory().memoryBytes());
  }

  private static String change(Random random) {
    int id = random.nextInt(40);
    int other = random.nextInt(40);
    return switch (random.nextInt(9)) {
      case 0, 1, 2 ->
          "INSERT INTO item VALUES (%d, %d, 'x%d') ON CONFLICT (id) DO UPDATE SET a = excluded.a"
              .formatted(id, other, other);
      case 3 -> "UPDATE item SET a = a + 1 WHERE id BETWEEN %d AND %d".formatted(id, id + 5);
      case 4 -> "UPDATE item SET s = 'y' || s, a = %d WHERE id = %d".formatted(other, id);
      case 5 -> "DELETE FROM item WHERE id = " + id;
      case 6 -> "DELETE FROM item WHERE a > 35 AND id > " + id;
      case 7 -> "UPDATE item SET a = a WHERE id = " + id;
      default ->
          ("MERGE INTO item USING (VALUES (%d, %d)) AS n (id, a) ON item.id = n.id"
                  + " WHEN MATCHED AND n.a < 20 THEN DELETE"
                  + " WHEN MATCHED THEN UPDATE SET a = n.a"
                  + " WHEN NOT MATCHED THEN INSERT VALUES (n.id, n.a, 'm')")
              .formatted(id, other);
    };
  }

  /** Does something in a transaction, or ends it; true when something was committed. */
  private static boolean step(Session session, Random random) {
    try {
      switch (random.nextInt(6)) {
        case 0 -> {
          session.commit();
          return true;
        }
        case 1 -> {
          if (random.nextInt(3) == 0) {
            session.rollback();
          }
        }
        case 2 -> {
          run(session, "SAVEPOINT s");
          run(session, change(random));
          run(session, "ROLLBACK TO SAVEPOINT s");
        }
        default -> run(session, change(random));
      }
    } catch (DatabaseException lost) {
      session.rollback(); // another session was quicker
    }
    return false;
  }

  private static void check(Session session, List<State> log, String when) {
    int step = Math.max(1, log.size() / STATES_A_CHECK);
    for (int i = log.size() - 1; i >= 0; i -= step) {
      State state = log.get(i);
      assertEquals(
          state.rows(), rows(session, PAST, state.moment()), when + ", state " + i + " of the log");
    }
    assertEquals(
        List.of(),
        rows(
            session,
            "SELECT id, row_start, row_end, next FROM (SELECT id, row_start, row_end,"
                + " LEAD(row_start) OVER (PARTITION BY id ORDER BY row_start) AS next"
                + " FROM item FOR SYSTEM_TIME ALL) AS v"
                + " WHERE row_start >= row_end OR next < row_end"),
        when + ": versions that overlap or take no time");
    assertEquals(List.of(), rows(session, "CHECK DATABASE"), when);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void thePastIsWhatWasCommittedWhoeverRollsBackAndHoweverTheClockGoes(long seed) {
    Random random = new Random(seed);
    Clock clock = new Swaying(random);
    List<State> log = new ArrayList<>();
    for (int opening = 0; opening < 3; opening++) {
      try (Database database = EmbeddedDatabase.open(options(clock, HotMemory.standard()));
          Session reader = database.connect("me")) {
        if (opening == 0) {
          run(
              reader,
              "CREATE TABLE item (id INT PRIMARY KEY, a INT, s VARCHAR) WITH SYSTEM VERSIONING");
        }
        List<Session> writers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
          writers.add(database.connect("writer"));
          writers.getLast().setAutoCommit(false);
        }
        for (int i = 0; i < 120; i++) {
          if (step(writers.get(random.nextInt(3)), random)) {
            Object moment = value(reader, LAST_CHANGE);
            if (moment != null) {
              log.add(new State(moment, rows(reader, STATE)));
            }
          }
          if (random.nextInt(80) == 0) {
            run(reader, "CHECKPOINT");
          }
        }
        writers.forEach(Session::close);
        check(reader, log, "seed " + seed + ", opening " + opening);
      }
    }
    assertTrue(log.size() > 20, "seed " + seed + " committed " + log.size() + " times");
  }

  @Test
  void aTransactionThatDoesNotFitTheMemoryHasOneTimeInAllOfItsRows() {
    String many = "SELECT g, g, REPEAT('long ', 40) FROM GENERATE_SERIES(1, 60000) AS s (g)";
    try (Database database =
            EmbeddedDatabase.open(
                options(
                    Clock.systemUTC(), new HotMemory(16L << 20, HotMemory.standard().overflow())));
        Session session = database.connect("me")) {
      run(
          session,
          "CREATE TABLE item (id INT PRIMARY KEY, a INT, s VARCHAR) WITH SYSTEM VERSIONING");
      run(session, "INSERT INTO item " + many);
      run(session, "UPDATE item SET a = 0");
      String count =
          "SELECT COUNT(*), COUNT(DISTINCT row_start), COUNT(DISTINCT row_end)"
              + " FROM item FOR SYSTEM_TIME ALL WHERE a %s 0";
      assertEquals(List.of(List.of(60_000L, 1L, 1L)), rows(session, count.formatted("=")));
      assertEquals(List.of(List.of(60_000L, 1L, 1L)), rows(session, count.formatted(">")));
      assertEquals(
          true,
          value(
              session,
              "SELECT (SELECT MAX(row_end) FROM item FOR SYSTEM_TIME ALL WHERE a > 0)"
                  + " = (SELECT MIN(row_start) FROM item)"));
    }
    try (Database database =
            EmbeddedDatabase.open(options(Clock.systemUTC(), HotMemory.standard()));
        Session session = database.connect("me")) {
      assertEquals(120_000L, value(session, "SELECT COUNT(*) FROM item FOR SYSTEM_TIME ALL"));
    }
  }

  @Test
  void oldVersionsMoveToColderTiersAndAreDeletedByTheTimeSinceTheyEnded() {
    Instant[] now = {Instant.parse("2026-01-01T00:00:00Z")};
    Clock clock =
        new Clock() {
          @Override
          public Instant instant() {
            return now[0];
          }

          @Override
          public ZoneId getZone() {
            return ZoneOffset.UTC;
          }

          @Override
          public Clock withZone(ZoneId zone) {
            return this;
          }
        };
    String tiers =
        "SELECT tier, row_count FROM sys.tiers WHERE table_name = '$history_of_item' AND row_count > 0"
            + " ORDER BY tier";
    try (Database database = EmbeddedDatabase.open(options(clock, HotMemory.standard()));
        Session session = database.connect("me")) {
      run(
          session,
          "CREATE TABLE item (id INT PRIMARY KEY, a INT, s VARCHAR) WITH SYSTEM VERSIONING"
              + " (COLD AFTER INTERVAL '10' DAY, DELETE AFTER INTERVAL '30' DAY)");
      run(session, "INSERT INTO item VALUES (1, 1, 'a'), (2, 2, 'b')");
      now[0] = Instant.parse("2026-02-01T00:00:00Z");
      run(session, "UPDATE item SET a = 3 WHERE id = 1");
      run(session, "CHECKPOINT");
      assertEquals(List.of(List.of("HOT", 1L)), rows(session, tiers));
      now[0] = Instant.parse("2026-02-15T00:00:00Z");
      run(session, "DELETE FROM item WHERE id = 2");
      run(session, "CHECKPOINT");
      assertEquals(List.of(List.of("COLD", 1L), List.of("HOT", 1L)), rows(session, tiers));
      now[0] = Instant.parse("2026-03-10T00:00:00Z");
      run(session, "CHECKPOINT");
      assertEquals(
          List.of(List.of(1, 3), List.of(2, 2)),
          rows(session, "SELECT id, a FROM item FOR SYSTEM_TIME ALL ORDER BY id"));
    }
  }
}
