package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.MarkerSearch.SECRET;
import static io.phenixdb.executor.database.MarkerSearch.holders;
import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * VACUUM FULL removes the bytes of deleted rows from the files. Each test first finds the marker
 * where it is expected, so that no encoding can hide it from the search.
 */
@Tag("long")
class ErasureTest {
  private static final String ONLY_COPIES = "deleted rows remain in earlier backups and branches";

  @TempDir Path folder;

  private Path directory() {
    return folder.resolve("database");
  }

  private Database open() {
    return EmbeddedDatabase.open(DatabaseOptions.at(directory()));
  }

  private static void runAll(Session session, String script) {
    Stream.of(script.replace("SECRET", SECRET).split(";")).forEach(sql -> run(session, sql));
  }

  private static String vacuum(Session session, String tables) {
    try (PreparedStatement statement = session.prepare("VACUUM FULL " + tables);
        Result result = statement.execute(List.of(), 0, 0)) {
      return String.join("\n", result.warnings());
    }
  }

  private void assertErased(Session session) throws IOException {
    assertEquals(Set.of(), holders(directory()));
    assertEquals(List.of(), rows(session, "CHECK DATABASE"));
    run(session, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    assertEquals(Set.of(), holders(folder.resolve("backup")));
  }

  @Test
  void deletedAndUpdatedRowsAndDroppedColumnsLeaveAllTiersIndexesAndTheLog() throws Exception {
    try (Database database = open();
        Session session = database.connect("me")) {
      runAll(
          session,
          """
          CREATE TABLE note (id INT PRIMARY KEY, body TEXT, tag TEXT, e VECTOR(2));
          INSERT INTO note SELECT n, CASE WHEN n % 5000 = 7 THEN 'Zora takes SECRET' ELSE 'note ' || n END,
            CASE n % 5000 WHEN 8 THEN 'SECRET' END, ARRAY[n, 1]::vector(2) FROM generate_series(1, 20000) AS n;
          CREATE FULLTEXT INDEX ON note (body); CREATE VECTOR INDEX ON note (e);
          COMMENT ON INDEX note_body_idx IS 'words';
          ALTER TABLE note SET TIER COLD WHERE id <= 5000; ALTER TABLE note SET TIER WARM WHERE id BETWEEN 5001 AND 10000;
          CREATE TABLE other (n INT); INSERT INTO other VALUES (1), (2); CHECKPOINT;
          INSERT INTO note (id, body) VALUES (0, 'SECRET');
          DELETE FROM note WHERE id IN (0, 7, 5007, 10007); UPDATE note SET body = 'redacted' WHERE id = 15007;
          ALTER TABLE note DROP COLUMN tag; CHECKPOINT\
          """);
      assertEquals(Set.of("cold", "indexes", "tables", "wal"), holders(directory()));
      Set<Path> others = filesOf("other");
      assertEquals(ONLY_COPIES, vacuum(session, "note"));
      assertErased(session);
      assertEquals(others, filesOf("other"));
    }
    assertEquals(Set.of(), holders(directory()));
    try (Database database = open();
        Session session = database.connect("me")) {
      assertEquals(19_997L, value(session, "SELECT count(*) FROM note"));
      assertEquals(4_999L, value(session, "SELECT count(*) FROM note FOR TIER (COLD)"));
      assertEquals(
          15_007, value(session, "SELECT id FROM note WHERE MATCH (body) AGAINST ('redacted')"));
      assertEquals("words", value(session, "SELECT obj_description('note_body_idx'::regclass)"));
    }
  }

  private Set<Path> filesOf(String table) throws IOException {
    try (Stream<Path> paths = Files.walk(directory().resolve("tables"))) {
      return Set.copyOf(paths.filter(path -> path.toString().contains("main." + table)).toList());
    }
  }

  @Test
  void keysLeaveTheFilesOfALargeTable() throws Exception {
    DatabaseOptions usual = DatabaseOptions.at(directory());
    DatabaseOptions small =
        new DatabaseOptions(
            usual.storage().with(new HotMemory(4 << 20, HotMemory.Overflow.FREEZE)),
            usual.memoryBytes());
    try (Database database = EmbeddedDatabase.open(small);
        Session session = database.connect("me")) {
      runAll(
          session,
          "CREATE TABLE person (name TEXT PRIMARY KEY); INSERT INTO person VALUES ('SECRET')");
      for (int part = 0; part < 10; part++) {
        run(
            session,
            "INSERT INTO person SELECT md5(n || '/"
                + part
                + "') FROM generate_series(1, 10000) AS n");
      }
      runAll(session, "CHECKPOINT; DELETE FROM person WHERE name = 'SECRET'");
    }
    assertTrue(holders(directory()).contains("keys"));
    try (Database database = EmbeddedDatabase.open(small);
        Session session = database.connect("me")) {
      assertEquals(ONLY_COPIES, vacuum(session, ""));
      assertErased(session);
      assertState(
          SqlState.UNIQUE_VIOLATION, () -> run(session, "INSERT INTO person VALUES (md5('1/0'))"));
    }
  }

  @Test
  void verticesLeaveTheGraphAndWhatItHasLearned() throws Exception {
    try (Database database = open();
        Session session = database.connect("me")) {
      runAll(
          session,
          """
          CREATE TABLE person (name TEXT PRIMARY KEY);
          CREATE TABLE knows (a TEXT REFERENCES person ON DELETE CASCADE, b TEXT REFERENCES person ON DELETE CASCADE);
          CREATE PROPERTY GRAPH g VERTEX TABLES (person) EDGE TABLES (knows SOURCE KEY (a) REFERENCES person
            DESTINATION KEY (b) REFERENCES person WITH (PROBABILITY LEARNED));
          INSERT INTO person SELECT 'p' || n FROM generate_series(1, 5000) AS n UNION ALL SELECT 'SECRET';
          INSERT INTO knows VALUES ('p1', 'SECRET'), ('p1', 'p2'); CHECKPOINT;
          SELECT * FROM person WHERE name IN ('p1', 'p2', 'SECRET')\
          """);
      assertEquals(2, database.engine().learnFromReads());
      runAll(session, "CHECKPOINT; DELETE FROM person WHERE name = 'SECRET'");
      assertEquals(Set.of("indexes", "tables", "wal"), holders(directory()));
      assertEquals(ONLY_COPIES, vacuum(session, "person, knows"));
      assertErased(session);
      run(session, "INSERT INTO person SELECT 'q' || n FROM generate_series(1, 5000) AS n");
    }
    assertEquals(Set.of(), holders(directory()));
    try (Database database = open();
        Session session = database.connect("me")) {
      assertEquals(
          "p2",
          value(session, "SELECT destination_key FROM sys.learned_edges WHERE times_used > 0"));
    }
  }

  @Test
  void theHistoryOfOneUserLeavesAllShardsBesideAWriter() throws Exception {
    try (Database database = open();
        Session session = database.connect("me");
        Session writer = database.connect("me")) {
      runAll(
          session,
          """
          ALTER DATABASE ADD SHARDS 3;
          CREATE TABLE fact (id INT PRIMARY KEY, owner TEXT, body TEXT, n INT DEFAULT 0) WITH SYSTEM VERSIONING DISTRIBUTED BY (id);
          INSERT INTO fact SELECT n, CASE WHEN n <= 20 THEN 'ann' ELSE 'bob' END, CASE WHEN n <= 20 THEN 'SECRET' END
            FROM generate_series(1, 100) AS n;
          CHECKPOINT; DELETE FROM fact WHERE owner = 'ann'\
          """);
      assertTrue(vacuum(session, "fact").contains("the history of table main.fact"));
      assertEquals(Set.of("shards"), holders(directory()));
      assertEquals(20, run(session, "DELETE HISTORY FROM fact WHERE owner = 'ann'"));
      AtomicBoolean writing = new AtomicBoolean(true);
      CompletableFuture<Long> updates =
          CompletableFuture.supplyAsync(() -> {
            long count = 0;
            do {
              count += run(writer, "UPDATE fact SET n = n + 1 WHERE id = " + (21 + count % 80));
            } while (writing.get());
            return count;
          });
      vacuum(session, "fact");
      writing.set(false);
      assertEquals(updates.join(), value(session, "SELECT sum(n) FROM fact"));
      assertEquals(
          80 + updates.join(), value(session, "SELECT count(*) FROM fact FOR SYSTEM_TIME ALL"));
      assertErased(session);
    }
  }

  @Test
  void anOpenSnapshotKeepsItsRowsAndIsNamed() throws Exception {
    try (Database database = open();
        Session session = database.connect("me");
        Session reader = database.connect("me")) {
      runAll(
          session, "CREATE TABLE note (body TEXT); INSERT INTO note VALUES ('SECRET'); CHECKPOINT");
      runAll(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT * FROM note");
      assertState(SqlState.ACTIVE_TRANSACTION, () -> vacuum(reader, "note"));
      run(session, "DELETE FROM note");
      assertTrue(vacuum(session, "note").contains("the snapshots of open transactions"));
      assertEquals(SECRET, value(reader, "SELECT body FROM note"));
      run(reader, "COMMIT");
      assertEquals(ONLY_COPIES, vacuum(session, "note"));
      assertErased(session);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DISTRIBUTED BY (id)"})
  void theLogArchiveServesRecoveryUntilTheNextBackupErasesIt(String place) throws Exception {
    Path archive = folder.resolve("archive");
    Files.createDirectories(directory());
    Files.writeString(directory().resolve("settings.properties"), "log_archive = " + archive);
    String restore = "RESTORE DATABASE FROM '%s' TO '%s' WITH (log_archive = '%s', log = '%s')";
    Path wal = directory().resolve("wal");
    try (Database database = open();
        Session session = database.connect("me")) {
      if (!place.isEmpty()) {
        run(session, "ALTER DATABASE ADD SHARDS 2");
      }
      runAll(
          session,
          """
          CREATE TABLE note (id INT PRIMARY KEY, body TEXT) %s; BACKUP DATABASE TO '%s';
          INSERT INTO note VALUES (1, 'SECRET'), (2, 'tea'), (3, 'SECRET'); DELETE FROM note WHERE id <> 2\
          """
              .formatted(place, folder.resolve("old")));
      assertTrue(vacuum(session, "note").contains("the log archive, until the next BACKUP"));
      run(session, restore.formatted(folder.resolve("old"), folder.resolve("1"), archive, wal));
      assertState(
          SqlState.INVALID_ARGUMENT,
          () -> run(session, "BACKUP DATABASE TO '" + directory().resolve("inside") + "'"));
      assertFalse(holders(archive).isEmpty());
    }
    try (Database database = open();
        Session session = database.connect("me")) {
      assertErased(session);
      assertEquals(Set.of(), holders(archive));
      runAll(session, "INSERT INTO note VALUES (4, 'chess'); CHECKPOINT");
      run(session, "BACKUP DATABASE TO '" + folder.resolve("other") + "'");
      run(session, restore.formatted(folder.resolve("backup"), folder.resolve("2"), archive, wal));
    }
    for (int rows = 1; rows <= 2; rows++) {
      try (Database database =
              EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("" + rows)));
          Session session = database.connect("me")) {
        assertEquals((long) rows, value(session, "SELECT count(*) FROM note"));
      }
    }
  }

  private Database openWithFeed() throws IOException {
    Files.createDirectories(directory());
    Files.writeString(directory().resolve("settings.properties"), "change_feed = on\n");
    return open();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DISTRIBUTED BY (id)"})
  void theChangeFeedLosesWhatItsConsumersHaveReadAndLateReadersAreTold(String place)
      throws Exception {
    String changes = "SELECT count(*) FROM TABLE(CHANGES('%s', AFTER => %s))";
    String newest = "SELECT max(commit_id) FROM TABLE(CHANGES('note'))";
    Object first;
    Object deletion;
    try (Database database = openWithFeed();
        Session session = database.connect("me")) {
      if (!place.isEmpty()) {
        run(session, "ALTER DATABASE ADD SHARDS 2");
      }
      runAll(
          session,
          """
          CREATE TABLE note (id INT PRIMARY KEY, body TEXT) %1$s; CREATE TABLE other (id INT, body TEXT) %1$s;
          BEGIN; INSERT INTO note VALUES (1, 'SECRET'), (2, 'tea'), (3, 'chess');
          INSERT INTO other SELECT n, repeat(md5(n::text), 4) FROM generate_series(1, 30000) AS n; COMMIT\
          """
              .formatted(place));
      first = value(session, newest);
      runAll(
          session,
          "ADVANCE CONSUMER 'mail' ON note TO " + first + "; DELETE FROM note WHERE id = 1");
      deletion = value(session, newest);
      run(session, "INSERT INTO note VALUES (4, 'go')");
      assertTrue(vacuum(session, "note").contains("the change feed of table main.note"));
      assertEquals(
          2L, value(session, "SELECT count(*) FROM TABLE(CHANGES('note', CONSUMER => 'mail'))"));
      run(session, "ADVANCE CONSUMER 'mail' ON note TO " + deletion);
      assertEquals(ONLY_COPIES, vacuum(session, "note"));
      assertErased(session);
      run(session, "INSERT INTO note VALUES (5, 'golf')");
    }
    try (Database database = open();
        Session session = database.connect("me")) {
      assertEquals(2L, value(session, changes.formatted("note", deletion)));
      assertEquals(2L, value(session, changes.formatted("note", 0)));
      assertEquals(30_000L, value(session, changes.formatted("other", 0)));
      assertState(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          () -> rows(session, changes.formatted("note", first)));
      assertEquals(List.of(), rows(session, "CHECK DATABASE"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRUNCATE note",
        "DROP TABLE note",
        "ALTER TABLE note DROP body",
        "ALTER TABLE note ALTER body TYPE INT USING 1",
        "UPDATE note SET body = NULL"
      })
  void everyWayOfRemovingAValueLeavesTheChangeFeed(String removal) throws Exception {
    try (Database database = openWithFeed();
        Session session = database.connect("me")) {
      runAll(
          session,
          "CREATE TABLE note (id INT, body TEXT); INSERT INTO note VALUES (1, 'SECRET'); CHECKPOINT");
      assertTrue(holders(directory()).contains("journal"));
      run(session, removal);
      assertEquals(ONLY_COPIES, vacuum(session, ""));
      assertErased(session);
    }
  }

  @Test
  void materializedViewsAreNamedAndCanBeErased() throws Exception {
    try (Database database = openWithFeed();
        Session session = database.connect("me")) {
      runAll(
          session,
          """
          CREATE TABLE visit (at TIMESTAMP NOT NULL, who TEXT);
          INSERT INTO visit VALUES ('2026-01-01', 'SECRET'), ('2026-01-01', 'bob');
          CREATE VIEW people AS SELECT who FROM visit; CREATE MATERIALIZED VIEW kept AS SELECT * FROM people;
          CREATE MATERIALIZED VIEW daily REFRESH CONTINUOUS AS
            SELECT TIME_BUCKET('1 day', at) AS day, who, count(*) AS n FROM visit GROUP BY 1, 2;
          REFRESH MATERIALIZED VIEW daily; CHECKPOINT; DELETE FROM visit WHERE who = 'SECRET'\
          """);
      String warning = vacuum(session, "visit");
      assertTrue(
          warning.contains("view main.kept") && warning.contains("view main.daily"), warning);
      runAll(session, "REFRESH MATERIALIZED VIEW kept; REFRESH MATERIALIZED VIEW daily");
      vacuum(session, "visit, kept, daily");
      assertErased(session);
    }
  }

  @Test
  void erasingOneOfAThousandTenantsReplacesOnlyTheSegmentsThatHeldItsRows() throws Exception {
    try (Database database = open();
        Session session = database.connect("me")) {
      run(session, "CREATE TABLE note (id INT PRIMARY KEY, tenant INT, body TEXT)");
      runAll(
          session,
          """
          INSERT INTO note SELECT n, n % 1000, CASE n % 1000 WHEN 7 THEN 'SECRET' ELSE 'note' END
            FROM generate_series(1, 600000) AS n;
          CLUSTER note BY (tenant); CHECKPOINT; DELETE FROM note WHERE tenant = 7\
          """);
      Set<Path> holding = MarkerSearch.files(directory());
      Set<Path> others = new HashSet<>(filesOf("note"));
      others.removeIf(file -> holding.contains(file) || !file.toString().endsWith(".seg"));
      assertTrue(others.size() >= 3, others + " hold no row of the tenant");
      assertEquals(ONLY_COPIES, vacuum(session, "note"));
      assertErased(session);
      assertTrue(filesOf("note").containsAll(others));
    }
  }
}
