package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdInputStream;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.error.SqlState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * VACUUM FULL removes the bytes of deleted rows from the files. Each test first finds the marker
 * where it is expected, so that no encoding can hide it from the search.
 */
@Tag("long")
class ErasureTest {
  /** Keys and terms store their first bytes apart, so only the end of the secret is sought. */
  private static final String MARKER = "wuxqzolamkj";

  private static final String SECRET = "zyxzyxzyx" + MARKER;
  private static final String ZSTD_MAGIC = "\u0028\u00B5\u002F\u00FD";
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

  /** The folders and files directly in a folder that hold the marker, compressed or not. */
  private static Set<String> holders(Path root) throws IOException {
    Set<String> found = new TreeSet<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        if (holdsMarker(Files.readAllBytes(file))) {
          found.add(root.relativize(file).getName(0).toString());
        }
      }
    }
    return found;
  }

  private static boolean holdsMarker(byte[] bytes) {
    String text = new String(bytes, ISO_8859_1);
    StringBuilder unpacked = new StringBuilder(text);
    for (int at = text.indexOf(ZSTD_MAGIC); at >= 0; at = text.indexOf(ZSTD_MAGIC, at + 1)) {
      try (InputStream frame =
          new ZstdInputStream(new ByteArrayInputStream(bytes, at, bytes.length - at))) {
        byte[] piece = new byte[1 << 16];
        for (int length = frame.read(piece); length > 0; length = frame.read(piece)) {
          unpacked.append(new String(piece, 0, length, ISO_8859_1));
        }
      } catch (IOException _) {
        // What follows a frame is no frame.
      }
    }
    return unpacked.indexOf(MARKER) >= 0;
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
}
