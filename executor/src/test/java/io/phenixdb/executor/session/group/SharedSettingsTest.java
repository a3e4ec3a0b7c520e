package io.phenixdb.executor.session.group;

import static io.phenixdb.executor.database.Sessions.assertState;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ALTER SYSTEM and the audit trail cover all databases of a server. */
class SharedSettingsTest {
  private static final String MAIN = TestServer.MAIN;

  @TempDir private Path folder;
  private TestServer server;

  @BeforeEach
  void open() {
    server = new TestServer(folder.resolve("db"));
    server.run(MAIN, "CREATE DATABASE shop", "CREATE DATABASE third");
  }

  @AfterEach
  void close() {
    server.close();
  }

  private List<String> shown(String setting) {
    return server.main().databases().names().stream()
        .map(database -> server.value(database, "SHOW " + setting))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {MAIN, "shop"})
  void alterSystemReachesOpenClosedAndLaterDatabases(String where) {
    try (Session open = server.connect("third", "")) {
      server.idle();
      server.run(
          where,
          "ALTER SYSTEM SET lock_timeout = '7s'",
          "ALTER SYSTEM SET journal_keep_days = 3",
          "ALTER SYSTEM SET learn_plans = off");
      assertEquals("7s", Sessions.value(open, "SHOW lock_timeout"));
    }
    server.run(MAIN, "CREATE DATABASE twin TEMPLATE shop");
    for (int start = 0; start < 2; start++) {
      assertEquals(List.of("7s", "7s", "7s", "7s"), shown("lock_timeout"));
      assertEquals(List.of("3", "3", "3", "3"), shown("journal_keep_days"));
      assertEquals(List.of("off", "off", "off", "off"), shown("learn_plans"));
      server.restart();
    }
    assertFalse(Files.exists(server.directory.resolve("databases/shop/settings.auto.properties")));
    server.run("twin", "ALTER SYSTEM RESET ALL");
    assertEquals(List.of("30", "30", "30", "30"), shown("journal_keep_days"));
  }

  @Test
  void alterDatabaseStaysInItsDatabaseAndTakesPrecedence() {
    server.run(MAIN, "ALTER DATABASE db SET lock_timeout = '1s'");
    server.run(
        "shop",
        "ALTER DATABASE shop SET lock_timeout = '2s'",
        "ALTER DATABASE shop SET change_feed = on");
    assertEquals(List.of("1s", "2s", "0"), shown("lock_timeout"));
    server.run("third", "ALTER SYSTEM SET lock_timeout = '3s'");
    server.restart();
    assertEquals(List.of("1s", "2s", "3s"), shown("lock_timeout"));
    assertEquals(List.of("off", "on", "off"), shown("change_feed"));
    server.run("shop", "ALTER DATABASE shop RESET lock_timeout");
    assertEquals(List.of("1s", "3s", "3s"), shown("lock_timeout"));
    server.run(MAIN, "ALTER SYSTEM SET lock_timeout = '4s'");
    assertEquals(List.of("4s", "4s", "4s"), shown("lock_timeout"));
    assertState(
        SqlState.FEATURE_NOT_SUPPORTED,
        () -> server.run("shop", "ALTER DATABASE shop SET audit = off"));
  }

  @Test
  void aRestoredCopyKeepsTheSettingsOfItsServerButNotItsArchive() {
    server.run(
        MAIN, "ALTER SYSTEM SET lock_timeout = '7s'", "ALTER SYSTEM SET log_archive = 'archive'");
    server.restart();
    assertEquals(
        server.directory.resolve("archive").toString(), server.value("shop", "SHOW log_archive"));
    server.run(
        "shop",
        "BACKUP DATABASE TO '%s'".formatted(folder.resolve("backup")),
        "RESTORE DATABASE FROM '%s' TO '%s'"
            .formatted(folder.resolve("backup"), folder.resolve("copy")));
    try (TestServer copy = new TestServer(folder.resolve("copy"))) {
      assertEquals("7s", copy.value(MAIN, "SHOW lock_timeout"));
      assertEquals("", copy.value(MAIN, "SHOW log_archive"));
    }
  }

  @Test
  void oneAuditTrailHasEachEventOfAllDatabasesOnce() {
    server.run("shop", "ALTER SYSTEM SET audit = on");
    server.restart();
    assertEquals(List.of("on", "on", "on"), shown("audit"));
    server.run("shop", "CREATE SCHEMA first", "CREATE USER ann PASSWORD 'a long secret'");
    server.run("third", "CREATE SCHEMA second");
    server.run(MAIN, "DROP DATABASE third", "CREATE DATABASE third", "CREATE SCHEMA own");
    server.run("third", "CREATE SCHEMA again");
    String schemas =
        "SELECT database_name FROM sys.audit WHERE detail LIKE '%CreateSchema%' ORDER BY 1";
    assertEquals("db,shop,third,third", server.value(MAIN, schemas));
    assertEquals("db,shop,third,third", server.value("shop", schemas));
    assertEquals(
        "shop",
        server.value(MAIN, "SELECT database_name FROM sys.audit WHERE detail LIKE '%\"ann\"%'"));
    assertFalse(Files.exists(server.directory.resolve("databases/shop/journal/audit")));
    server.run("shop", "CREATE SCHEMA unfed");
    server.restart();
    assertEquals("db,shop,shop,third,third", server.value(MAIN, schemas));
    assertEquals(List.of(), server.main().engine().check().problems());
  }

  @Test
  void definitionsReachTheTrailOnceAcrossACrash() throws IOException {
    server.run(MAIN, "ALTER SYSTEM SET audit = on");
    server.restart();
    String count = "SELECT count(*) FROM sys.audit WHERE detail LIKE '%CreateSchema%'";
    server.run("shop", "CREATE SCHEMA fed");
    assertEquals("1", server.value(MAIN, count));
    server.run("shop", "CREATE SCHEMA unfed");
    try (TestServer recovered = new TestServer(server.crashInto(folder.resolve("crashed")))) {
      assertEquals("2", recovered.value(MAIN, count));
    }
  }
}
