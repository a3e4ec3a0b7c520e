package io.phenixdb.sqltests.twophase;

import static io.phenixdb.sqltests.twophase.Jdbc.OK;
import static io.phenixdb.sqltests.twophase.Jdbc.outcome;
import static io.phenixdb.sqltests.twophase.Jdbc.prepared;
import static io.phenixdb.sqltests.twophase.Jdbc.rows;
import static io.phenixdb.sqltests.twophase.Jdbc.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A prepared transaction blocks the same statements, and commits, whatever happens in between. */
@ParameterizedClass
@EnumSource(PreparedLocksTest.Between.class)
@Tag("long")
class PreparedLocksTest {
  private static final String WAITS = "55P03";
  private static final String CONFLICT = "40001";
  private static final String SERIALIZABLE = "BEGIN ISOLATION LEVEL SERIALIZABLE; ";

  enum Between {
    NOTHING,
    /** The record is in the log. */
    CRASH,
    /** The record is in segments, and the log is gone. */
    RESTART
  }

  @TempDir private Path folder;
  private final Between between;
  private Path directory;
  private Connection first;
  private Connection second;

  PreparedLocksTest(Between between) {
    this.between = between;
  }

  @BeforeEach
  void create() throws SQLException {
    open(folder.resolve("db"));
    run(
        first,
        """
        CREATE SCHEMA other; \
        CREATE TABLE other.parent (id INT PRIMARY KEY, code TEXT UNIQUE, n INT); \
        CREATE TABLE child (id INT PRIMARY KEY, parent INT REFERENCES other.parent); \
        INSERT INTO other.parent SELECT i, 'c' || i, 0 FROM generate_series(1, 9) AS i\
        """);
  }

  private void open(Path place) throws SQLException {
    directory = place;
    first = DriverManager.getConnection("jdbc:phenix:" + place);
    second = DriverManager.getConnection("jdbc:phenix:" + place);
    run(second, "SET lock_timeout = '20ms'");
  }

  @AfterEach
  void close() throws SQLException {
    second.close();
    first.close();
  }

  private void prepare(String statements) throws Exception {
    run(first, statements + "; PREPARE TRANSACTION 'p'");
    if (between == Between.CRASH) {
      Path copy = directory.resolveSibling(directory.getFileName() + "-copy");
      copy(directory, copy);
      close();
      open(copy);
    } else if (between == Between.RESTART) {
      run(first, "VACUUM FULL");
      close();
      open(directory);
    }
    assertEquals(List.of("p"), prepared(second));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(each -> !each.endsWith("LOCK")).toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  /** Runs each statement in a transaction that is rolled back. */
  private void assertOutcomes(String expected, String... statements) throws SQLException {
    List<String> others = new ArrayList<>();
    for (String sql : statements) {
      String outcome = outcome(second, "BEGIN; " + sql);
      run(second, "ROLLBACK");
      if (!outcome.equals(expected)) {
        others.add(sql + ": " + outcome);
      }
    }
    assertEquals(List.of(), others);
  }

  private void commit() throws SQLException {
    run(second, "COMMIT PREPARED 'p'");
    assertEquals(List.of(), prepared(first));
    assertEquals(List.of(), rows(first, "CHECK DATABASE"));
    assertEquals(List.of(), rows(first, "SELECT mode FROM pg_locks WHERE pid IS NULL"));
  }

  @Test
  void rowsKeysAndTablesStayLocked() throws Exception {
    prepare(
        """
        BEGIN; UPDATE other.parent SET n = 1 WHERE id = 1; DELETE FROM other.parent WHERE id = 2; \
        INSERT INTO other.parent VALUES (10, 'new', 0); INSERT INTO child VALUES (1, 3); \
        SELECT n FROM other.parent WHERE id = 4 FOR UPDATE; \
        SELECT n FROM other.parent WHERE id = 5 FOR SHARE; \
        SELECT n FROM other.parent WHERE id = 6 FOR KEY SHARE; \
        SAVEPOINT s; DELETE FROM other.parent WHERE id = 7; ROLLBACK TO s; \
        SELECT pg_advisory_xact_lock(7)\
        """);
    assertOutcomes(
        WAITS,
        "UPDATE other.parent SET n = 2 WHERE id = 1",
        "INSERT INTO other.parent VALUES (1, 'x', 0) ON CONFLICT (id) DO UPDATE SET n = 3",
        "INSERT INTO other.parent VALUES (2, 'x', 0)",
        "INSERT INTO child VALUES (2, 2)",
        "INSERT INTO other.parent VALUES (10, 'x', 0)",
        "INSERT INTO other.parent VALUES (11, 'new', 0) ON CONFLICT DO NOTHING",
        "INSERT INTO other.parent SELECT i, 'x' || i, 0 FROM generate_series(10, 99) AS i",
        "DELETE FROM other.parent WHERE id = 3",
        "INSERT INTO child VALUES (2, 4)",
        "UPDATE other.parent SET n = 2 WHERE id = 5",
        "UPDATE other.parent SET id = 60 WHERE id = 6",
        "SELECT pg_advisory_lock(7)",
        "TRUNCATE child",
        "DROP TABLE child",
        "DROP SCHEMA other CASCADE",
        "ALTER TABLE child ADD CHECK (id > 5)",
        "CREATE UNIQUE INDEX ON child (parent)",
        "ALTER TABLE other.parent DROP COLUMN n");
    assertOutcomes(
        OK,
        "UPDATE other.parent SET n = 2 WHERE id IN (3, 6)",
        "SELECT n FROM other.parent WHERE id = 5 FOR SHARE",
        "INSERT INTO child VALUES (2, 1)",
        "DELETE FROM other.parent WHERE id = 7",
        "INSERT INTO other.parent SELECT i, 'x' || i, 0 FROM generate_series(11, 99) AS i");
    run(second, "CREATE INDEX ON other.parent (n); COMMENT ON TABLE child IS 'c'");
    assertEquals(List.of("9|0"), rows(second, "SELECT count(*), sum(n) FROM other.parent"));
    commit();
    assertEquals(List.of("1"), rows(second, "SELECT id FROM other.parent WHERE n = 1"));
    assertOutcomes("23505", "INSERT INTO other.parent VALUES (11, 'new', 0)");
    assertOutcomes(
        "23503", "DELETE FROM other.parent WHERE id = 3", "INSERT INTO child VALUES (2, 2)");
    assertOutcomes(OK, "SELECT pg_advisory_xact_lock(7)", "DROP SCHEMA other CASCADE");
  }

  @Test
  void theLocksOfBulkStatementsStay() throws Exception {
    run(
        first,
        "INSERT INTO other.parent SELECT i, 'c' || i, 0 FROM generate_series(10, 20000) AS i");
    prepare(
        """
        BEGIN; INSERT INTO child SELECT i, i FROM generate_series(1, 9000) AS i; \
        DELETE FROM other.parent WHERE id BETWEEN 10001 AND 15000; \
        UPDATE other.parent SET n = 1 WHERE id > 15000\
        """);
    assertOutcomes(
        WAITS,
        "INSERT INTO child VALUES (8999, 1)",
        "DELETE FROM other.parent WHERE id = 5",
        "DELETE FROM other.parent WHERE id = 8999",
        "INSERT INTO child VALUES (9001, 14999)",
        "UPDATE other.parent SET n = 2 WHERE id = 19999");
    assertOutcomes(
        OK,
        "INSERT INTO child SELECT i, 19999 FROM generate_series(9001, 9100) AS i",
        "DELETE FROM other.parent WHERE id = 9001");
    commit();
    assertEquals(List.of("15000|5000"), rows(second, "SELECT count(*), sum(n) FROM other.parent"));
    assertEquals(List.of("9000"), rows(second, "SELECT count(*) FROM child"));
  }

  @Test
  void exclusionConstraintsAndPeriodKeysStayLockedBeyondTheRowsThatAWriterShows() throws Exception {
    run(
        first,
        """
        CREATE TABLE slot (room INT, span INT4RANGE, EXCLUDE USING gist (room WITH =, span WITH &&)); \
        CREATE TABLE late (id INT UNIQUE DEFERRABLE INITIALLY DEFERRED); \
        CREATE TABLE price (id INT, a DATE, b DATE, PERIOD FOR p (a, b), PRIMARY KEY (id, p WITHOUT OVERLAPS))\
        """);
    prepare(
        """
        BEGIN; INSERT INTO slot SELECT i, '[1,5)' FROM generate_series(1, 5000) AS i; \
        INSERT INTO late VALUES (1); INSERT INTO price VALUES (1, '2026-01-01', '2026-02-01')\
        """);
    assertOutcomes(
        WAITS,
        "INSERT INTO slot VALUES (1, '[4,6)')",
        "INSERT INTO slot VALUES (5000, '[4,6)')",
        "INSERT INTO late VALUES (1); SET CONSTRAINTS ALL IMMEDIATE",
        "INSERT INTO price VALUES (1, '2026-01-15', '2026-03-01')");
    assertOutcomes(
        OK,
        "INSERT INTO slot VALUES (5000, '[5,6)')",
        "INSERT INTO price VALUES (1, '2026-02-01', '2026-03-01')");
    commit();
    assertOutcomes("23P01", "INSERT INTO slot VALUES (5000, '[4,6)')");
  }

  @Test
  void aTableThatWasEmptiedUnderItsLockGetsNoChildren() throws Exception {
    run(
        first,
        "CREATE TABLE big (id INT PRIMARY KEY); INSERT INTO big SELECT generate_series(1, 999)");
    prepare("BEGIN; TRUNCATE big");
    assertEquals(
        CONFLICT,
        outcome(
            second,
            "BEGIN; CREATE TABLE pin (id INT REFERENCES big); INSERT INTO pin VALUES (1); COMMIT"));
    commit();
    assertEquals(List.of("0"), rows(second, "SELECT count(*) FROM big"));
  }

  @Test
  void aSerializableWriterCannotChangeWhatItHasRead() throws Exception {
    String sum = "SELECT sum(n) FROM other.parent; ";
    prepare(SERIALIZABLE + sum + "UPDATE other.parent SET n = 1 WHERE id = 1");
    String skew = SERIALIZABLE + sum + "UPDATE other.parent SET n = 1 WHERE id = 2; ";
    assertEquals(CONFLICT, outcome(second, skew + "COMMIT"));
    assertEquals(CONFLICT, outcome(second, skew + "PREPARE TRANSACTION 'q'"));
    // It would have to come before the prepared one, which may commit first.
    assertEquals(
        CONFLICT,
        outcome(
            second,
            SERIALIZABLE + sum + "INSERT INTO child VALUES (1, NULL); PREPARE TRANSACTION 'q'"));
    assertEquals(
        OK, outcome(second, SERIALIZABLE + sum + "INSERT INTO child VALUES (1, NULL); COMMIT"));
    assertEquals(OK, outcome(second, "UPDATE other.parent SET n = 5 WHERE id = 3"));
    commit();
    assertEquals(List.of("6"), rows(second, "SELECT sum(n) FROM other.parent"));
  }

  @Test
  void historyAggregatesAndIndexesFollowAtTheCommit() throws Exception {
    run(
        first,
        """
        CREATE TABLE note (id INT PRIMARY KEY, body TEXT, v VECTOR(2)) WITH SYSTEM VERSIONING; \
        CREATE FULLTEXT INDEX ON note (body); CREATE VECTOR INDEX ON note (v); \
        INSERT INTO note VALUES (1, 'tea', '[1,0]'); \
        CREATE TABLE tick (at TIMESTAMP NOT NULL, n INT); \
        CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS \
        SELECT time_bucket(INTERVAL '1' DAY, at) AS day, sum(n) AS total FROM tick GROUP BY 1\
        """);
    prepare(
        "BEGIN; UPDATE note SET body = 'chess', v = '[0,1]'; INSERT INTO tick VALUES ('2026-01-01', 5)");
    run(second, "REFRESH MATERIALIZED VIEW daily");
    String before = rows(second, "SELECT now()").getFirst();
    commit();
    assertEquals(List.of("5"), rows(second, "SELECT total FROM daily"));
    assertEquals(
        List.of("1"), rows(second, "SELECT id FROM note WHERE MATCH (body) AGAINST ('chess')"));
    assertEquals(
        List.of("tea"),
        rows(second, "SELECT body FROM note FOR SYSTEM_TIME AS OF TIMESTAMPTZ '" + before + "'"));
    assertEquals(List.of("2"), rows(second, "SELECT count(*) FROM note FOR SYSTEM_TIME ALL"));
  }

  @Test
  void aRollbackLeavesNothing() throws Exception {
    prepare("BEGIN; DELETE FROM other.parent WHERE id = 1; INSERT INTO child VALUES (1, 2)");
    run(second, "ROLLBACK PREPARED 'p'");
    assertOutcomes(OK, "DELETE FROM other.parent", "INSERT INTO child VALUES (1, 1)");
    close();
    open(directory);
    assertEquals(List.of(), prepared(first));
    assertEquals(List.of("9"), rows(first, "SELECT count(*) FROM other.parent"));
    assertEquals(List.of(), rows(first, "SELECT id FROM child"));
  }
}
