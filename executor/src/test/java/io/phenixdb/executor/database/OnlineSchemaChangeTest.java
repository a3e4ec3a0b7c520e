package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writers commit while a schema change is held in its work on rows. */
@Tag("long")
@Timeout(120)
class OnlineSchemaChangeTest {
  private static final String WRITES =
      "INSERT INTO t (id, n, s, p, v) VALUES (9001, 9001, 'Late', 1, '[-5,-5]'); UPDATE t SET n = 9002, s = 'Changed' WHERE id = 1; DELETE FROM t WHERE id = 2";
  private static final String CONVERSION = "ALTER TABLE t ALTER n TYPE text USING 'n' || n";
  private static final String CONVERTED =
      "SELECT count(*) FROM t WHERE n = 'n' || CASE id WHEN 1 THEN 9002 ELSE id END";

  @TempDir private Path folder;
  HeldChanges held;
  Session session;

  /** Sets up the database before it has tables. */
  void prepare() {}

  /** The table has rows in a segment and in the delta store. */
  @BeforeEach
  void open() {
    held = new HeldChanges(DatabaseOptions.at(folder.resolve("live")));
    session = held.database().connect("me");
    prepare();
    String insert =
        "INSERT INTO t SELECT i, i, 'Row' || i, 1 + i %% 3, CAST('[' || i || ',1]' AS vector(2)) FROM generate_series(%d, %d) g(i)";
    run(
        "CREATE DOMAIN part AS int; CREATE TABLE parent (id int PRIMARY KEY); INSERT INTO parent VALUES (1), (2), (3), (4)");
    run("CREATE TABLE t (id int PRIMARY KEY, n int, s varchar(20), p part, v vector(2))");
    run(insert.formatted(1, 5000) + "; CHECKPOINT; " + insert.formatted(5001, 6000));
  }

  @AfterEach
  void close() {
    held.close();
  }

  void run(String statements) {
    for (String sql : statements.split("; ", -1)) {
      Sessions.run(session, sql);
    }
  }

  /** Opens what a crash would leave now. The files may not be in the middle of a checkpoint. */
  private Database crashed() throws IOException {
    Path live = folder.resolve("live");
    Path copy = Files.createTempDirectory(folder, "crashed");
    try (Stream<Path> files = Files.walk(live)) {
      for (Path file : files.toList()) {
        Path to = copy.resolve(live.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(to);
        } else if (!file.endsWith("LOCK")) {
          Files.copy(file, to);
        }
      }
    } catch (NoSuchFileException | UncheckedIOException e) {
      return crashed(); // A replaced file was deleted in the background.
    }
    return EmbeddedDatabase.open(DatabaseOptions.at(copy));
  }

  static void assertAnswer(Session reader, String query, long expected) {
    assertEquals(expected, ((Number) value(reader, query)).longValue(), query);
    assertEquals(List.of(), rows(reader, "CHECK DATABASE"));
  }

  static Stream<Arguments> changes() {
    String changed = "SELECT sum(id) FROM t WHERE n IN (1, 2, 9001, 9002)";
    return Stream.of(
        Arguments.of("CREATE INDEX ON t (n)", changed, 9002),
        Arguments.of("CREATE UNIQUE INDEX ON t (n)", changed, 9002),
        Arguments.of("ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (n)", changed, 9002),
        Arguments.of("ALTER TABLE t ADD UNIQUE (n) DEFERRABLE", changed, 9002),
        Arguments.of(
            "CREATE INDEX ON t (s) WHERE n > 9000",
            "SELECT id FROM t WHERE s = 'Late' AND n > 9000",
            9001),
        Arguments.of(
            "CREATE UNIQUE INDEX ON t (lower(s))",
            "SELECT sum(id) FROM t WHERE lower(s) IN ('late', 'changed', 'row1', 'row2', 'row7')",
            9009),
        Arguments.of(
            "CREATE FULLTEXT INDEX words ON t (s)",
            "SELECT id FROM t WHERE MATCH (s) AGAINST ('late')",
            9001),
        Arguments.of(
            "CREATE INDEX ON t USING hnsw (v vector_l2_ops)",
            "SELECT id FROM t ORDER BY v <-> '[-5,-5]' LIMIT 1",
            9001),
        Arguments.of(
            "CREATE PROPERTY GRAPH g VERTEX TABLES (parent) EDGE TABLES (t SOURCE KEY (p) REFERENCES parent (id) DESTINATION KEY (p) REFERENCES parent (id))",
            "SELECT sum(n) FROM GRAPH_TABLE (g MATCH (a)-[e]->(b) COLUMNS (e.n AS n)) WHERE n NOT BETWEEN 3 AND 6000",
            18003),
        Arguments.of("ALTER TABLE t ALTER n SET NOT NULL", changed, 9002),
        Arguments.of("ALTER TABLE t ADD CHECK (n > 0)", changed, 9002),
        Arguments.of("ALTER DOMAIN part ADD CHECK (VALUE > 0)", changed, 9002),
        Arguments.of("ALTER TABLE t ADD FOREIGN KEY (p) REFERENCES parent", changed, 9002),
        Arguments.of(
            "ALTER TABLE t ADD g int GENERATED ALWAYS AS (n * 2) STORED",
            "SELECT count(*) FROM t WHERE g = n * 2",
            6000),
        Arguments.of(
            "ALTER TABLE t ADD u uuid NOT NULL UNIQUE DEFAULT gen_random_uuid()",
            "SELECT count(DISTINCT u) FROM t",
            6000),
        Arguments.of("ALTER TABLE t ADD k serial", "SELECT count(DISTINCT k) FROM t", 6000),
        Arguments.of("ALTER TABLE t ALTER id TYPE text", "SELECT n FROM t WHERE id = '1'", 9002),
        Arguments.of(
            "ALTER TABLE t ADD c int DEFAULT 1, ALTER n TYPE text USING 'n' || n * c, ADD UNIQUE (n)",
            CONVERTED,
            6000),
        Arguments.of(CONVERSION, CONVERTED, 6000));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aChangeIncludesWhatIsCommittedMeanwhile(String change, String query, long expected) {
    CompletableFuture<Void> wrote = held.at(0, () -> held.write(WRITES));
    run(change);
    assertTrue(wrote.isDone());
    assertAnswer(session, query, expected);
    run("CHECKPOINT");
    assertAnswer(session, query, expected);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aChangeSucceedsAtAnOldSnapshotBesideACheckpoint(String change, String query, long expected) {
    run(
        "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t; UPDATE t SET n = n WHERE id = 7");
    held.write("UPDATE t SET n = n WHERE id BETWEEN 100 AND 400");
    CompletableFuture<Void> wrote = held.at(1, () -> held.write(WRITES + "; CHECKPOINT"));
    run(change + "; COMMIT");
    assertTrue(wrote.isDone());
    assertAnswer(session, query, expected);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aCancelledChangeLeavesNothing(String change, String query, long expected) {
    List<List<Object>> before = rows(session, "SHOW CREATE TABLE t");
    var _ = held.at(0.5, () -> held.database().cancel(session.id()));
    assertState(SqlState.QUERY_CANCELED, () -> run(change));
    assertEquals(before, rows(session, "SHOW CREATE TABLE t"));
    held.write(WRITES);
    run(change);
    assertAnswer(session, query, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ALTER TABLE t ALTER n SET NOT NULL | UPDATE t SET n = NULL WHERE id = 1 | 23502
          ALTER TABLE t ADD CHECK (n > 0) | UPDATE t SET n = 0 WHERE id = 1 | 23514
          ALTER DOMAIN part ADD CHECK (VALUE > 0) | UPDATE t SET p = 0 WHERE id = 1 | 23514
          ALTER TABLE t ADD UNIQUE (n) | UPDATE t SET n = 2 WHERE id = 1 | 23505
          ALTER TABLE t ADD EXCLUDE (n WITH =) | UPDATE t SET n = 2 WHERE id = 1 | 23P01
          CREATE UNIQUE INDEX ON t (lower(s)) | UPDATE t SET s = 'ROW2' WHERE id = 1 | 23505
          ALTER TABLE t ADD FOREIGN KEY (p) REFERENCES parent | UPDATE t SET p = 9 WHERE id = 1 | 23503
          ALTER TABLE t ADD FOREIGN KEY (p) REFERENCES parent | DELETE FROM parent WHERE id = 1 | 23503
          ALTER TABLE t ADD FOREIGN KEY (p) REFERENCES parent | UPDATE parent SET id = 9 WHERE id = 1 | 23503
          ALTER TABLE t ALTER n TYPE smallint | UPDATE t SET n = 99999 WHERE id = 1 | 22003
          """)
  void aViolationThatIsCommittedMeanwhileFailsTheChange(String change, String write, String state) {
    var _ = held.at(1, () -> held.write(write));
    assertEquals(state, assertThrows(DatabaseException.class, () -> run(change)).state().code());
    assertAnswer(session, "SELECT count(*) FROM t", 6000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          CREATE UNIQUE INDEX ON t (s) | SELECT id FROM t WHERE s = 'LATE'
          CREATE INDEX ON t (n) WHERE s < 'm' | SELECT id FROM t WHERE n IN (7, 9001) AND s < 'm'
          CREATE UNIQUE INDEX ON t ((s = 'LATE'), n) | SELECT id FROM t WHERE (s = 'LATE') = true
          ALTER TABLE t ADD CHECK (s <> 'x') | SELECT id FROM t WHERE s = 'LATE'
          ALTER TABLE t ADD UNIQUE (s); CREATE TABLE c (s text REFERENCES t (s)); INSERT INTO c SELECT s FROM t WHERE id > 9 | SELECT id FROM t WHERE s = 'LATE'
          """)
  void aCollationChangesBesideWriters(String setup, String query) {
    run(
        "CREATE COLLATION anycase (provider = icu, locale = 'und-u-ks-level2', deterministic = false); "
            + setup);
    CompletableFuture<Void> wrote = held.at(0, () -> held.write(WRITES));
    run("ALTER TABLE t ALTER s TYPE varchar(20) COLLATE anycase");
    assertTrue(wrote.isDone());
    assertEquals(1, rows(session, query).size());
    assertAnswer(session, query, 9001);
  }

  @Test
  void periodsAndTheirKeysAreAddedBesideWriters() {
    run("ALTER TABLE t ADD a date DEFAULT DATE '2020-01-01', ADD b date DEFAULT DATE '2021-01-01'");
    String period = "ALTER TABLE t ADD PERIOD FOR valid (a, b)";
    var _ = held.at(0, () -> held.write("UPDATE t SET a = b WHERE id = 2"));
    assertState(SqlState.CHECK_VIOLATION, () -> run(period));
    run("UPDATE t SET a = DATE '2020-06-01' WHERE id = 2; " + period);
    String key = "ALTER TABLE t ADD UNIQUE (n, valid WITHOUT OVERLAPS)";
    var _ = held.at(1, () -> held.write("UPDATE t SET n = 5 WHERE id = 2"));
    assertState(SqlState.EXCLUSION_VIOLATION, () -> run(key));
    run("UPDATE t SET a = b, b = DATE '2022-01-01' WHERE id = 2; " + key);
    assertAnswer(session, "SELECT count(*) FROM t WHERE n = 5", 2);
  }

  @Test
  void aTableWithHistoryGainsAColumnWithoutNewVersions() {
    run("ALTER TABLE t ADD SYSTEM VERSIONING");
    var _ = held.at(0, () -> held.write(WRITES));
    run("ALTER TABLE t ADD g int GENERATED ALWAYS AS (n * 2) STORED");
    assertAnswer(session, "SELECT count(*) FROM t WHERE g = n * 2", 6000);
    assertAnswer(session, "SELECT sum(id) FROM t FOR SYSTEM_TIME ALL WHERE g IS NULL", 3);
  }

  @Test
  void historyIsAddedWithoutWritingARow() {
    String versions = "SELECT sum(\"$row_id\") FROM t";
    Object before = value(session, versions);
    run("ALTER TABLE t ADD SYSTEM VERSIONING");
    assertEquals(before, value(session, versions));
  }

  @Test
  void aVolatileDefaultIsEvaluatedOnceForEachRowVersion() {
    var _ = held.at(0, () -> held.write(WRITES));
    run("ALTER TABLE t ADD k serial");
    assertAnswer(session, "SELECT max(k) FROM t", 6002);
  }

  @Test
  void changesOfTheDefinitionAloneReadNoRow() {
    run(
        "CREATE UNIQUE INDEX by_s ON t (s); ALTER TABLE t ADD CONSTRAINT up FOREIGN KEY (p) REFERENCES parent, ALTER p SET NOT NULL");
    CompletableFuture<Void> read = held.at(0, () -> {});
    for (String action :
        List.of(
            "ADD a int NOT NULL DEFAULT 7",
            "ADD b int DEFAULT NULL",
            "DROP n",
            "RENAME s TO name",
            "ALTER name TYPE varchar(99)",
            "ALTER id TYPE bigint",
            "ADD CHECK (a > 0) NOT VALID",
            "ADD FOREIGN KEY (b) REFERENCES parent NOT VALID",
            "ALTER a SET DEFAULT 8",
            "ALTER p DROP NOT NULL",
            "RENAME CONSTRAINT up TO above",
            "DROP CONSTRAINT above")) {
      run("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t");
      held.write("UPDATE t SET p = 1 WHERE id = 1");
      run("ALTER TABLE t " + action + "; COMMIT");
      assertFalse(read.isDone(), action);
    }
    run("UPDATE t SET b = 4 WHERE id = 9");
    assertState(SqlState.FOREIGN_KEY_VIOLATION, () -> run("DELETE FROM parent WHERE id = 4"));
    assertAnswer(session, "SELECT sum(a) FROM t", 42000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 1", "CHECKPOINT", "ALTER TABLE t SET TIER COLD WHERE id % 2 = 0"})
  void convertedValuesSurviveACrash(String meanwhile) throws IOException {
    CompletableFuture<Void> wrote = held.at(1, () -> held.write(WRITES));
    run("BEGIN; " + CONVERSION);
    held.write(meanwhile);
    run("COMMIT");
    assertTrue(wrote.isDone());
    try (Database again = crashed()) {
      Session reader = again.connect("me");
      assertAnswer(reader, CONVERTED, 6000);
      Sessions.run(reader, "CHECKPOINT");
      assertAnswer(reader, CONVERTED, 6000);
    }
  }

  @Test
  void noLaterColumnFindsTheValuesOfOneThatWasNeverCommitted() throws IOException {
    run("BEGIN; ALTER TABLE t ADD lost double precision DEFAULT random()");
    try (Database again = crashed()) {
      Session other = again.connect("me");
      for (int i = 0; i < 5; i++) {
        Sessions.run(other, "ALTER TABLE t ADD c" + i + " double precision");
        assertAnswer(other, "SELECT count(c" + i + ") FROM t", 0);
      }
    }
  }

  @Test
  void anOlderSnapshotKeepsReadingConvertedAndDroppedColumns() {
    run("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t");
    held.write(CONVERSION + "; ALTER TABLE t DROP s; CHECKPOINT");
    assertEquals(6000L, value(session, "SELECT count(s) FROM t WHERE n = id"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"REPEATABLE READ", "SERIALIZABLE"})
  void aTransactionKeepsItsSnapshotButValidatesTheNewestRows(String level) {
    run(
        "UPDATE t SET p = NULL WHERE id = 3; BEGIN ISOLATION LEVEL "
            + level
            + "; SELECT count(*) FROM parent");
    held.write("UPDATE t SET p = 1 WHERE id = 3; " + WRITES);
    run("ALTER TABLE t ALTER p SET NOT NULL; " + CONVERSION);
    assertEquals("n9", value(session, "SELECT n FROM t WHERE id = 9"));
    if (!level.equals("SERIALIZABLE")) {
      assertEquals("n2", value(session, "SELECT n FROM t WHERE id = 2"));
    }
    run("COMMIT");
    assertAnswer(session, CONVERTED, 6000);
  }

  @Test
  void newConstraintsProtectRowsThatTheSnapshotDoesNotSee() {
    run("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t");
    held.write("INSERT INTO t (id, n, p) VALUES (9001, 9001, 4)");
    run("ALTER TABLE t ADD UNIQUE (n), ADD FOREIGN KEY (p) REFERENCES parent");
    assertState(SqlState.UNIQUE_VIOLATION, () -> run("INSERT INTO t (id, n) VALUES (9002, 9001)"));
    assertState(
        SqlState.FOREIGN_KEY_VIOLATION, () -> run("DELETE FROM parent WHERE id = 4; COMMIT"));
  }

  @Test
  void aWriterOfTheSameThreadCannotSlipPastAValidation() {
    Session other = held.database().connect("me");
    Sessions.run(other, "BEGIN");
    Sessions.run(other, "UPDATE t SET n = NULL WHERE id = 1");
    run("BEGIN; ALTER TABLE t ALTER n SET NOT NULL");
    Sessions.run(other, "COMMIT");
    assertState(SqlState.SERIALIZATION_FAILURE, () -> run("COMMIT"));
  }

  @Test
  void aSavepointUndoesFilledColumnsAndTheirIndexes() {
    run(
        "BEGIN; CREATE UNIQUE INDEX ON t (n); SAVEPOINT s; "
            + CONVERSION
            + "; ROLLBACK TO s; COMMIT");
    assertAnswer(session, "SELECT id FROM t WHERE n = 77", 77);
  }

  @Test
  void rowsThatViolateANotValidCheckDoNotStopOtherChanges() {
    run(
        "ALTER TABLE t ADD CHECK (n > 10) NOT VALID; ALTER TABLE t ALTER s SET NOT NULL; CREATE INDEX ON t (lower(s))");
    assertAnswer(session, "SELECT id FROM t WHERE lower(s) = 'row1'", 1);
  }
}
