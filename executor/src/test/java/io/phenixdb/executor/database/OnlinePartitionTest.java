package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.OnlineSchemaChangeTest.assertAnswer;
import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.statement.ddl.table.PartitionViews;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writers commit while ATTACH or DETACH PARTITION is held in its copy of the rows. */
@Tag("long")
@Timeout(120)
class OnlinePartitionTest {
  private static final String ATTACH =
      "ALTER TABLE event ATTACH PARTITION past FOR VALUES FROM (0) TO (10000)";
  private static final String DETACH = "ALTER TABLE event DETACH PARTITION past";
  private static final String SHARDS =
      "ALTER DATABASE ADD SHARDS 2; ALTER SYSTEM SET distribute_new_tables = on; SET default_transaction_isolation = 'read committed'";
  private static final String DEFAULT = "CREATE TABLE rest PARTITION OF event DEFAULT";

  @TempDir private Path folder;
  private HeldChanges held;
  private Session session;

  @BeforeEach
  void open() {
    held = new HeldChanges(DatabaseOptions.at(folder));
    session = held.database().connect("me");
  }

  @AfterEach
  void close() {
    held.close();
  }

  private void run(String statements) {
    for (String sql : statements.split("; ", -1)) {
      Sessions.run(session, sql);
    }
  }

  /** The table {@code model} gets the same writes as {@code past}. */
  private void createTables() {
    run("CREATE TABLE kind (id int PRIMARY KEY); INSERT INTO kind VALUES (1), (2)");
    run(
        "CREATE TABLE event (id int PRIMARY KEY, kind int REFERENCES kind, s text CHECK (s <> ''), size int GENERATED ALWAYS AS (length(s)) STORED) PARTITION BY RANGE (id)");
    run("CREATE TABLE recent PARTITION OF event FOR VALUES FROM (10000) TO (20000)");
    for (String table : List.of("past", "model")) {
      run(
          "CREATE TABLE # (s text CONSTRAINT event_s_check CHECK (s <> ''), size int GENERATED ALWAYS AS (length(s)) STORED, kind int, id int); INSERT INTO # (id, kind, s) SELECT i, 1, 'Row' || i FROM generate_series(1, 6000) g(i)"
              .replace("#", table));
    }
    held.write("CHECKPOINT");
  }

  private void changeBesideWrites(String change, int round) {
    String writes =
        "UPDATE # SET s = s || '!' WHERE id % 20 = @; DELETE FROM # WHERE id % 700 = @; INSERT INTO # (id, kind, s) VALUES (900@, 2, 'Late@'); ";
    String both = (writes.replace("#", "past") + writes.replace("#", "model"));
    List<CompletableFuture<Void>> second = new ArrayList<>();
    var _ =
        held.at(
            0,
            () -> {
              held.write((both + "CHECKPOINT").replace("@", "" + round));
              second.add(
                  held.at(
                      1,
                      () ->
                          held.write(
                              (both + "INSERT INTO event (id) VALUES (1000@)")
                                  .replace("@", "" + (round + 1)))));
            });
    run(change);
    assertTrue(second.getFirst().isDone());
    String query = "SELECT id, kind, s, size FROM %s ORDER BY id";
    assertEquals(rows(session, query.formatted("model")), rows(session, query.formatted("past")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DEFAULT,
        "CREATE UNIQUE INDEX ON event (lower(s)); CREATE FULLTEXT INDEX words ON event (s)",
        "ALTER TABLE event ADD SYSTEM VERSIONING",
        "ALTER TABLE event ADD EXCLUDE (s WITH =)"
      })
  void rowsMoveWithWhatIsCommittedMeanwhile(String setup) {
    createTables();
    run(setup);
    attachAndDetach();
  }

  @Test
  void rowsMoveOnAllShards() {
    run(SHARDS);
    createTables();
    run(DEFAULT);
    attachAndDetach();
  }

  private void attachAndDetach() {
    changeBesideWrites(ATTACH, 1);
    assertAnswer(session, "SELECT id FROM event WHERE lower(s) = 'late2'", 9002);
    changeBesideWrites("BEGIN ISOLATION LEVEL READ COMMITTED; " + DETACH + "; COMMIT", 3);
    assertAnswer(session, "SELECT sum(id) FROM event", 10002 + 10004);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE past SET id = 10000 WHERE id = 1 | 23514
          INSERT INTO event (id) VALUES (9000) | 23514
          UPDATE past SET id = 2 WHERE id = 1 | 23505
          DELETE FROM kind WHERE id = 1 | 23503
          """)
  void aViolationThatIsCommittedMeanwhileFailsTheAttachment(String write, String state) {
    createTables();
    run(DEFAULT);
    var _ = held.at(1, () -> held.write(write));
    assertEquals(state, assertThrows(DatabaseException.class, () -> run(ATTACH)).state().code());
    assertAnswer(session, "SELECT count(*) FROM past", 6000);
    assertAnswer(session, "SELECT count(*) FROM event WHERE id <> 9000", 0);
  }

  @Test
  void aCancelledCopyLeavesThePartition() {
    createTables();
    run(ATTACH);
    var _ = held.at(0, () -> held.database().cancel(session.id()));
    assertState(SqlState.QUERY_CANCELED, () -> run(DETACH));
    assertAnswer(session, "SELECT count(*) FROM event", 6000);
  }

  @Test
  void anOwnerMovesTheRowsThatItsPoliciesHide() {
    run(
        "CREATE ROLE me SUPERUSER; CREATE ROLE app; CREATE SCHEMA s; ALTER SCHEMA s OWNER TO app; SET ROLE app; SET search_path = s");
    createTables();
    run("ALTER TABLE event ENABLE ROW LEVEL SECURITY; ALTER TABLE event FORCE ROW LEVEL SECURITY");
    run(ATTACH + "; " + DETACH + "; RESET ROLE");
    assertAnswer(
        session,
        "SELECT count(*) FROM past, pg_tables WHERE tablename = 'past' AND tableowner = 'app'",
        6000);
  }

  @Test
  void theViewOfAPartitionFollowsItsTable() throws IOException {
    createTables();
    run(
        DEFAULT
            + "; "
            + ATTACH
            + "; ALTER TABLE event RENAME id TO k; ALTER TABLE event RENAME TO log");
    run(
        "INSERT INTO rest (k) VALUES (-1), (-2); UPDATE rest SET s = 'x'; DELETE FROM rest WHERE k > -2");
    assertAnswer(session, "SELECT count(*) FROM log WHERE s <> 'x' OR k = -2", 6001);
    assertState(SqlState.CHECK_VIOLATION, () -> run("INSERT INTO rest (k) VALUES (9000)"));
    Catalog catalog = held.database().engine().catalog();
    ViewDefinition stored = catalog.view(new QualifiedName("main", "rest"));
    String shown = PartitionViews.current(stored, catalog).sql();
    assertEquals(rows(session, "SELECT * FROM rest"), rows(session, shown));
    run("DROP TABLE recent; CHECKPOINT");
  }

  /** Sessions of one thread pass each other's locks, so only the commit can find the duplicate. */
  @ParameterizedTest
  @CsvSource({"7, 1", "-7, 20001"})
  void aLargeCommitIsValidatedAgainstLaterRows(int key, int expected) {
    run(
        "CREATE TABLE t (id int PRIMARY KEY); BEGIN; INSERT INTO t SELECT * FROM generate_series(1, 20000)");
    held.write("INSERT INTO t VALUES (" + key + ")");
    if (key > 0) {
      assertState(SqlState.UNIQUE_VIOLATION, () -> run("COMMIT"));
    } else {
      run("COMMIT");
    }
    assertAnswer(session, "SELECT count(*) FROM t", expected);
  }
}
