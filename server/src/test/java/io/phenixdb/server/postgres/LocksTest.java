package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.server.postgres.Clients.Client;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deadlocks, savepoints and monitoring, for all kinds of locks. */
@Timeout(120)
@Tag("long")
@Tag("required")
class LocksTest {
  private final Clients clients = new Clients();
  private final Client a = clients.connect();
  private final Client b = clients.connect();
  private final Client c = clients.connect();

  @BeforeEach
  void fill() {
    c.run(
        "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)");
  }

  @AfterEach
  void close() {
    clients.close();
  }

  private static final String BUSY = "error 55P03";
  private static final String PID = "SELECT pg_backend_pid()";

  /** Statements that conflict with themselves, with their wait event and what they wait for. */
  static Stream<Arguments> locks() {
    return Stream.of(0, 2)
        .flatMap(shards ->
            Stream.of(
                Arguments.of(
                    shards, "UPDATE t SET n = 1 WHERE id = 1", "tuple", "a row of table main.t"),
                Arguments.of(
                    shards, "INSERT INTO t VALUES (9, 0)", "tuple", "a key of table main.t"),
                Arguments.of(shards, "LOCK t", "relation", "table main.t in ACCESS EXCLUSIVE mode"),
                Arguments.of(shards, "CREATE SCHEMA s", "object", "the name of an object"),
                Arguments.of(
                    shards, "SELECT pg_advisory_xact_lock(0)", "advisory", "advisory lock 0")));
  }

  @ParameterizedTest
  @MethodSource("locks")
  void aWaitIsVisibleAndEndsWithTheSavepoint(int shards, String lock, String event, String what) {
    clients.distribute(shards, "t");
    String holder = a.ask(PID);
    String waiter = b.ask(PID);
    a.run("BEGIN; SAVEPOINT s; SAVEPOINT nested; " + lock + "; RELEASE nested");
    assertEquals(
        "ERROR: the statement waited longer than lock_timeout (1 ms) for "
            + what
            + ", blocked by session "
            + holder,
        b.message("BEGIN; SET LOCAL lock_timeout = 1; " + lock));
    var wait = b.waits("ROLLBACK; BEGIN; " + lock);
    assertEquals(
        waiter + "|" + event + "|{" + holder + "}",
        c.ask(
            "SELECT pid, wait_event, pg_blocking_pids(pid) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"));
    String blocked = "pg_isolation_test_session_is_blocked(" + waiter + ", '{%s}')";
    assertEquals(
        "t|f",
        c.ask("SELECT " + blocked.formatted("0," + holder) + ", " + blocked.formatted(waiter)));
    assertEquals(
        waiter + "|" + event, c.ask("SELECT pid, locktype FROM pg_locks WHERE NOT granted"));
    assertEquals(
        what + "|" + holder,
        c.ask("SELECT waiting_for, blocked_by FROM sys.sessions WHERE waiting_since IS NOT NULL"));
    a.run("ROLLBACK TO s");
    assertEquals("", wait.join());
    b.run("COMMIT");
    a.run("UPDATE t SET n = 5; COMMIT");
    assertEquals("", c.ask("SELECT * FROM pg_locks WHERE pid IS DISTINCT FROM pg_backend_pid()"));
  }

  @ParameterizedTest
  @MethodSource("locks")
  void aDeadlockWithAnAdvisoryLockIsDetected(int shards, String lock) {
    clients.distribute(shards, "t");
    a.run("BEGIN; " + lock);
    var wait = b.waits("BEGIN; SELECT pg_advisory_lock(1, 2); " + lock);
    assertEquals("error 40001", a.ask("SELECT pg_advisory_lock_shared(1, 2)"));
    assertFalse(wait.join().startsWith("error"));

    b.run("ROLLBACK");
    wait = a.waits("ROLLBACK; BEGIN; " + lock + "; SELECT pg_advisory_lock(1, 2)");
    assertEquals("error 40001", b.ask("BEGIN; " + lock));
    b.run("ROLLBACK; SELECT pg_advisory_unlock_all()");
    assertFalse(wait.join().startsWith("error"));
  }

  @Test
  void aCycleThroughTheOrderOfAQueueNeedsNoVictim() {
    a.run("BEGIN; LOCK t IN SHARE MODE");
    var exclusive = b.waits("BEGIN; LOCK t; COMMIT");
    c.run("BEGIN; SELECT pg_advisory_xact_lock(1)");
    var shared = c.waits("LOCK t IN SHARE MODE; COMMIT");
    a.run("SELECT pg_advisory_xact_lock(1); COMMIT");
    assertEquals("", shared.join() + exclusive.join());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void earlierAndWeakerLocksSurviveARollback(int shards) {
    c.run("INSERT INTO t SELECT generate_series(4, 6000), 0");
    clients.distribute(shards, "t");
    a.run("BEGIN; SELECT n FROM t WHERE id = 1 FOR SHARE; SELECT n FROM t WHERE id = 2 FOR UPDATE");
    a.run(
        "SELECT n FROM t WHERE id > 4000 FOR UPDATE; SAVEPOINT s; DELETE FROM t; LOCK t; ROLLBACK TO s");
    assertEquals("1", b.ask("SELECT id FROM t WHERE id = 1 FOR SHARE NOWAIT"));
    assertEquals(3998, b.ask("SELECT id FROM t FOR UPDATE SKIP LOCKED").split(";", -1).length);
    assertEquals(BUSY, b.ask("BEGIN; LOCK t NOWAIT"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aFailedTransactionKeepsOnlyTheLocksBeforeItsSavepoint(int shards) {
    clients.distribute(shards, "t");
    a.run("BEGIN; DELETE FROM t WHERE id = 1; SAVEPOINT s; DELETE FROM t");
    assertEquals("error 42P01", a.ask("TABLE missing"));
    assertEquals("2;3", b.ask("SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED"));
    assertEquals("error 22012", a.ask("ROLLBACK TO s; RELEASE s; SELECT 1 / 0"));
    assertEquals("3", b.ask("BEGIN; LOCK t NOWAIT; SELECT count(*) FROM t"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aQueryOfWithLocksItsRows(int shards) {
    clients.distribute(shards, "t");
    String claim =
        "BEGIN; WITH next AS (SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) TABLE next";
    assertEquals("1", a.ask(claim));
    assertEquals("2", b.ask(claim));
    assertEquals("3", c.ask("SELECT id FROM t FOR UPDATE SKIP LOCKED"));
  }

  /** Statements that claim the rows of the subquery {@code %s} and return their ids. */
  private static final List<String> CLAIMS =
      List.of(
          "WITH next AS (%s) UPDATE t SET n = 1 FROM next WHERE t.id = next.id RETURNING t.id",
          "UPDATE t SET n = 1 WHERE id = (%s) RETURNING id",
          "UPDATE t SET n = 1 FROM (%s) s WHERE t.id = s.id RETURNING t.id",
          "UPDATE t SET n = 1 WHERE id = ANY (ARRAY(%s)) RETURNING id",
          "DELETE FROM t WHERE id IN (%s) RETURNING id",
          "WITH gone AS (DELETE FROM t WHERE id IN (%s) RETURNING id) TABLE gone",
          "INSERT INTO t SELECT id + 10, 0 FROM (%s) s RETURNING id - 10",
          "MERGE INTO t USING (%s) s ON t.id = s.id WHEN MATCHED THEN DELETE RETURNING t.id");

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aSubqueryOfAModificationLocksItsRows(int shards) {
    clients.distribute(shards, "t");
    b.run("SET lock_timeout = 1");
    for (String claim : CLAIMS) {
      String first =
          "BEGIN; " + claim.formatted("SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE %s");
      assertEquals("1", a.ask(first.formatted("SKIP LOCKED")), claim);
      assertEquals("2", b.ask(first.formatted("SKIP LOCKED")), claim);
      assertEquals("3", c.ask("SELECT id FROM t FOR UPDATE SKIP LOCKED"), claim);
      assertEquals(BUSY, c.ask(first.formatted("NOWAIT")), claim);
      Stream.of(a, b, c).forEach(client -> client.run("ROLLBACK"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aClaimThatHasWaitedTakesTheNextRow(int shards) {
    clients.distribute(shards, "t");
    String claim =
        CLAIMS.getFirst().formatted("SELECT id FROM t WHERE n = 0 ORDER BY id LIMIT 1 FOR UPDATE");
    assertEquals("1", a.ask("BEGIN; " + claim));
    var wait = b.waits(claim);
    a.run("COMMIT");
    assertEquals("2", wait.join());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aClaimInAFunctionSkipsLockedRows(int shards) {
    clients.distribute(shards, "t");
    String claim =
        CLAIMS.getFirst().formatted("SELECT id FROM t ORDER BY id LIMIT %s FOR UPDATE SKIP LOCKED");
    c.run(
        """
        CREATE FUNCTION in_plpgsql(most int) RETURNS SETOF int LANGUAGE plpgsql
          AS $$ BEGIN RETURN QUERY %s; END $$;
        CREATE FUNCTION in_execute(most int) RETURNS SETOF int LANGUAGE plpgsql
          AS $$ BEGIN RETURN QUERY EXECUTE '%s' USING most; END $$;
        CREATE FUNCTION in_sql(most int) RETURNS SETOF int LANGUAGE sql AS $$ %1$s $$
        """
            .formatted(claim.formatted("most"), claim.formatted("$1")));
    b.run("SET lock_timeout = 1");
    assertEquals("1", a.ask("BEGIN; SELECT * FROM in_sql(1)"));
    for (String function : List.of("in_plpgsql", "in_execute", "in_sql")) {
      assertEquals("2", b.ask("SELECT * FROM " + function + "(1)"), function);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anExceptionBlockReleasesItsLocks(int shards) {
    clients.distribute(shards, "t");
    a.run(
        "BEGIN; DO 'BEGIN UPDATE t SET n = 1; PERFORM 1 / 0; EXCEPTION WHEN others THEN NULL; END'");
    b.run("BEGIN; LOCK t NOWAIT; ALTER TABLE t ADD x int DEFAULT 7; COMMIT");
    a.run("UPDATE t SET n = x");
    assertEquals(
        "RowExclusiveLock",
        c.ask("SELECT DISTINCT mode FROM pg_locks WHERE relation = 't'::regclass"));
    assertEquals("21", a.ask("COMMIT; SELECT sum(n) FROM t"));
  }

  @Test
  void aStatementThatRunsAgainKeepsItsAdvisoryLock() {
    a.run("BEGIN; UPDATE t SET n = 1");
    var update =
        b.waits(
            "BEGIN; UPDATE t SET n = n + 1 WHERE id = 1 AND pg_try_advisory_xact_lock(7); COMMIT");
    var next = c.waits("BEGIN; SELECT pg_advisory_xact_lock(7); SELECT n FROM t WHERE id = 1");
    a.run("COMMIT");
    assertEquals("", update.join());
    assertEquals(";2", next.join());
  }

  @Test
  void aStatementThatRunsAgainTakesASessionLockOnce() {
    a.run("BEGIN; UPDATE t SET n = 1");
    var update =
        b.waits("UPDATE t SET n = CASE WHEN pg_try_advisory_lock(id) THEN 2 END WHERE id = 1");
    a.run("COMMIT");
    assertEquals("", update.join());
    assertEquals("t;f", b.ask("SELECT pg_advisory_unlock(1); SELECT pg_advisory_unlock(1)"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void nextvalWaitsForARestart(int shards) {
    clients.distribute(shards);
    a.run("CREATE SEQUENCE s");
    a.run("BEGIN; ALTER SEQUENCE s RESTART WITH 5");
    c.run("SET lock_timeout = 1");
    assertEquals(BUSY, c.ask("SELECT nextval('s')"));
    var next = b.waits("SELECT nextval('s')");
    assertEquals("5", a.ask("SELECT nextval('s'); COMMIT"));
    assertEquals("6", next.join());
  }

  @Test
  void theRowsOfTheCatalogCannotBeLocked() {
    assertEquals("error 0A000", a.ask("SELECT relname FROM pg_class FOR UPDATE"));
  }

  @Test
  void onlyItsUserSeesTheWaitEventOfASession() {
    c.run("CREATE ROLE outsider; SET ROLE outsider");
    a.run("SELECT pg_advisory_lock(1)");
    var wait = b.waits("SELECT pg_advisory_lock(1)");
    assertEquals(
        "0;1",
        c.ask(
            "SELECT count(wait_event) FROM pg_stat_activity; SELECT count(*) FROM pg_locks WHERE NOT granted"));
    a.run("SELECT pg_advisory_unlock(1)");
    assertEquals("", wait.join());
  }
}
