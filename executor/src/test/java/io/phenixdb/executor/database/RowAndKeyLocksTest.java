package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who waits for which row or key, and what follows, without and with shards. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("required")
class RowAndKeyLocksTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED; ";

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session first = database.connect("me");
  private final Session second = database.connect("me");
  private final Session observer = database.connect("me");
  private final boolean sharded;

  RowAndKeyLocksTest(boolean sharded) {
    this.sharded = sharded;
    if (sharded) {
      run(first, "ALTER DATABASE ADD SHARDS 2");
    }
    create("parent (id INT PRIMARY KEY, code TEXT UNIQUE, n INT)");
    create(
        "child (id INT PRIMARY KEY, parent INT REFERENCES parent ON DELETE CASCADE ON UPDATE CASCADE)");
    create("pin (id INT PRIMARY KEY, parent INT REFERENCES parent DEFERRABLE)");
    script(
        first, "INSERT INTO parent VALUES (1, 'a', 0), (2, 'b', 0); INSERT INTO pin VALUES (2, 2)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void create(String table) {
    run(first, "CREATE TABLE " + table + (sharded ? " DISTRIBUTED BY (id)" : ""));
  }

  private static long script(Session session, String statements) {
    long count = 0;
    for (String sql : statements.split("; ")) {
      count = run(session, sql);
    }
    return count;
  }

  /** The last update count, or the SQLSTATE. */
  private static String outcome(Session session, String statements) {
    try {
      return String.valueOf(script(session, statements));
    } catch (DatabaseException e) {
      return e.state().code();
    }
  }

  private double metric(String name) {
    return (Double)
        value(observer, "SELECT metric_value FROM sys.metrics WHERE name = ?", "phenix." + name);
  }

  /** Runs statements in the second session until they end or wait. */
  private CompletableFuture<String> start(String statements) {
    return start(() -> outcome(second, statements));
  }

  private CompletableFuture<String> start(Supplier<String> work) {
    CompletableFuture<String> done =
        CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    while (!done.isDone() && metric("transactions.waiting") == 0) {
      Thread.yield();
    }
    return done;
  }

  private void assertWaits(String held, String waiting, String end, String expected) {
    script(first, BEGIN + held);
    CompletableFuture<String> result = start(waiting);
    assertFalse(
        result.isDone(), () -> waiting + " did not wait for " + held + ": " + result.join());
    script(first, end);
    assertEquals(expected, result.join(), waiting);
    second.commit();
    assertEquals(0, metric("validation.failures"));
  }

  private boolean blocks(String held, String asked) {
    script(first, BEGIN + held);
    CompletableFuture<String> result = start(() -> String.valueOf(script(second, BEGIN + asked)));
    boolean waits = !result.isDone();
    first.rollback();
    result.join();
    second.rollback();
    return waits;
  }

  @Test
  void theFourStrengthsConflictAsInPostgresql() {
    String lock = "SELECT n FROM parent WHERE id = 1 FOR ";
    List<List<String>> byStrength =
        List.of(
            List.of(lock + "KEY SHARE", "INSERT INTO child VALUES (#, 1)"),
            List.of(lock + "SHARE"),
            List.of(
                lock + "NO KEY UPDATE",
                "UPDATE parent SET id = 1, code = 'a', n = 5 WHERE id = 1",
                "INSERT INTO parent VALUES (1, 'a', 1) ON CONFLICT (id) DO UPDATE SET n = 1 WHERE parent.n > 0",
                "MERGE INTO parent USING (VALUES (1)) AS s (k) ON id = k WHEN MATCHED THEN UPDATE SET n = 1"),
            List.of(
                lock + "UPDATE",
                "DELETE FROM parent WHERE id = 1",
                "UPDATE parent SET code = 'z' WHERE id = 1",
                "UPDATE parent SET n = 1 WHERE id = 1; DELETE FROM parent WHERE id = 1"));
    for (int held = 0; held < 4; held++) {
      for (int asked = 0; asked < 4; asked++) {
        for (String holding : byStrength.get(held)) {
          for (String asking : byStrength.get(asked)) {
            assertEquals(
                held + asked >= 3,
                blocks(holding.replace('#', '1'), asking.replace('#', '2')),
                holding + " / " + asking);
          }
        }
      }
    }
  }

  @Test
  void aLockWritesNoRowVersion() {
    Object before = value(first, "SELECT ctid FROM parent WHERE id = 1");
    run(first, "SELECT n FROM parent FOR UPDATE");
    assertEquals(before, value(first, "SELECT ctid FROM parent WHERE id = 1"));
  }

  @Test
  void aKeyShareFollowsItsRowThroughUpdates() {
    script(first, BEGIN + "SELECT n FROM parent WHERE id = 1 FOR KEY SHARE");
    assertEquals("1", start("UPDATE parent SET n = 1 WHERE id = 1").join());
    assertEquals("55P03", start("SELECT n FROM parent WHERE id = 1 FOR UPDATE NOWAIT").join());
    script(first, "UPDATE parent SET n = 2 WHERE id = 1; COMMIT");
  }

  @Test
  void aFirstStatementSeesWhatTheLockHolderWrote() {
    String lock = "SELECT n FROM parent WHERE id = 1 FOR UPDATE; ";
    assertWaits(
        lock + "INSERT INTO child VALUES (1, NULL)",
        "BEGIN ISOLATION LEVEL REPEATABLE READ; " + lock + "DELETE FROM child",
        "COMMIT",
        "1");
  }

  @Test
  void anUpsertThatWaitsEvaluatesItsValuesOnce() {
    script(first, "CREATE SEQUENCE calls");
    String upsert =
        BEGIN + "INSERT INTO parent VALUES (#, NULL, nextval('calls')) ON CONFLICT (id) DO ";
    String add = upsert + "UPDATE SET n = parent.n + excluded.n";
    assertWaits("INSERT INTO parent VALUES (3, 'c', 10)", add.replace("#", "3"), "COMMIT", "1");
    assertWaits("UPDATE parent SET n = n + 100 WHERE id = 3", add.replace("#", "3"), "COMMIT", "1");
    assertWaits("DELETE FROM parent WHERE id = 1", add.replace("#", "1"), "COMMIT", "1");
    assertWaits(
        "INSERT INTO parent VALUES (4, 'd', 0)",
        upsert.replace("#", "4") + "NOTHING",
        "COMMIT",
        "0");
    assertEquals(
        "3,0,113,0",
        value(observer, "SELECT string_agg(CAST(n AS TEXT), ',' ORDER BY id) FROM parent"));
    assertEquals(5L, value(observer, "SELECT nextval('calls')"));
  }

  @Test
  void anUpsertThatWaitsChecksItsConstraintsAndFiresItsTriggers() {
    create("audit (id INT PRIMARY KEY, was INT)");
    run(
        first,
        "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit VALUES (NEW.n, OLD.n); RETURN NULL; END'");
    script(
        first, "CREATE TRIGGER note AFTER UPDATE ON parent FOR EACH ROW EXECUTE FUNCTION note()");
    String upsert =
        BEGIN
            + "INSERT INTO parent VALUES (2, NULL, 0) ON CONFLICT (id) DO UPDATE SET n = parent.n + 1";
    assertWaits("UPDATE parent SET n = 10 WHERE id = 2", upsert, "COMMIT", "1");
    assertEquals(10, value(observer, "SELECT was FROM audit WHERE id = 11"));
    assertWaits(
        "UPDATE parent SET n = 20 WHERE id = 2", upsert + ", code = 'a'", "COMMIT", "23505");
    assertWaits("UPDATE parent SET n = 30 WHERE id = 2", upsert + ", id = 9", "COMMIT", "23503");
  }

  @Test
  void anInsertWaitsForTheDeleterOfItsKey() {
    String delete = "DELETE FROM parent WHERE id = 1";
    String insert = "INSERT INTO parent VALUES (1, NULL, 0)";
    assertWaits(delete, insert, "ROLLBACK", "23505");
    assertWaits(delete, insert, "COMMIT", "1");
    assertWaits(delete, insert, insert + "; COMMIT", "23505");
    assertWaits(delete, BEGIN + insert + " ON CONFLICT DO NOTHING", "COMMIT", "1");
    assertWaits(delete, "INSERT INTO parent (id) SELECT generate_series(-200, 1)", "COMMIT", "202");
    assertFalse(blocks("SELECT n FROM parent FOR UPDATE", insert + " ON CONFLICT DO NOTHING"));
  }

  @Test
  void partialAndExpressionKeysAreLocked() {
    script(first, "CREATE UNIQUE INDEX ON parent (lower(code)) WHERE n = 0");
    assertWaits(
        "INSERT INTO parent VALUES (3, 'c', 0)",
        "INSERT INTO parent VALUES (4, 'C', 0)",
        "COMMIT",
        "23505");
    assertFalse(blocks("UPDATE parent SET n = 1 WHERE id = 1", "INSERT INTO child VALUES (1, 1)"));
    assertWaits(
        "UPDATE parent SET n = 1 WHERE id = 1",
        "INSERT INTO parent VALUES (5, 'A', 0)",
        "COMMIT",
        "1");
  }

  @Test
  void aConditionalUpsertTestsTheNewestVersion() {
    assertWaits(
        "UPDATE parent SET n = 1",
        "INSERT INTO parent (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 2 WHERE parent.n = 1",
        "COMMIT",
        "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"10 + 2 * x, NULL", "20010 - 2 * x, NULL", "10 + 2 * x, 'k' || x"})
  void theKeysOfABulkInsertAreVisible(String values) {
    String load =
        "INSERT INTO parent (id, code) SELECT "
            + values
            + " FROM generate_series(0, 10000) AS g (x)";
    String one = "INSERT INTO parent (id) VALUES (19000)";
    assertTrue(blocks(load, one));
    assertTrue(blocks(one, load));
    assertTrue(blocks(load + "; UPDATE parent SET n = 1", one));
    assertEquals(values.contains("'k'"), blocks(load, "INSERT INTO parent VALUES (3, 'k9000', 0)"));
    assertFalse(blocks(load, "INSERT INTO parent (id) SELECT generate_series(11, 9999, 2)"));
    assertFalse(blocks("SAVEPOINT s; " + load + "; ROLLBACK TO s", one));
    assertWaits(
        load,
        BEGIN
            + "WITH added AS (INSERT INTO parent (id) SELECT generate_series(-9000, 10) ON CONFLICT DO NOTHING RETURNING id) INSERT INTO child SELECT id, NULL FROM added",
        "COMMIT",
        "9008");
  }

  @Test
  void aParentWaitsForNewChildrenAndActsOnThem() {
    assertWaits(
        "INSERT INTO pin VALUES (1, 1)",
        BEGIN + "DELETE FROM parent WHERE id = 1",
        "COMMIT",
        "23503");
    assertWaits("DELETE FROM pin", "DELETE FROM parent WHERE id = 2", "COMMIT", "1");
    assertWaits("INSERT INTO child VALUES (1, 1)", "UPDATE parent SET id = 7", "COMMIT", "1");
    assertEquals(7, value(first, "SELECT parent FROM child"));
    assertWaits(
        "INSERT INTO child VALUES (2, 7)",
        BEGIN + "DELETE FROM parent",
        "UPDATE parent SET n = n + 1; COMMIT",
        "1");
    assertEquals(List.of(), rows(first, "SELECT * FROM child"));
  }

  @Test
  void aChildWaitsForTheDeleterOfItsParent() {
    String delete = "DELETE FROM parent WHERE id = 1";
    assertWaits(delete, "INSERT INTO child VALUES (1, 1)", "ROLLBACK", "1");
    assertWaits(
        delete,
        "INSERT INTO child VALUES (2, 1)",
        "INSERT INTO parent (id) VALUES (1); COMMIT",
        "1");
    assertWaits(
        delete,
        BEGIN + "SET CONSTRAINTS ALL DEFERRED; INSERT INTO pin VALUES (1, 1); COMMIT",
        "COMMIT",
        "23503");
  }

  @Test
  void bulkWritersOfParentsAndChildrenMeet() {
    run(first, "INSERT INTO parent (id) SELECT generate_series(3, 5000)");
    String children = "INSERT INTO child SELECT x, x FROM generate_series(3, 4999) AS g (x)";
    assertTrue(blocks(children, "DELETE FROM parent WHERE id = 4999"));
    assertFalse(blocks(children, "DELETE FROM parent WHERE id = 5000"));
    assertFalse(blocks("UPDATE parent SET n = 1", children));
    assertTrue(blocks("DELETE FROM parent WHERE id > 2", "INSERT INTO child VALUES (1, 4999)"));
    assertWaits(children, "DELETE FROM parent WHERE id > 2", "COMMIT", "4998");
    assertEquals(List.of(), rows(first, "SELECT * FROM child"));
  }

  @Test
  void aBeforeTriggerSeesTheRowThatItHasWaitedFor() {
    run(
        first,
        "CREATE FUNCTION funded() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN IF NEW.n < 0 THEN RAISE ''overdrawn''; END IF; RETURN NEW; END'");
    run(
        first,
        "CREATE TRIGGER funding BEFORE UPDATE ON parent FOR EACH ROW EXECUTE FUNCTION funded()");
    assertWaits("UPDATE parent SET n = 5", "UPDATE parent SET n = n - 5", "COMMIT", "2");
  }

  @Test
  void overlappingRowsWaitForEachOther() {
    create("booking (id INT, during INT4RANGE, EXCLUDE USING gist (id WITH =, during WITH &&))");
    String early = "INSERT INTO booking VALUES (1, '[1,5)')";
    String middle = BEGIN + "INSERT INTO booking VALUES (1, '[4,8)')";
    assertFalse(blocks(early, "INSERT INTO booking VALUES (1, '[5,9)'), (2, '[1,5)'), (1, NULL)"));
    assertTrue(blocks(early, "INSERT INTO booking VALUES (1, '[4,8)')"));
    assertWaits(early, middle, "COMMIT", "23P01");
    assertWaits(
        "UPDATE booking SET during = '[1,2)'",
        middle,
        "UPDATE booking SET during = '[1,6)'; COMMIT",
        "23P01");
    assertWaits("DELETE FROM booking", middle, "COMMIT", "1");
  }

  @Test
  void deferrableKeysAndPeriodKeysAreLocked() {
    create("seat (id INT UNIQUE DEFERRABLE)");
    assertWaits(
        "INSERT INTO seat VALUES (1)", BEGIN + "INSERT INTO seat VALUES (1)", "COMMIT", "23505");
    create(
        "price (id INT, since DATE NOT NULL, till DATE NOT NULL, PERIOD FOR valid (since, till), UNIQUE (id, valid WITHOUT OVERLAPS))");
    String year = "INSERT INTO price VALUES (1, '2020-01-01', '2021-01-01')";
    assertFalse(blocks(year, "INSERT INTO price VALUES (1, '2021-01-01', '2022-01-01')"));
    assertWaits(year, BEGIN + year.replace("2020-01", "2020-06"), "COMMIT", "23P01");
  }

  @Test
  void aDefaultCannotReferToTheDeletedParent() {
    create(
        "fallback (id INT PRIMARY KEY, parent INT DEFAULT 1 REFERENCES parent ON DELETE SET DEFAULT)");
    assertEquals(
        "23503",
        outcome(first, "INSERT INTO fallback VALUES (1, 1); DELETE FROM parent WHERE id = 1"));
  }

  @ParameterizedTest
  @CsvSource({"id = 3, 40001", "n > 5, 40001", "id = 4, 23505"})
  void aSerializableDuplicateIsRetryableIfItsAbsenceWasRead(String read, String state) {
    script(first, "BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM parent WHERE " + read);
    run(second, "INSERT INTO parent VALUES (3, NULL, 9)");
    assertEquals(state, outcome(first, "INSERT INTO parent VALUES (3, NULL, 9)"));
  }

  @ParameterizedTest
  @CsvSource({"UPDATE, 0", "UPDATE, 5", "NO KEY UPDATE, 0", "SHARE, 5", "KEY SHARE, 0"})
  void anExplicitLockHoldsAgainstItsOwnThread(String strength, int timeout) {
    run(second, "SET lock_timeout = " + timeout);
    script(first, BEGIN + "SELECT n FROM parent WHERE id = 1 FOR " + strength);
    assertEquals("55P03", outcome(second, "DELETE FROM parent WHERE id = 1"));
    assertEquals("55P03", outcome(second, "SELECT n FROM parent FOR UPDATE"));
    assertEquals(2, value(second, "SELECT id FROM parent FOR UPDATE SKIP LOCKED"));
    script(first, "UPDATE parent SET n = 1; COMMIT");
  }

  @Test
  void validationDecidesBetweenPlainWritesOfOneThreadAndIsCounted() {
    script(first, BEGIN + "UPDATE parent SET n = 1 WHERE id = 1");
    run(second, "UPDATE parent SET n = 2 WHERE id = 1");
    assertEquals("40001", outcome(first, "COMMIT"));
    assertEquals(1, metric("validation.failures"));
  }
}
