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

/** Tiers that users make of folders. */
class OwnTierTest {
  private static final String TIERS =
      "SELECT TIER_OF(event), COUNT(*) FROM event GROUP BY 1 ORDER BY 1";

  @TempDir Path folder;
  private Database database;
  private Session session;

  private void open(Path directory) {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(
                    directory, true, Durability.ON, 10, 4_096, null, false, Clock.systemUTC()),
                64L << 20));
    session = database.connect("me");
  }

  @BeforeEach
  void create() {
    open(folder.resolve("db"));
    run(session, "CREATE TABLE event (id INT PRIMARY KEY, kind INT)");
    run(session, "INSERT INTO event SELECT x, x % 4 FROM generate_series(1, 1000) AS g(x)");
    run(session, "CREATE TIER archive WITH (location = '" + folder.resolve("disk") + "')");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static SqlState fails(Session session, String sql) {
    return assertThrows(DatabaseException.class, () -> run(session, sql), sql).state();
  }

  private long files() throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("disk"))) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  @Test
  void rowsMoveThereAndBackAndStayReadable() throws IOException {
    run(session, "ALTER TABLE event SET TIER archive WHERE kind = 1");
    assertTrue(files() > 0);
    List<List<Object>> moved = List.of(List.of("ARCHIVE", 250L), List.of("HOT", 750L));
    assertEquals(moved, rows(session, TIERS));
    assertEquals(moved, rows(session, "SELECT tier, row_count FROM sys.tiers ORDER BY 1"));
    assertEquals(
        "ARCHIVE: moved by hand, or by a rule that is gone",
        value(session, "SELECT TIER_REASON(event) FROM event WHERE id = 5"));
    database.close();
    open(folder.resolve("db"));
    assertEquals(moved, rows(session, TIERS));
    assertEquals(List.of(), rows(session, "CHECK DATABASE"));
    run(session, "UPDATE event SET kind = 2 WHERE id = 5");
    run(session, "ALTER TABLE event SET TIER COLD");
    assertEquals(List.of(List.of("COLD", 1000L)), rows(session, TIERS));
    assertEquals(499_500L + 1000, value(session, "SELECT SUM(id) FROM event"));
  }

  @Test
  void policiesMoveRowsThere() {
    run(session, "CHECKPOINT");
    run(session, "ALTER TABLE event SET TIER COLD WHERE kind = 2");
    run(
        session,
        "ALTER TABLE event ADD TIER POLICY away MOVE TO archive AFTER INTERVAL '0' DAY WHERE kind >"
            + " 1");
    assertEquals(500L, rows(session, "EXPLAIN TIER POLICY away").getFirst().get(2));
    assertEquals(500, database.engine().applyTierPolicies());
    assertEquals(0, database.engine().applyTierPolicies());
    assertEquals(List.of(List.of("ARCHIVE", 500L), List.of("HOT", 500L)), rows(session, TIERS));
    assertEquals(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, fails(session, "DROP TIER archive"));
    run(session, "ALTER TABLE event DROP TIER POLICY away");
    assertEquals(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, fails(session, "DROP TIER archive"));
    run(session, "ALTER TABLE event SET TIER WARM WHERE TIER_OF(event) = 'ARCHIVE'");
    run(session, "DROP TIER archive");
    assertEquals(SqlState.UNDEFINED_OBJECT, fails(session, "ALTER TABLE event SET TIER archive"));
    run(session, "CREATE TIER archive WITH (location = '" + folder.resolve("other") + "')");
    run(session, "ALTER TABLE event SET TIER archive");
    assertEquals(List.of(List.of("ARCHIVE", 1000L)), rows(session, TIERS));
  }

  @Test
  void aRestoredDatabaseHasItsOwnFiles() throws IOException {
    run(session, "ALTER TABLE event SET TIER archive");
    Path restored = folder.resolve("restored");
    run(session, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    run(session, "RESTORE DATABASE FROM '" + folder.resolve("backup") + "' TO '" + restored + "'");
    long before = files();
    database.close();
    open(restored);
    assertEquals(List.of(List.of("ARCHIVE", 1000L)), rows(session, TIERS));
    run(session, "ALTER TABLE event SET TIER HOT");
    run(session, "ALTER TABLE event SET TIER archive WHERE kind = 0");
    assertEquals(before, files(), "those of the other database stay");
    try (Stream<Path> links = Files.list(restored.resolve("cold/places"))) {
      assertFalse(links.anyMatch(Files::isSymbolicLink));
    }
    run(session, "ALTER TABLE event SET TIER HOT");
    run(session, "DROP TIER archive");
    run(session, "CREATE TIER archive WITH (location = '" + folder.resolve("new") + "')");
    database.close();
    open(folder.resolve("db"));
    assertEquals(List.of(List.of("ARCHIVE", 1000L)), rows(session, TIERS));
  }

  @Test
  void aDiskThatIsNotMountedForAWhileIsUsedAgain() throws IOException {
    database.close();
    Files.move(folder.resolve("disk"), folder.resolve("away"));
    open(folder.resolve("db"));
    assertEquals(List.of(List.of("HOT", 1000L)), rows(session, TIERS));
    database.close();
    Files.move(folder.resolve("away"), folder.resolve("disk"));
    open(folder.resolve("db"));
    run(session, "ALTER TABLE event SET TIER archive");
    assertTrue(files() > 0);
  }

  @Test
  @Tag("long")
  @Tag("required")
  void whatIsNoFolderIsRefused() {
    for (String location : List.of("s3://bucket/rows", "https://example.org/rows")) {
      assertEquals(
          SqlState.FEATURE_NOT_SUPPORTED,
          fails(session, "CREATE TIER far WITH (location = '" + location + "')"));
    }
    assertEquals(
        SqlState.INVALID_ARGUMENT, fails(session, "CREATE TIER far WITH (location = 'here')"));
    assertEquals(
        SqlState.DUPLICATE_OBJECT,
        fails(session, "CREATE TIER archive WITH (location = '" + folder + "')"));
    assertEquals(
        SqlState.DUPLICATE_OBJECT,
        fails(session, "CREATE TIER cold WITH (location = '" + folder + "')"));
    assertEquals(SqlState.INVALID_ARGUMENT, fails(session, "DROP TIER cold"));
    run(session, "DROP TIER IF EXISTS far");
  }
}
