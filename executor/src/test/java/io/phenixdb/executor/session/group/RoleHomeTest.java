package io.phenixdb.executor.session.group;

import static io.phenixdb.executor.database.Sessions.assertState;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.session.Databases;
import io.phenixdb.executor.session.PointQuery;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The roles of a server are in one place, whichever database changes them. */
class RoleHomeTest {
  private static final String MEMBER = "SELECT pg_has_role('clerk', 'payroll', 'member')";
  private static final String MAIN = TestServer.MAIN;

  @TempDir private Path folder;
  private TestServer server;

  @BeforeEach
  void open() {
    server = new TestServer(folder.resolve("db"));
    server.run(
        MAIN,
        "CREATE ROLE payroll",
        "CREATE ROLE clerk LOGIN IN ROLE payroll",
        "CREATE DATABASE shop",
        "CREATE DATABASE third");
    server.run(
        "shop",
        "CREATE TABLE salary (id BIGINT PRIMARY KEY)",
        "INSERT INTO salary VALUES (1)",
        "GRANT SELECT ON salary TO payroll");
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static void assertEverywhere(TestServer server, String answer, String query) {
    for (String database : server.main().databases().names()) {
      assertEquals(answer, server.value(database, query), database);
    }
  }

  /** The crash comes after the commit, and before the main database has stored the roles. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rolesAndRowsSurviveACrashTogether(boolean committed) throws IOException {
    Path image;
    try (Session session = server.connect("shop", "")) {
      StorageEngine shop = server.main().sibling("shop").engine();
      Sessions.run(session, "BEGIN");
      Sessions.run(session, "REVOKE payroll FROM clerk");
      Sessions.run(session, "INSERT INTO salary VALUES (2)");
      // A second lock of the same session keeps the roles in its database beyond the commit.
      List<Runnable> releases = new ArrayList<>();
      try (Transaction second = shop.begin(IsolationLevel.SNAPSHOT, false)) {
        var _ =
            server
                .main()
                .databases()
                .lockRoles(
                    new Databases.RoleUser(
                        "shop", session.id(), shop, second, LockWait.SLEEPING, releases::add),
                    List.of(new CatalogChange.PutRole(RoleDefinition.plain("unused"))));
      }
      if (committed) {
        Sessions.run(session, "COMMIT");
      }
      assertEverywhere(server, "" + !committed, MEMBER);
      assertEquals(
          1, server.main().engine().storedCatalog().access().role("clerk").memberOf().size());
      image = server.crashInto(folder.resolve("crashed"));
      releases.forEach(Runnable::run);
    }
    assertTrue(Files.exists(image.resolve("ROLES.json")));
    try (TestServer reader = new TestServer(image, StorageOptions::forReading)) {
      assertEverywhere(reader, "" + !committed, MEMBER);
    }
    try (TestServer recovered = new TestServer(image)) {
      assertFalse(Files.exists(image.resolve("ROLES.json")));
      assertEverywhere(recovered, "" + !committed, MEMBER);
      assertEquals(committed ? "2" : "1", recovered.value("shop", "SELECT count(*) FROM salary"));
    }
  }

  @Test
  void aServerDoesNotStartWithoutTheDatabaseThatHasItsRoles() throws IOException {
    Path image;
    try (Session session = server.connect("shop", "")) {
      Sessions.run(session, "BEGIN");
      Sessions.run(session, "ALTER ROLE clerk NOLOGIN");
      image = server.crashInto(folder.resolve("crashed"));
    }
    FileTrees.delete(image.resolve("databases/shop"));
    assertState(SqlState.INVALID_CATALOG_NAME, () -> new TestServer(image).close());
    Files.delete(image.resolve("ROLES.json"));
    new TestServer(image).close();
  }

  @Test
  void aChangeOfRolesWritesToNoOtherDatabaseAndHoldsInAll() throws IOException {
    StorageEngine shop = server.main().sibling("shop").engine();
    long version = shop.storedCatalog().version();
    server.run("third", "REVOKE payroll FROM clerk");
    assertEquals(version, shop.storedCatalog().version());
    assertEverywhere(server, "false", MEMBER);
    server.close();
    try (TestServer reader = new TestServer(server.directory, StorageOptions::forReading)) {
      assertEverywhere(reader, "false", MEMBER);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 1", "BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ"})
  void aRevocationReachesPreparedLookupsOfAnotherDatabase(String start) {
    try (Session clerk = server.connect("shop", "clerk");
        PreparedStatement lookup = clerk.prepare("SELECT id FROM salary WHERE id = ?")) {
      Sessions.run(clerk, start);
      lookup.execute(List.of(1L), 0, 0).close();
      PointQuery point = lookup.pointQuery();
      assertTrue(point.run(new Object[] {1L}, new ColumnVector[1]) >= 0);
      server.run(MAIN, "REVOKE payroll FROM clerk");
      assertEquals(PointQuery.UNDECIDED, point.run(new Object[] {1L}, new ColumnVector[1]));
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> lookup.execute(List.of(1L), 0, 0).close());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOldSnapshotUsesAndChangesTheNewestRoles(boolean sharded) {
    if (sharded) {
      server.run("shop", "ALTER DATABASE ADD SHARDS 2");
    }
    try (Session session = server.connect("shop", "")) {
      Sessions.run(session, "BEGIN ISOLATION LEVEL SERIALIZABLE");
      Sessions.run(session, "INSERT INTO salary VALUES (2)");
      server.run(MAIN, "CREATE ROLE late LOGIN", "REVOKE payroll FROM clerk");
      Sessions.run(session, "GRANT SELECT ON salary TO late");
      Sessions.run(session, "GRANT late TO clerk");
      Sessions.run(session, "COMMIT");
    }
    server.restart();
    assertEverywhere(server, "false", MEMBER);
    assertEverywhere(server, "true", "SELECT rolcanlogin FROM pg_roles WHERE rolname = 'late'");
    assertEquals(
        "true", server.value("shop", "SELECT has_table_privilege('clerk', 'salary', 'SELECT')"));
  }

  @Test
  void concurrentChangesOfOneRoleInThreeDatabasesAllHold() {
    List<String> databases = server.main().databases().names();
    Stream<CompletableFuture<Void>> runs =
        IntStream.range(0, databases.size())
            .mapToObj(n ->
                CompletableFuture.runAsync(
                    () -> {
                      for (int round = 0; round < 8; round++) {
                        String role = "r" + n + "_" + round;
                        server.run(
                            databases.get(n),
                            "CREATE ROLE " + role,
                            "DO $$ BEGIN GRANT " + role + " TO clerk; END $$");
                      }
                    },
                    Thread.ofPlatform()::start));
    runs.toList().forEach(CompletableFuture::join);
    server.restart();
    assertEverywhere(
        server, "25", "SELECT count(*) FROM pg_auth_members WHERE member = 'clerk'::regrole");
  }

  @Test
  void dropRoleOpensOnlyTheDatabasesThatUseIt() {
    server.restart();
    server.run(MAIN, "CREATE ROLE brief", "DROP ROLE brief");
    assertEquals(List.of(), server.openDatabases());
    assertState(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST, () -> server.run(MAIN, "DROP ROLE payroll"));
    assertEquals(List.of("shop"), server.openDatabases());
  }

  @Test
  void aGrantThatWasMadeWithoutTheServerKeepsARoleFromBeingDropped() {
    server.close();
    try (TestServer alone = new TestServer(server.directory.resolve("databases/third"))) {
      alone.run(MAIN, "CREATE TABLE t (n INT)", "GRANT SELECT ON t TO clerk");
    }
    server.restart();
    assertState(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, () -> server.run(MAIN, "DROP ROLE clerk"));
  }

  @Test
  void aNewRoleDoesNotGetTheTokensOfADroppedOne() {
    server.run(MAIN, "CREATE USER admin SUPERUSER PASSWORD 'a long secret'");
    server.run("third", "CREATE TOKEN old FOR ROLE clerk");
    server.restart();
    assertState(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        () -> server.run(MAIN, "BEGIN", "DROP ROLE clerk", "CREATE ROLE clerk LOGIN"));
    server.restart();
    server.run(MAIN, "DROP ROLE clerk", "CREATE ROLE clerk LOGIN");
    assertEquals("0", server.value("third", "SELECT count(*) FROM sys.tokens"));
  }

  @Test
  void aBackupHasTheRolesOfItsMomentAndNeverChangesThoseOfAServer() {
    server.run(MAIN, "ALTER ROLE clerk CONNECTION LIMIT 7");
    String restore = "RESTORE DATABASE FROM '" + folder.resolve("backup") + "' TO '%s'";
    server.run(
        "shop", "BACKUP DATABASE TO '" + folder.resolve("backup") + "'", "DROP OWNED BY payroll");
    server.run(
        MAIN,
        "DROP ROLE payroll",
        "ALTER ROLE clerk CONNECTION LIMIT 9",
        restore.formatted(folder.resolve("alone")),
        restore.formatted(server.directory.resolve("databases/again")));
    String limit = "SELECT rolconnlimit FROM pg_roles WHERE rolname = 'clerk'";
    try (TestServer alone = new TestServer(folder.resolve("alone"))) {
      assertEquals("7", alone.value(MAIN, limit));
    }
    server.restart();
    // It would get the privileges that the restored database has for the dropped role.
    assertState(SqlState.DUPLICATE_OBJECT, () -> server.run(MAIN, "CREATE ROLE payroll LOGIN"));
    assertEverywhere(server, "9", limit);
    assertEverywhere(server, "false", MEMBER);
  }

  @Test
  void droppingADatabaseEndsItsChangeOfRoles() {
    try (Session session = server.connect("third", "")) {
      Sessions.run(session, "BEGIN");
      Sessions.run(session, "REVOKE payroll FROM clerk");
      server.run(MAIN, "DROP DATABASE third WITH (FORCE)");
    }
    server.restart();
    assertEverywhere(server, "true", MEMBER);
  }
}
