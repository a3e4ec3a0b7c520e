package io.phenixdb.executor.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that keeps its snapshot writes a table that was altered after it. */
class SnapshotAcrossSchemaChangeTest {
  private static final String WRITE = "UPDATE t SET n = n + 1 WHERE id = 1";

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session writer = database.connect("me");
  private final Session other = database.connect("me");

  @BeforeEach
  void takeSnapshot() {
    run(
        other,
        "CREATE TABLE t (id INT PRIMARY KEY, spare INT, n INT, s VARCHAR(5)); CREATE TABLE log (n INT)");
    run(other, "INSERT INTO t VALUES (1, 0, 10, 'a'), (2, 0, 20, 'b'), (3, NULL, 30, 'c')");
    run(writer, "BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO log SELECT sum(n) FROM t");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static void run(Session session, String statements) {
    for (String sql : statements.split("; ", -1)) {
      Sessions.run(session, sql);
    }
  }

  private static long number(Session session, String sql) {
    return ((Number) Sessions.value(session, sql)).longValue();
  }

  private void assertFails(String state, String sql) {
    assertEquals(
        state, assertThrows(DatabaseException.class, () -> run(writer, sql)).state().code());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE t ADD COLUMN added TEXT",
        "ALTER TABLE t ADD COLUMN added INT NOT NULL DEFAULT 7",
        "ALTER TABLE t ADD COLUMN added INT GENERATED ALWAYS AS (n * 2) STORED",
        "ALTER TABLE t DROP COLUMN spare",
        "ALTER TABLE t RENAME COLUMN spare TO renamed",
        "ALTER TABLE t ALTER COLUMN s TYPE VARCHAR(9)",
        "ALTER TABLE t ALTER COLUMN n TYPE NUMERIC(20, 2)",
        "ALTER TABLE t ALTER COLUMN n SET NOT NULL",
        "ALTER TABLE t ADD CHECK (n > 0)",
        "ALTER TABLE t ADD FOREIGN KEY (spare) REFERENCES t NOT VALID",
        "CREATE UNIQUE INDEX ON t (n)",
        "CREATE INDEX ON t (upper(s))"
      })
  void itKeepsItsRowsAndCommits(String change) {
    run(
        other,
        "INSERT INTO t VALUES (4, 0, 40, 'd'); "
            + change
            + "; UPDATE t SET n = 200 WHERE id = 2; CHECKPOINT");
    run(writer, WRITE + "; INSERT INTO t (id, n) VALUES (5, 50)");
    assertEquals(111, number(writer, "SELECT sum(n) FROM t"));
    assertEquals(20, number(writer, "SELECT n FROM t WHERE upper(s) = 'B'"));
    writer.commit();
    assertEquals(331, number(other, "SELECT sum(n) FROM t"));
    assertEquals(60, number(other, "SELECT n FROM log"));
  }

  @Test
  void theNewRulesHoldForIt() {
    run(
        other,
        "UPDATE t SET n = 21 WHERE id = 2; ALTER TABLE t ADD CHECK (n > 0), ADD UNIQUE (n), ADD COLUMN added INT DEFAULT 7");
    assertFails("23514", "INSERT INTO t (id, n) VALUES (5, 0)");
    assertFails("23505", "INSERT INTO t (id, n) VALUES (5, 21)");
    assertEquals(21, number(writer, "SELECT sum(added) FROM t"));
    assertFails("40001", "UPDATE t SET n = n + 5 WHERE id = 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE t ALTER COLUMN spare SET NOT NULL",
        "CREATE UNIQUE INDEX ON t (spare)",
        "ALTER TABLE t ALTER COLUMN n TYPE NUMERIC(20, 2)",
        "CREATE INDEX ON t (upper(s))",
        "CREATE TABLE copy AS SELECT * FROM t; ALTER TABLE t RENAME TO gone; ALTER TABLE copy RENAME TO t",
        "CREATE FULLTEXT INDEX words ON t (s); ALTER TABLE t ADD COLUMN added INT"
      })
  void itFailsIfRowsOfItsSnapshotDoNotFitTheNewDefinition(String change) {
    run(other, "DELETE FROM t WHERE id > 1; " + change);
    assertFails("40001", WRITE);
    writer.rollback();
    assertEquals(0, number(other, "SELECT count(*) FROM log"));
  }
}
