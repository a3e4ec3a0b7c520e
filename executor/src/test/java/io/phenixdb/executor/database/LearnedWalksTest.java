package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whether the next step of somebody who walks from page to page is known beforehand. */
@Tag("long")
class LearnedWalksTest {
  private static final int PAGES = 60;
  private static final int LINKS = 12;
  private static final int STEPS = 3_000;

  private final Random random = new Random(5);
  private final SlowClock clock = new SlowClock();
  private final int[][] links = new int[PAGES][];
  private Database database;
  private Session session;

  private static final class SlowClock extends Clock {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return now;
    }
  }

  @BeforeEach
  void create() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(null, true, Durability.ON, 10, 131_072, null, false, clock),
                64L << 20));
    session = database.connect("me");
    run(session, "CREATE TABLE page (id INT PRIMARY KEY, body VARCHAR)");
    run(session, "CREATE TABLE link (a INT, b INT, PRIMARY KEY (a, b))");
    for (int page = 0; page < PAGES; page++) {
      int from = page;
      run(session, "INSERT INTO page VALUES (" + page + ", 'text')");
      links[page] =
          random.ints(0, PAGES).filter(to -> to != from).distinct().limit(LINKS).toArray();
      for (int to : links[page]) {
        run(session, "INSERT INTO link VALUES (" + page + ", " + to + ")");
      }
    }
    run(
        session,
        "CREATE PROPERTY GRAPH web VERTEX TABLES (page) EDGE TABLES (link SOURCE KEY (a) REFERENCES"
            + " page (id) DESTINATION KEY (b) REFERENCES page (id) WITH (PROBABILITY LEARNED))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** Which link of a page is taken: each half as often as the one before it. */
  private int choice() {
    return Math.min(LINKS - 1, Integer.numberOfTrailingZeros(random.nextInt() | (1 << 30)));
  }

  /** The share of steps that were the likeliest edge, of the last fifth. */
  private double guessed(Duration pause, int stepsOfHabit) {
    int right = 0;
    int page = 0;
    int habit = 0;
    for (int step = 0; step < STEPS; step++) {
      habit = step % stepsOfHabit == 0 ? random.nextInt(LINKS) : habit;
      int next = links[page][(choice() + habit) % LINKS];
      if (step >= STEPS * 4 / 5) {
        String likeliest =
            "SELECT destination_key FROM sys.learned_edges WHERE source_key = ?"
                + " ORDER BY probability DESC, times_used DESC LIMIT 1";
        List<List<Object>> guess = rows(session, likeliest, "" + page);
        right += guess.equals(List.of(List.of("" + next))) ? 1 : 0;
      }
      rows(session, "SELECT body FROM page WHERE id = ?", next);
      clock.now = clock.now.plus(pause);
      page = next;
      if (step % 10 == 0) {
        database.engine().learnFromReads();
      }
    }
    return right / (STEPS / 5.0);
  }

  @Test
  void habitsThatStayAreKnownAfterMonths() {
    double guessed = guessed(Duration.ofHours(1), STEPS);
    assertTrue(guessed > 0.42, () -> "half of the steps are the likeliest, known: " + guessed);
  }

  @Test
  void habitsThatChangeAreFollowedByAShorterHalfLife() {
    double guessed = guessed(Duration.ofMinutes(20), 1_000);
    assertTrue(guessed > 0.3, () -> "" + guessed);
  }
}
