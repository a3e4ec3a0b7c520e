package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to a writer whose row another open transaction has: each is driven by a thread. */
class WaitingWritersTest {
  private Database database;
  private Session first;
  private Session second;

  @BeforeEach
  void open() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    first = database.connect("me");
    second = database.connect("you");
    run(first, "CREATE TABLE account (id INT PRIMARY KEY, balance INT NOT NULL)");
    run(first, "INSERT INTO account VALUES (1, 100), (2, 100)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** Starts something in a thread of its own, and returns when a statement of it waits. */
  private <T> CompletableFuture<T> waiting(Supplier<T> work) {
    CompletableFuture<T> done = CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    while (waiting() == 0) {
      assertTrue(!done.isDone(), "it should have waited");
      Thread.onSpinWait();
    }
    return done;
  }

  private double waiting() {
    return (Double)
        value(
            first,
            "SELECT metric_value FROM sys.metrics WHERE name = 'phenix.transactions.waiting'");
  }

  private static DatabaseException failure(CompletableFuture<?> work) {
    Throwable cause = assertThrows(CompletionException.class, work::join).getCause();
    return assertInstanceOf(DatabaseException.class, cause);
  }

  @Test
  void anEdgeThatAnotherSessionEntanglesIsInsertedOnce() {
    run(first, "CREATE TABLE pays (a INT, b INT, PRIMARY KEY (b, a))");
    run(
        first,
        "CREATE PROPERTY GRAPH g VERTEX TABLES (account) EDGE TABLES (pays SOURCE KEY (a) REFERENCES account DESTINATION KEY (b) REFERENCES account)");
    run(first, "BEGIN");
    run(first, "ENTANGLE g KEY 1 WITH 2");
    CompletableFuture<Long> inserted = waiting(() -> run(second, "ENTANGLE g KEY 1 WITH 2"));
    run(first, "COMMIT");
    assertEquals(0, inserted.join());
    assertEquals(1L, value(first, "SELECT count(*) FROM pays"));
  }

  private int balance(int id) {
    return (Integer) value(first, "SELECT balance FROM account WHERE id = ?", id);
  }

  @Test
  void withReadCommittedAnUpdateWaitsAndSeesWhatTheOtherHasLeft() {
    run(first, "BEGIN");
    run(first, "UPDATE account SET balance = balance + 1 WHERE id = 1");
    run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
    run(second, "UPDATE account SET balance = 0 WHERE id = 2");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = balance * 2 WHERE id = 1"));
    run(first, "COMMIT");
    assertEquals(1, update.join());
    run(second, "COMMIT");
    assertEquals(202, balance(1));
    assertEquals(0, balance(2));
  }

  @Test
  void withReadCommittedARowThatNoLongerFitsIsLeftAlone() {
    run(first, "BEGIN");
    run(first, "UPDATE account SET balance = 0 WHERE id = 1");
    run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = 7 WHERE balance = 100"));
    run(first, "COMMIT");
    assertEquals(1, update.join());
    run(second, "COMMIT");
    assertEquals(0, balance(1));
    assertEquals(7, balance(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void aWriterGoesOnWhenTheOtherRollsBack(String level) {
    run(first, "BEGIN");
    run(first, "DELETE FROM account");
    run(second, "BEGIN ISOLATION LEVEL " + level);
    run(second, "UPDATE account SET balance = balance + 1 WHERE id = 9");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = balance + 1"));
    run(first, "ROLLBACK");
    assertEquals(2, update.join());
    run(second, "COMMIT");
    assertEquals(101, balance(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void theFirstStatementOfATransactionWaitsAtEveryLevel(String level) {
    run(first, "BEGIN");
    run(first, "UPDATE account SET balance = 50 WHERE id = 1");
    run(second, "BEGIN ISOLATION LEVEL " + level);
    CompletableFuture<List<List<Object>>> selected =
        waiting(() -> rows(second, "SELECT balance FROM account WHERE id = 1 FOR UPDATE"));
    run(first, "COMMIT");
    assertEquals(List.of(List.of(50)), selected.join());
    run(second, "UPDATE account SET balance = balance - 50 WHERE id = 1");
    run(second, "COMMIT");
    assertEquals(0, balance(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"REPEATABLE READ", "SERIALIZABLE"})
  void halfATransferIsNotCommitted(String level) {
    run(first, "BEGIN ISOLATION LEVEL " + level);
    run(first, "UPDATE account SET balance = balance - 50 WHERE id = 1");
    run(second, "UPDATE account SET balance = balance + 0 WHERE id = 2");
    assertState(
        SqlState.SERIALIZATION_FAILURE,
        () -> run(first, "UPDATE account SET balance = balance + 50 WHERE id = 2"));
    assertTrue(first.inTransaction());
    assertState(SqlState.IN_FAILED_TRANSACTION, () -> run(first, "DELETE FROM account"));
    assertState(SqlState.IN_FAILED_TRANSACTION, () -> rows(first, "SELECT * FROM account"));
    assertState(SqlState.IN_FAILED_TRANSACTION, () -> run(first, "SAVEPOINT s"));
    assertState(SqlState.SERIALIZATION_FAILURE, first::commit);
    assertEquals(200L, value(first, "SELECT SUM(balance) FROM account"));
  }

  @Test
  void aLostTransactionKeepsNobodyWaitingAndEndsWithRollback() {
    run(first, "BEGIN ISOLATION LEVEL REPEATABLE READ");
    run(first, "UPDATE account SET balance = 0 WHERE id = 1");
    run(second, "UPDATE account SET balance = 5 WHERE id = 2");
    assertState(SqlState.SERIALIZATION_FAILURE, () -> run(first, "DELETE FROM account"));
    CompletableFuture.runAsync(
            () -> run(second, "UPDATE account SET balance = 6 WHERE id = 1"),
            Thread::startVirtualThread)
        .join();
    run(first, "ROLLBACK");
    run(first, "BEGIN ISOLATION LEVEL REPEATABLE READ");
    assertEquals(6, balance(1));
    run(first, "COMMIT");
  }

  @Test
  void aStatementOfItsOwnWaitsForAnOpenTransaction() {
    run(first, "BEGIN");
    run(first, "UPDATE account SET balance = balance + 1 WHERE id = 1");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = balance + 10 WHERE id = 1"));
    assertEquals(101, balance(1));
    run(first, "COMMIT");
    assertEquals(1, update.join());
    assertEquals(111, balance(1));
  }

  @Test
  void withReadCommittedAWriterGoesOnAfterThoseWhoShareTheRow() {
    run(first, "BEGIN ISOLATION LEVEL READ COMMITTED");
    rows(first, "SELECT * FROM account WHERE id = 1 FOR SHARE");
    run(first, "UPDATE account SET balance = 1 WHERE id = 2");
    run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = 2 WHERE id = 1"));
    run(first, "COMMIT");
    assertEquals(1, update.join());
    run(second, "COMMIT");
    assertEquals(2, balance(1));
  }

  @Test
  void ofTwoWhoInsertOneKeyTheSecondWaits() {
    run(first, "BEGIN ISOLATION LEVEL READ COMMITTED");
    run(first, "INSERT INTO account VALUES (3, 1)");
    CompletableFuture<Long> insert =
        waiting(() -> run(second, "INSERT INTO account VALUES (3, 2)"));
    run(first, "COMMIT");
    assertEquals(SqlState.UNIQUE_VIOLATION, failure(insert).state());
    assertEquals(1, balance(3));
    run(first, "BEGIN");
    run(first, "INSERT INTO account VALUES (4, 1)");
    insert = waiting(() -> run(second, "INSERT INTO account VALUES (4, 2)"));
    run(first, "ROLLBACK");
    assertEquals(1, insert.join());
    assertEquals(2, balance(4));
  }

  @Test
  void anUpsertWithinATransactionFindsTheRowThatItHasWaitedFor() {
    run(first, "BEGIN");
    run(first, "INSERT INTO account VALUES (3, 1)");
    run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
    run(second, "UPDATE account SET balance = 9 WHERE id = 1");
    CompletableFuture<Long> upsert =
        waiting(() ->
            run(
                second,
                "INSERT INTO account VALUES (3, 10) ON CONFLICT (id) DO UPDATE"
                    + " SET balance = account.balance + EXCLUDED.balance"));
    run(first, "COMMIT");
    assertEquals(1, upsert.join());
    run(second, "COMMIT");
    assertEquals(11, balance(3));
  }

  @Test
  void aDeadlockEndsOneOfTheTwo() {
    run(first, "BEGIN ISOLATION LEVEL READ COMMITTED");
    run(first, "UPDATE account SET balance = 1 WHERE id = 1");
    run(second, "BEGIN ISOLATION LEVEL READ COMMITTED");
    run(second, "UPDATE account SET balance = 2 WHERE id = 2");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = 2 WHERE id = 1"));
    assertState(
        SqlState.DEADLOCK_DETECTED,
        () -> run(first, "UPDATE account SET balance = 1 WHERE id = 2"));
    assertEquals(1, update.join());
    run(second, "COMMIT");
    assertState(SqlState.DEADLOCK_DETECTED, first::commit);
    assertEquals(2, balance(1));
    assertEquals(2, balance(2));
  }

  @Test
  void whoWaitsTooLongIsToldAndGoesOn() {
    run(first, "BEGIN");
    run(first, "UPDATE account SET balance = 1 WHERE id = 1");
    run(second, "SET lock_timeout = '5ms'");
    run(second, "BEGIN");
    run(second, "UPDATE account SET balance = 2 WHERE id = 2");
    CompletableFuture<Long> update =
        CompletableFuture.supplyAsync(
            () -> run(second, "UPDATE account SET balance = 2 WHERE id = 1"),
            Thread::startVirtualThread);
    assertEquals(SqlState.LOCK_NOT_AVAILABLE, failure(update).state());
    run(second, "COMMIT");
    run(first, "COMMIT");
    assertEquals(1, balance(1));
    assertEquals(2, balance(2));
  }

  @Test
  void aWaitingStatementCanBeCancelled() {
    run(first, "BEGIN");
    run(first, "UPDATE account SET balance = 1 WHERE id = 1");
    CompletableFuture<Long> update =
        waiting(() -> run(second, "UPDATE account SET balance = 2 WHERE id = 1"));
    second.cancel();
    assertEquals(SqlState.QUERY_CANCELED, failure(update).state());
    run(first, "COMMIT");
    assertEquals(1, balance(1));
  }

  @Test
  void hotRowsLoseNoUpdateAndNeedNoSecondTry() {
    int threads = 8;
    int transfers = 100;
    List<CompletableFuture<Void>> workers =
        java.util.stream.IntStream.range(0, threads)
            .mapToObj(worker ->
                CompletableFuture.runAsync(() -> transfer(transfers), Thread::startVirtualThread))
            .toList();
    workers.forEach(CompletableFuture::join);
    assertEquals(100 - threads * transfers, balance(1));
    assertEquals(100 + threads * transfers, balance(2));
  }

  private void transfer(int times) {
    Session session = database.connect("worker");
    for (int i = 0; i < times; i++) {
      run(session, "BEGIN ISOLATION LEVEL READ COMMITTED");
      run(session, "UPDATE account SET balance = balance - 1 WHERE id = 1");
      run(session, "UPDATE account SET balance = balance + 1 WHERE id = 2");
      run(session, "COMMIT");
    }
  }
}
