package io.phenixdb.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.s3.TestStore.Fault;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rows whose tier is a bucket. */
@ExtendWith(SharedStore.class)
class RemoteTierTest {
  private static final String TIERS =
      "SELECT TIER_OF(event), COUNT(*), SUM(id) FROM event GROUP BY 1 ORDER BY 1";
  private TestStore server;

  @TempDir Path folder;
  private TestDatabase database;
  private String bucket;

  @BeforeEach
  void create(TestStore shared) throws IOException {
    server = shared;
    bucket = "b" + Long.toHexString(System.nanoTime());
    server.createBucket(bucket);
    database = TestDatabase.open(folder.resolve("db"), server);
    database.run(
        "CREATE TABLE event (id INT PRIMARY KEY, kind INT, note VARCHAR)",
        "INSERT INTO event SELECT x, x % 4, 'note ' || x FROM generate_series(1, 20000) AS g(x)",
        "CREATE TIER archive WITH (location = 's3://" + bucket + "/shop')");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void reopen() throws IOException {
    database.close();
    database = TestDatabase.open(folder.resolve("db"), server);
  }

  private List<String> segments() {
    try (RemoteStore store = RemoteStores.open("s3://" + bucket, server.options())) {
      return store.list().stream().filter(name -> name.endsWith(".seg")).toList();
    }
  }

  private long filesNamed(String ending) throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("db/cold"))) {
      return all.filter(file -> file.toString().endsWith(ending)).count();
    }
  }

  @Test
  void rowsMoveThereAndBackAndStayReadable() throws IOException {
    database.run("ALTER TABLE event SET TIER archive WHERE kind = 1");
    assertFalse(segments().isEmpty());
    assertEquals(0, filesNamed(".seg"), "nothing waits here");
    List<List<Object>> moved =
        List.of(List.of("ARCHIVE", 5000L, 49_995_000L), List.of("HOT", 15000L, 150_015_000L));
    assertEquals(moved, database.rows(TIERS));
    reopen();
    assertEquals(moved, database.rows(TIERS));
    assertEquals(List.of(), database.rows("CHECK DATABASE"));
    assertTrue(
        String.valueOf(database.value("SELECT location FROM sys.segments WHERE tier = 'COLD'"))
            .startsWith("s3://" + bucket + "/shop/phenixdb-"));
    database.run("ALTER TABLE event SET TIER HOT", "CHECKPOINT");
    assertEquals(List.of(), segments());
    assertEquals(List.of(List.of("HOT", 20000L, 200_010_000L)), database.rows(TIERS));
    database.run("DROP TIER archive");
  }

  @Test
  void anErasureReplacesTheObjectsOfDeletedRowsAndTheirLocalCopies() throws IOException {
    database.run("ALTER TABLE event SET TIER archive");
    reopen();
    assertEquals("note 7", database.value("SELECT note FROM event WHERE id = 7"));
    List<String> before = segments();
    database.run("DELETE FROM event WHERE id = 7", "VACUUM FULL event");
    List<String> after = segments();
    List<String> deleted = before.stream().filter(object -> !after.contains(object)).toList();
    assertEquals(before.size(), after.size());
    assertEquals(1, deleted.size());
    String name = deleted.getFirst().substring(deleted.getFirst().lastIndexOf('/') + 1);
    try (Stream<Path> files = Files.walk(folder.resolve("db"))) {
      assertEquals(List.of(), files.filter(file -> file.toString().contains(name)).toList());
    }
    assertEquals(19_999L, database.value("SELECT COUNT(*) FROM event"));
  }

  @Test
  void aDatabaseThatIsOnlyReadChangesNothingThere() {
    database.run("ALTER TABLE event SET TIER archive WHERE kind = 1");
    List<List<Object>> all = database.rows(TIERS);
    database.close();
    server.takeRequests();
    try (TestDatabase reader = TestDatabase.read(folder.resolve("db"))) {
      assertEquals(all, reader.rows(TIERS));
      assertEquals("note 5", reader.value("SELECT note FROM event WHERE id = 5"));
    }
    assertTrue(server.takeRequests().stream().allMatch(request -> request.startsWith("GET")));
  }

  @Test
  void hotRowsAndKeysNeedNoStore() throws IOException {
    database.run("ALTER TABLE event SET TIER archive WHERE kind = 1");
    database.close();
    server.fail(Fault.AWAY);
    server.takeRequests();
    database = TestDatabase.open(folder.resolve("db"), server);
    assertEquals(List.of(), server.takeRequests());
    assertEquals(15000L, database.value("SELECT COUNT(*) FROM event FOR TIER (HOT, WARM)"));
    assertEquals("note 4", database.value("SELECT note FROM event WHERE id = 4"));
    assertEquals(
        SqlState.UNIQUE_VIOLATION, database.fails("INSERT INTO event VALUES (5, 1, '')").state());
    database.run("INSERT INTO event VALUES (-1, 1, 'new')", "DELETE FROM event WHERE id = 9");
    assertEquals(SqlState.IO_ERROR, database.fails("SELECT note FROM event WHERE id = 5").state());
    database.run("CHECKPOINT", "ALTER TABLE event SET TIER archive WHERE id = 4");
    assertEquals("note 4", database.value("SELECT note FROM event WHERE id = 4"));
    server.fail(Fault.NONE);
    assertEquals("note 5", database.value("SELECT note FROM event WHERE id = 5"));
    database.run("CHECKPOINT");
    assertEquals(0, filesNamed(".seg"));
    assertEquals(20000L, database.value("SELECT COUNT(*) FROM event"));
  }
}
