package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys WITHOUT OVERLAPS under several sessions, and FOR PORTION OF against days one by one. */
@Tag("long")
class ValidTimeTest {
  private static final String OVERLAPS =
      "SELECT a.id, a.f, a.t, b.f, b.t FROM stay a JOIN stay b ON a.id = b.id AND a.f < b.f"
          + " AND a.t > b.f";

  private Database database;
  private Session session;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    session = database.connect("me");
    run(
        session,
        "CREATE TABLE stay (id INT, v INT, f DATE, t DATE, PERIOD FOR p (f, t),"
            + " PRIMARY KEY (id, p WITHOUT OVERLAPS))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static String day(int day) {
    return "DATE '2026-01-01' + INTERVAL '" + day + "' DAY";
  }

  private static String portion(int from, int to) {
    return " FOR PORTION OF p FROM " + day(from) + " TO " + day(to);
  }

  @Test
  void ofTwoWhoTakeTheSameDaysTheSecondToCommitFails() {
    try (Session other = database.connect("other")) {
      session.setAutoCommit(false);
      other.setAutoCommit(false);
      run(session, "INSERT INTO stay VALUES (1, 1, " + day(0) + ", " + day(9) + ")");
      run(other, "INSERT INTO stay VALUES (1, 2, " + day(5) + ", " + day(20) + ")");
      run(other, "INSERT INTO stay VALUES (2, 2, " + day(5) + ", " + day(20) + ")");
      session.commit();
      assertState(SqlState.EXCLUSION_VIOLATION, other::commit);
    }
    assertEquals(1L, value(session, "SELECT COUNT(*) FROM stay"));
  }

  @Test
  void noTwoRowsOverlapWhateverSessionsDoAtOnce() {
    long seed = 7;
    Random random = new Random(seed);
    List<Session> sessions = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      sessions.add(database.connect("writer"));
      sessions.getLast().setAutoCommit(false);
    }
    int done = 0;
    for (int i = 0; i < 600; i++) {
      Session writer = sessions.get(random.nextInt(3));
      int from = random.nextInt(60);
      int to = from + 1 + random.nextInt(8);
      int id = random.nextInt(3);
      String where = " WHERE id = " + id;
      try {
        switch (random.nextInt(6)) {
          case 0, 1 -> {
            writer.commit();
            done++;
          }
          case 2 -> run(writer, "DELETE FROM stay" + portion(from, to) + where);
          case 3 -> run(writer, "UPDATE stay" + portion(from, to) + " SET v = v + 1" + where);
          default ->
              run(
                  writer,
                  "INSERT INTO stay VALUES (%d, %d, %s, %s)".formatted(id, i, day(from), day(to)));
        }
      } catch (DatabaseException e) {
        assertTrue(
            List.of(
                    SqlState.EXCLUSION_VIOLATION,
                    SqlState.UNIQUE_VIOLATION,
                    SqlState.SERIALIZATION_FAILURE)
                .contains(e.state()),
            "seed " + seed + ": " + e);
        writer.rollback();
      }
    }
    sessions.forEach(Session::close);
    assertTrue(done > 50, "seed " + seed);
    assertTrue((long) value(session, "SELECT COUNT(*) FROM stay") > 5, "seed " + seed);
    assertEquals(List.of(), rows(session, OVERLAPS), "seed " + seed);
  }

  @Test
  void aPortionChangesExactlyItsDays() {
    long seed = 11;
    Random random = new Random(seed);
    int days = 40;
    Integer[] expected = new Integer[days];
    run(session, "INSERT INTO stay VALUES (1, 0, " + day(0) + ", " + day(days) + ")");
    java.util.Arrays.fill(expected, 0);
    for (int i = 1; i < 120; i++) {
      int from = random.nextInt(days);
      int to = from + random.nextInt(days - from + 1);
      boolean deletes = random.nextInt(4) == 0;
      run(
          session,
          deletes
              ? "DELETE FROM stay" + portion(from, to)
              : "UPDATE stay" + portion(from, to) + " SET v = v + " + i);
      for (int day = from; day < to; day++) {
        expected[day] =
            deletes || expected[day] == null ? null : Integer.valueOf(expected[day] + i);
      }
      if (i % 10 == 0) { // Where days are free again somebody takes them.
        for (int day = 0; day < days; day++) {
          if (expected[day] == null && random.nextBoolean()) {
            run(session, "INSERT INTO stay VALUES (1, 0, " + day(day) + ", " + day(day + 1) + ")");
            expected[day] = 0;
          }
        }
      }
      for (int day = 0; day < days; day += 7) {
        assertEquals(
            expected[day],
            value(
                session, "SELECT MAX(v) FROM stay WHERE f <= " + day(day) + " AND t > " + day(day)),
            "seed " + seed + ", step " + i + ", day " + day);
      }
    }
    assertEquals(List.of(), rows(session, OVERLAPS));
  }
}
