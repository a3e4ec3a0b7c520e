package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tiers whose rows are in Parquet files too. */
class TierMirrorTest {
  private static final String IN_TIER =
      "SELECT id, kind FROM event WHERE TIER_OF(event) = 'ARCHIVE' ORDER BY id";

  @TempDir Path folder;
  private Database database;
  private Session session;

  private void open(String directory) {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(
                    folder.resolve(directory),
                    true,
                    Durability.ON,
                    10,
                    4_096,
                    null,
                    false,
                    Clock.systemUTC()),
                64L << 20));
    session = database.connect("me");
  }

  private void reopen(String directory) {
    close();
    open(directory);
  }

  @BeforeEach
  void create() {
    open("db");
    fill("parquet");
  }

  private void fill(String mirror) {
    run(session, "CREATE TABLE event (id INT PRIMARY KEY, kind INT)");
    run(session, "INSERT INTO event SELECT x, x % 4 FROM generate_series(1, 1000) AS g(x)");
    run(
        session,
        "CREATE TIER archive WITH (location = '"
            + folder.resolve("lake")
            + "', mirror = '"
            + mirror
            + "')");
    run(session, "ALTER TABLE event SET TIER archive WHERE kind = 1");
  }

  @AfterEach
  void close() {
    session.close();
    database.close();
  }

  private Path data(String table) {
    return folder.resolve("lake/main").resolve(table).resolve("data");
  }

  private List<List<Object>> outside() {
    return rows(
        session,
        "SELECT id, kind FROM read_parquet('" + data("event") + "/*.parquet') ORDER BY id");
  }

  private static long files(Path parent) throws IOException {
    if (!Files.exists(parent)) {
      return 0;
    }
    try (Stream<Path> all = Files.walk(parent)) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  @Test
  void aCheckpointBringsItUpToDate() {
    run(session, "CHECKPOINT");
    assertEquals(rows(session, IN_TIER), outside());
    run(session, "DELETE FROM event WHERE id < 100");
    run(session, "ALTER TABLE event SET TIER archive WHERE kind = 2");
    assertEquals(250, outside().size(), "it follows in the background, or at a checkpoint");
    run(session, "CHECKPOINT");
    assertEquals(450, outside().size());
    assertEquals(rows(session, IN_TIER), outside());
    assertEquals(
        List.of(List.of("ARCHIVE", "main", "event", 450L, true)),
        rows(
            session,
            "SELECT tier, schema_name, table_name, row_count, problem IS NULL AND as_of IS NOT NULL"
                + " FROM sys.mirrors"));
    reopen("db");
    assertEquals(450L, value(session, "SELECT row_count FROM sys.mirrors"));
    run(session, "CHECKPOINT");
    assertEquals(rows(session, IN_TIER), outside());
  }

  @Test
  @Tag("long")
  void manySmallMovesDoNotMakeManyFiles() throws IOException {
    for (int i = 0; i < 40; i++) {
      run(session, "ALTER TABLE event SET TIER archive WHERE kind <> 1 AND id / 25 = " + i);
      run(session, "CHECKPOINT");
    }
    assertEquals(rows(session, IN_TIER), outside());
    assertTrue(files(data("event")) <= 16, files(data("event")) + " files");
  }

  @Test
  void itGoesWithItsTableAndFollowsItsName() throws IOException {
    run(session, "CHECKPOINT");
    run(session, "ALTER TABLE event RENAME TO \"Old Event\"");
    run(session, "CHECKPOINT");
    assertFalse(Files.exists(data("event")));
    assertEquals(
        250L,
        value(
            session,
            "SELECT COUNT(*) FROM read_parquet('"
                + folder.resolve("lake/main")
                + "/*/data/*.parquet')"));
    run(session, "DROP TABLE \"Old Event\"");
    run(session, "CHECKPOINT");
    assertEquals(0, files(folder.resolve("lake/main")));
    assertEquals(0, files(folder.resolve("db/mirrors")));
  }

  @Test
  void aTierGetsOneLaterAndLosesIt() throws IOException {
    run(session, "ALTER TIER archive RESET (mirror)");
    run(session, "CHECKPOINT");
    assertFalse(Files.exists(data("event")));
    run(session, "ALTER TIER archive SET (mirror = 'iceberg')");
    run(session, "CHECKPOINT");
    assertEquals(rows(session, IN_TIER), outside());
    reopen("db");
    assertEquals(250L, value(session, "SELECT row_count FROM sys.mirrors"));
    run(session, "ALTER TIER archive RESET (mirror)");
    run(session, "CHECKPOINT");
    assertEquals(0, files(folder.resolve("lake/main")));
    assertEquals(250, rows(session, IN_TIER).size());
    assertEquals(
        SqlState.INVALID_ARGUMENT,
        assertThrows(
                DatabaseException.class,
                () -> run(session, "ALTER TIER archive SET (location = '/elsewhere')"))
            .state());
  }

  @Test
  void anEncryptedDatabaseIsMirroredOnlyForWhoAsksAgain() throws IOException {
    run(session, "CHECKPOINT");
    List<List<Object>> before = outside();
    Files.writeString(folder.resolve("master.key"), "5a".repeat(32));
    Files.writeString(folder.resolve("db/settings.properties"), "encryption_key = ../master.key\n");
    reopen("db");
    run(session, "DELETE FROM event WHERE id < 500");
    run(session, "CHECKPOINT");
    assertEquals(before, outside());
    String problem = (String) value(session, "SELECT problem FROM sys.mirrors");
    assertTrue(problem.contains("plain text"), problem);
    run(session, "ALTER TIER archive SET (mirror = 'parquet')");
    run(session, "CHECKPOINT");
    assertEquals(rows(session, IN_TIER), outside());
  }

  @Test
  void renamedLabelsAreRenamedThereToo() {
    run(session, "CREATE TYPE mood AS ENUM ('sad', 'glad')");
    run(session, "CREATE TABLE person (id INT PRIMARY KEY, mood mood)");
    run(session, "INSERT INTO person VALUES (1, 'sad'), (2, 'glad')");
    run(session, "ALTER TABLE person SET TIER archive");
    run(session, "CHECKPOINT");
    run(session, "ALTER TYPE mood RENAME VALUE 'glad' TO 'happy'");
    run(session, "CHECKPOINT");
    assertEquals(
        List.of(List.of(1, "sad"), List.of(2, "happy")),
        rows(
            session, "SELECT * FROM read_parquet('" + data("person") + "/*.parquet') ORDER BY id"));
  }

  @Test
  void aSecondDatabaseLeavesItAlone() {
    run(session, "CHECKPOINT");
    List<List<Object>> before = outside();
    reopen("other");
    fill("parquet");
    run(session, "DELETE FROM event WHERE id < 500");
    run(session, "CHECKPOINT");
    assertEquals(before, outside());
    String problem = (String) value(session, "SELECT problem FROM sys.mirrors");
    assertTrue(problem.contains("belongs to another database"), problem);
    run(session, "DROP TABLE event");
    run(session, "CHECKPOINT");
    reopen("db");
    assertEquals(before, outside());
    run(session, "DROP TABLE event");
    run(session, "CHECKPOINT");
    assertFalse(Files.exists(data("event")));
  }

  @Test
  void aRestoredDatabaseLeavesItAlone() {
    run(session, "CHECKPOINT");
    run(session, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    run(
        session,
        "RESTORE DATABASE FROM '"
            + folder.resolve("backup")
            + "' TO '"
            + folder.resolve("new")
            + "'");
    List<List<Object>> before = outside();
    reopen("new");
    run(session, "DELETE FROM event WHERE id < 500");
    run(session, "CHECKPOINT");
    assertEquals(before, outside());
    reopen("db");
    run(session, "DELETE FROM event WHERE id > 500");
    run(session, "CHECKPOINT");
    assertEquals(125, outside().size());
  }

  @Test
  void ofTwoCopiesOfADatabaseTheFirstGoesOn() throws IOException {
    run(session, "CHECKPOINT");
    close();
    copy(folder.resolve("db"), folder.resolve("copy"));
    open("db");
    run(session, "DELETE FROM event WHERE id < 500");
    run(session, "CHECKPOINT");
    List<List<Object>> first = outside();
    assertEquals(125, first.size());
    reopen("copy");
    run(session, "DELETE FROM event WHERE id > 100");
    run(session, "CHECKPOINT");
    assertEquals(first, outside());
    String problem = (String) value(session, "SELECT problem FROM sys.mirrors");
    assertTrue(problem.contains("another copy of this one"), problem);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from, java.nio.file.FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }

  @Test
  void readersOfIcebergKeepWhatTheyRead() throws IOException {
    reopen("lasting");
    run(session, "CREATE SCHEMA lasting");
    run(session, "SET SCHEMA lasting");
    fill("iceberg");
    Path data = folder.resolve("lake/lasting/event/data");
    run(session, "CHECKPOINT");
    assertEquals(1, files(data));
    run(session, "DELETE FROM event WHERE id < 100");
    run(session, "CHECKPOINT");
    assertEquals(2, files(data));
    run(session, "ALTER TIER archive SET (mirror = 'parquet')");
    run(session, "CHECKPOINT");
    assertEquals(1, files(data), "who reads the folder must not find replaced files");
  }

  @Test
  void aDeletedFolderIsMadeAnew() throws IOException {
    run(session, "CHECKPOINT");
    try (Stream<Path> all = Files.walk(folder.resolve("lake/main"))) {
      for (Path file : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
    run(session, "DELETE FROM event WHERE id < 100");
    run(session, "CHECKPOINT");
    assertEquals(rows(session, IN_TIER), outside());
  }

  @Test
  void aNumericIsNotRounded() {
    run(session, "CREATE TABLE rate (id INT PRIMARY KEY, n NUMERIC)");
    run(session, "INSERT INTO rate VALUES (1, 0.123456789012345678)");
    run(session, "ALTER TABLE rate SET TIER archive");
    run(session, "CHECKPOINT");
    String problem =
        (String) value(session, "SELECT problem FROM sys.mirrors WHERE table_name = 'rate'");
    assertTrue(problem.contains("would be rounded"), problem);
  }
}
