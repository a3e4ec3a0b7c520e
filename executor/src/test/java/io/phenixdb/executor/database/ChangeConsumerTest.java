package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.CommitSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that follow a table by its change feed. */
class ChangeConsumerTest {
  private static final String NEXT =
      "SELECT id FROM TABLE(CHANGES('item', CONSUMER => ?, MAX_ROWS => 3))";
  private static final String WAITING =
      "SELECT id FROM TABLE(CHANGES('item', CONSUMER => 'mail', WAIT => '9 minutes'))";

  @TempDir Path folder;
  private Database database;
  private Session session;

  private void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder));
    session = database.connect("me");
  }

  @BeforeEach
  void create() throws IOException {
    Files.writeString(folder.resolve("settings.properties"), "change_feed = on\n");
    open();
    run(session, "CREATE TABLE item (id INT PRIMARY KEY, text VARCHAR)");
    run(session, "CREATE TABLE other (id INT)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private List<Object> column(String sql, Object... parameters) {
    return rows(session, sql, parameters).stream().map(List::getFirst).toList();
  }

  private void advance(String consumer) {
    run(
        session,
        "ADVANCE CONSUMER ? ON item TO ?",
        consumer,
        value(session, NEXT.replace("SELECT id", "SELECT MAX(commit_id)"), consumer));
  }

  @Test
  void aConsumerGoesOnBehindItsLastCommitAlsoAfterARestart() {
    run(session, "INSERT INTO item (id) VALUES (1), (2)");
    run(session, "INSERT INTO item (id) VALUES (3), (4)");
    run(session, "INSERT INTO item (id) VALUES (5)");
    assertEquals(List.of(1, 2, 3, 4), column(NEXT, "mail"), "commits come whole");
    advance("mail");
    database.close();
    open();
    assertEquals(List.of(5), column(NEXT, "mail"));
    assertEquals(List.of(1, 2, 3, 4), column(NEXT, "billing"));
    run(session, "BEGIN");
    advance("mail");
    assertEquals(List.of(), column(NEXT, "mail"));
    session.rollback();
    assertEquals(List.of(5), column(NEXT, "mail"));
    assertEquals(0, run(session, "ADVANCE CONSUMER 'mail' ON item TO NULL"));
    assertEquals(List.of("mail"), column("SELECT consumer FROM change_consumer"));
  }

  @Test
  @Tag("long")
  void behindEachCommitOfALongFeedComesTheNextOne() {
    for (int id = 0; id < 60; id++) {
      run(session, "INSERT INTO item VALUES (?, REPEAT('x', ?))", id, id % 7 * 200_000);
    }
    List<Object> commits = column("SELECT commit_id FROM TABLE(CHANGES('item'))");
    for (int id = 58; id >= 0; id--) {
      assertEquals(
          List.of(id + 1),
          column(
              "SELECT id FROM TABLE(CHANGES('item', AFTER => ?, MAX_ROWS => 1))", commits.get(id)));
    }
  }

  @Test
  void aCommitThatTheFeedHasNotIsNoPlaceToGoOnFrom() {
    assertState(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        () -> rows(session, "SELECT * FROM TABLE(CHANGES('item', AFTER => 1000000))"));
    assertState(
        SqlState.UNDEFINED_FUNCTION,
        () -> rows(session, "SELECT * FROM TABLE(CHANGES('item', AFTER => 1, CONSUMER => 'a'))"));
  }

  private static void startWaiting(FutureTask<?> reading) {
    Thread thread = Thread.ofPlatform().start(reading);
    while (!(LockSupport.getBlocker(thread) instanceof CommitSignal) && !reading.isDone()) {
      Thread.yield();
    }
  }

  @Test
  void whoWaitsIsWokenByTheFirstChangeOfItsTable() throws Exception {
    assertEquals(
        List.of(), column("SELECT id FROM TABLE(CHANGES('item', WAIT => INTERVAL '0.01' SECOND))"));
    FutureTask<List<Object>> reading = new FutureTask<>(() -> column(WAITING));
    startWaiting(reading);
    try (Session writer = database.connect("writer")) {
      run(writer, "INSERT INTO other VALUES (1)");
      assertFalse(reading.isDone());
      run(writer, "INSERT INTO item (id) VALUES (7)");
    }
    assertEquals(List.of(7), reading.get());
  }

  @Test
  void waitingIsCancelled() throws Exception {
    FutureTask<DatabaseException> reading =
        new FutureTask<>(() -> assertState(SqlState.QUERY_CANCELED, () -> column(WAITING)));
    startWaiting(reading);
    session.cancel();
    assertEquals(SqlState.QUERY_CANCELED, reading.get().state());
  }
}
