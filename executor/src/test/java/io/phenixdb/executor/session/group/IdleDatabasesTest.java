package io.phenixdb.executor.session.group;

import static io.phenixdb.executor.database.Sessions.assertState;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases open when they are used, and give their memory back when they are not. */
class IdleDatabasesTest {
  private static final String MAIN = TestServer.MAIN;

  @TempDir private Path folder;
  private TestServer server;

  @BeforeEach
  void open() {
    server = new TestServer(folder.resolve("db"));
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void create(int count, String... statements) {
    for (int n = 0; n < count; n++) {
      server.clock.now = server.clock.now.plusSeconds(1);
      server.run(MAIN, "CREATE DATABASE d" + n);
      server.run("d" + n, statements);
    }
  }

  @Test
  void onlyTheMostRecentlyUsedStayOpenAndAllAreServed() {
    create(7, "CREATE TABLE t AS SELECT current_database()::text AS name");
    assertEquals(List.of("d3", "d4", "d5", "d6"), server.openDatabases());
    server.restart();
    assertEquals(List.of(), server.openDatabases());
    for (int n = 0; n < 7; n++) {
      assertEquals("d" + n, server.value("d" + n, "SELECT name FROM t"));
    }
    server.idle();
    assertEquals(List.of(), server.openDatabases());
  }

  @Test
  void aClosedDatabaseKeepsNoLargeLogAndRecoversLaterCommits() throws IOException {
    create(1, "CREATE TABLE t AS SELECT repeat(md5(n::text), 32) FROM generate_series(1, 2000) n");
    server.idle();
    try (Stream<Path> files = Files.list(server.directory.resolve("databases/d0/wal"))) {
      assertEquals(0, files.mapToLong(file -> file.toFile().length() >> 20).sum());
    }
    server.run("d0", "INSERT INTO t VALUES ('later')");
    try (TestServer recovered = new TestServer(server.crashInto(folder.resolve("crashed")))) {
      assertEquals("2001", recovered.value("d0", "SELECT count(*) FROM t"));
    }
  }

  @Test
  void aSessionOrAJavaFunctionKeepsADatabaseOpen() {
    create(3);
    var _ = server.main().sibling("d1").functions();
    try (Session session = server.connect("d0", "")) {
      server.idle();
      assertEquals(List.of("d0", "d1"), server.openDatabases());
      assertEquals("d0", Sessions.value(session, "SELECT current_database()"));
    }
  }

  @Test
  void aDatabaseInMemoryNeverCloses() {
    try (Database memory = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = memory.connect("")) {
      Sessions.run(session, "CREATE DATABASE other");
      assertFalse(((OtherDatabase) memory.sibling("other")).isIdle());
    }
  }

  @Test
  void databasesWithTimedWorkTakeTurnsWithoutAClient() {
    create(
        5, "CREATE TABLE t (at TIMESTAMPTZ) TIERING ON (at) (HOT, DELETE AFTER INTERVAL '1' DAY)");
    server.run(MAIN, "CREATE DATABASE plain");
    server.restart();
    List<String> visited = new ArrayList<>();
    for (int turn = 0; turn < 3; turn++) {
      server.idle();
      assertEquals(2, server.openDatabases().size());
      visited.addAll(server.openDatabases());
    }
    assertEquals(
        List.of("d0", "d1", "d2", "d3", "d4"), visited.stream().distinct().sorted().toList());
  }

  @Test
  void clientsOfOtherDatabasesDoNotCutATurnShort() {
    create(6);
    server.run(
        "d0",
        "CREATE TABLE t (at TIMESTAMPTZ) TIERING ON (at) (HOT, DELETE AFTER INTERVAL '1' DAY)");
    server.restart();
    server.idle();
    for (int n = 1; n < 6; n++) {
      server.clock.now = server.clock.now.plusSeconds(1);
      server.run("d" + n);
    }
    assertTrue(server.isOpen("d0"));
  }

  @Test
  void aClosedDatabaseKeepsItsRowInTheStatistics() {
    create(1);
    server.idle();
    assertEquals(
        "0", server.value(MAIN, "SELECT numbackends FROM pg_stat_database WHERE datname = 'd0'"));
    assertEquals(List.of(), server.openDatabases());
  }

  @Test
  void encryptionReachesTheDatabasesThatNobodyUses() throws IOException {
    create(1, "CREATE TABLE t AS SELECT 1 AS n");
    Path key = Files.writeString(folder.resolve("master.key"), "A".repeat(43) + "=\n");
    server.run("d0", "ALTER SYSTEM SET encryption_key = '" + key + "'");
    server.restart();
    server.idle();
    assertTrue(Files.exists(server.directory.resolve("databases/d0/ENCRYPTION.json")));
  }

  @Test
  void aStartAfterACrashOpensOnlyWhatWasOpen() throws IOException {
    create(3, "CREATE TABLE t AS SELECT 1 AS n");
    server.idle();
    server.run("d1", "INSERT INTO t VALUES (2)");
    try (TestServer recovered = new TestServer(server.crashInto(folder.resolve("crashed")))) {
      assertEquals(List.of("d1"), recovered.openDatabases());
      assertEquals("1,2", recovered.value("d1", "SELECT n FROM t ORDER BY n"));
    }
  }

  @Test
  void clientsConnectWhileTheirDatabasesClose() {
    create(6, "CREATE TABLE t (n INT)");
    Stream<CompletableFuture<Void>> clients =
        IntStream.range(0, 3)
            .mapToObj(client ->
                CompletableFuture.runAsync(
                    () -> {
                      for (int step = 0; step < 12; step++) {
                        server.run("d" + (step + 2 * client) % 6, "INSERT INTO t VALUES (1)");
                        server.idle();
                      }
                    },
                    Thread.ofPlatform()::start));
    clients.toList().forEach(CompletableFuture::join);
    for (int n = 0; n < 6; n++) {
      assertEquals("6", server.value("d" + n, "SELECT count(*) FROM t"));
    }
  }

  @Test
  void smallDeltasOfDatabasesWithSessionsAreFlushedTogether() {
    List<Session> sessions = new ArrayList<>();
    for (int n = 0; n < 11; n++) {
      server.run(MAIN, "CREATE DATABASE d" + n);
      sessions.add(server.connect("d" + n, ""));
      Sessions.run(
          sessions.getLast(),
          "CREATE TABLE t AS SELECT repeat(md5(n::text), 32) AS body FROM generate_series(1, 1000) n");
    }
    // Together they stay below the limit of 16 MiB, and each stays below the size that is worth a
    // checkpoint.
    assertFalse(server.main().sibling("d0").engine().segments().isEmpty());
    sessions.forEach(Session::close);
  }

  @Test
  void aFolderWithAnythingInItIsNotAdopted() throws IOException {
    Path shop = Files.createDirectories(server.directory.resolve("databases/shop"));
    Path settings = Files.writeString(shop.resolve("settings.properties"), "change_feed = on\n");
    assertState(SqlState.DUPLICATE_DATABASE, () -> server.run(MAIN, "CREATE DATABASE shop"));
    assertTrue(Files.exists(settings));
  }

  @Test
  void aCreationThatACrashHasInterruptedLeavesNoDatabase() throws IOException {
    create(1, "CREATE TABLE t (n INT)");
    server.close();
    Files.createFile(server.directory.resolve("databases/d0.new"));
    server.restart();
    assertEquals(List.of("db"), server.main().databases().names());
    create(1, "CREATE TABLE t (n INT)");
  }

  @Test
  void noEmptyDatabaseTakesThePlaceOfOneWhoseFilesAreGone() throws IOException {
    create(1);
    server.idle();
    FileTrees.delete(server.directory.resolve("databases/d0"));
    assertState(SqlState.UNDEFINED_FILE, () -> server.run("d0"));
    server.run(MAIN, "DROP DATABASE d0");
  }

  @Test
  void theLogOfAnotherDatabaseIsNotReplayed() throws IOException {
    create(2, "CREATE TABLE t (n INT)");
    server.idle();
    Path databases = server.directory.resolve("databases");
    FileTrees.delete(databases.resolve("d0/wal"));
    Files.move(databases.resolve("d1/wal"), databases.resolve("d0/wal"));
    assertState(SqlState.DATA_CORRUPTED, () -> server.run("d0"));
  }
}
