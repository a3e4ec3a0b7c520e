package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.command.ConsolidationRun;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Feedback beside other sessions, and the scheduled pass. {@code feedback.sqltest} has the rest.
 */
class FeedbackTest {
  private static void createNotes(Session session) {
    run(session, "CREATE TABLE note (id BIGINT PRIMARY KEY, embedding VECTOR(2))");
    run(session, "INSERT INTO note VALUES (1, '[1, 0]'), (2, '[0, 1]')");
    run(session, "CALL enable_feedback('note')");
  }

  @Test
  void transactionsGiveFeedbackOnTheSameRowsInOppositeOrders() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session first = database.connect("me");
        Session second = database.connect("me")) {
      createNotes(first);
      List<Session> both = List.of(first, second);
      both.forEach(session -> run(session, "BEGIN ISOLATION LEVEL READ COMMITTED"));
      for (int step : List.of(0, 3, 2, 1)) {
        Session session = both.get(step % 2);
        run(session, "CALL reinforce_row('note', %s)".formatted(step / 2 + 1));
        run(session, "CALL reinforce_answer('note', %s, 'Why?', '[1, 1]')".formatted(step / 2 + 1));
      }
      both.forEach(session -> run(session, "COMMIT"));
      assertEquals(List.of(List.of(8L)), rows(first, "SELECT count(*) FROM note_feedback"));
      // Both have stored the vector, and the question still counts once: 1 for the rank, 5 for the
      // answer, and 1.3 for the other row that answers it.
      String shares =
          "SELECT DISTINCT CAST(round(CAST(HYBRID_RANK(embedding <=> '[1, 1]', K => 0,"
              + " STRENGTH => 0) AS numeric)) AS bigint) FROM note";
      assertEquals(List.of(List.of(7L)), rows(first, shares));
    }
  }

  @Test
  void theScheduledPassRenewsScoresThatAreDue() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      createNotes(session);
      run(session, "CALL enable_consolidation('note')");
      run(session, "CALL reinforce_row('note', 2)");
      ConsolidationRun pass = new ConsolidationRun(database.engine(), database::connect);
      String strong = "SELECT id FROM note_score WHERE score > 0";
      pass.run();
      assertEquals(List.of(), rows(session, strong));
      run(session, "UPDATE note_score SET scored_at = scored_at - INTERVAL '2' DAY");
      pass.run();
      assertEquals(List.of(List.of(2L)), rows(session, strong));
    }
  }

  @Test
  void aQuestionWithManyAnswersDividesFiveVotesAmongThem() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      run(session, "CREATE TABLE paper (id INT PRIMARY KEY, e VECTOR(2))");
      run(session, "INSERT INTO paper SELECT n, '[0,1]' FROM generate_series(1, 10) AS n");
      run(session, "CALL enable_feedback('paper')");
      String share =
          "SELECT (HYBRID_EXPLANATION() -> 'answers' ->> 'broad')::float8 FROM paper"
              + " ORDER BY HYBRID_RANK(e <=> '[1,0]', K => 4) DESC, id LIMIT 1";
      for (int id = 1; id <= 10; id++) {
        run(session, "CALL reinforce_answer('paper', " + id + ", 'broad', '[1,0]')");
        assertEquals(Math.min(1, 5.0 / id), (Double) value(session, share), 1e-9);
      }
    }
  }
}
