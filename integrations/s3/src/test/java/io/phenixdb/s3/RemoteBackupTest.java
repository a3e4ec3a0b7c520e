package io.phenixdb.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.s3.TestStore.Fault;
import io.phenixdb.storage.database.backup.BackupLocation;
import io.phenixdb.storage.database.backup.ReceivedBackup;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import io.phenixdb.storage.tier.StoredImage;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Backups in a bucket. */
@ExtendWith(SharedStore.class)
class RemoteBackupTest {
  private static final String SUM = "SELECT COUNT(*), SUM(id) FROM event";
  private TestStore server;

  @TempDir Path folder;
  private TestDatabase database;
  private String place;

  @BeforeEach
  void create(TestStore shared) throws IOException {
    server = shared;
    place = "s3://rows/backup-" + Long.toHexString(System.nanoTime());
    database = TestDatabase.open(folder.resolve("db"), server);
    database.run(
        "CREATE TABLE event (id INT PRIMARY KEY, kind INT)",
        "INSERT INTO event SELECT x, x % 4 FROM generate_series(1, 10000) AS g(x)");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private RemoteStore store() {
    return RemoteStores.open(place, server.options());
  }

  private List<List<Object>> restored(String name, String until) throws IOException {
    Path directory = folder.resolve(name);
    database.run("RESTORE DATABASE FROM '" + place + "' TO '" + directory + "'" + until);
    try (TestDatabase again = TestDatabase.open(directory, server)) {
      assertEquals(List.of(), again.rows("CHECK DATABASE"));
      return again.rows(SUM);
    }
  }

  @Test
  void backupsGrowAndAreRestored() throws IOException {
    database.run("BACKUP DATABASE TO '" + place + "'");
    List<List<Object>> first = database.rows(SUM);
    database.run("DELETE FROM event WHERE id <= 100", "INSERT INTO event VALUES (-7, 1)");
    server.takeRequests();
    database.run("BACKUP DATABASE TO '" + place + "/'");
    assertFalse(
        server.takeRequests().stream()
            .anyMatch(one -> one.startsWith("HEAD") && one.contains(".seg")),
        "what is there is known from one list");
    database.run("BACKUP VERIFY '" + place + "'");
    assertEquals(database.rows(SUM), restored("newest", ""));
    assertEquals(List.of(List.of(10000L, 50_005_000L)), first);
    try (RemoteStore store = store()) {
      assertTrue(store.exists("BACKUP-00000002.json"));
      assertFalse(store.exists("UNFINISHED"));
    }
  }

  @Test
  void rowsInATierOfABucketAreInTheBackupToo() throws IOException {
    database.run(
        "CREATE TIER archive WITH (location = '" + place + "-rows')",
        "ALTER TABLE event SET TIER archive WHERE kind = 1",
        "BACKUP DATABASE TO '" + place + "'");
    List<List<Object>> all = database.rows(SUM);
    database.run("ALTER TABLE event SET TIER HOT", "CHECKPOINT");
    server.takeRequests();
    assertEquals(all, restored("again", ""));
    assertFalse(server.takeRequests().stream().anyMatch(one -> one.contains("-rows")));
  }

  @Test
  void damageIsFoundAndNamed() {
    database.run("BACKUP DATABASE TO '" + place + "'");
    String name;
    try (RemoteStore store = store()) {
      name = store.list().stream().filter(one -> one.endsWith(".seg")).findFirst().orElseThrow();
      byte[] bytes = new byte[(int) store.sizeBytes(name)];
      store.getRange(name, 0, bytes.length).get(bytes);
      bytes[bytes.length / 3] ^= 4;
      store.put(name, new StoredImage.InMemory(bytes));
    }
    for (String sql :
        List.of(
            "BACKUP VERIFY '" + place + "'",
            "RESTORE DATABASE FROM '" + place + "' TO '" + folder.resolve("no") + "'")) {
      DatabaseException damage = database.fails(sql);
      assertEquals(SqlState.DATA_CORRUPTED, damage.state());
      assertTrue(String.valueOf(damage.getMessage()).contains(place + "/" + name), sql);
    }
    assertFalse(Files.exists(folder.resolve("no")));
  }

  @Test
  void anInterruptedBackupIsNoneAndCanBeTakenAgain() throws IOException {
    server.fail(Fault.AWAY, request -> request.startsWith("PUT") && request.contains("/bases/"));
    assertEquals(SqlState.IO_ERROR, database.fails("BACKUP DATABASE TO '" + place + "'").state());
    server.fail(Fault.NONE);
    assertEquals(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        database.fails("BACKUP VERIFY '" + place + "'").state());
    // The answer to the last step is lost, and that step is taken again.
    int[] lost = {0};
    server.fail(
        Fault.LOST_ANSWER, request -> request.contains("BACKUP-00000001") && lost[0]++ == 0);
    database.run("BACKUP DATABASE TO '" + place + "'");
    server.fail(Fault.NONE);
    assertEquals(database.rows(SUM), restored("again", ""));
  }

  @Test
  void anOldListHidesNothing() throws IOException {
    database.run("BACKUP DATABASE TO '" + place + "'", "INSERT INTO event VALUES (-7, 1)");
    try (RemoteStore store = store()) {
      assertFalse(store.list().isEmpty()); // This answer is given from now on.
    }
    server.fail(Fault.OLD_LIST);
    database.run("BACKUP DATABASE TO '" + place + "'", "INSERT INTO event VALUES (-8, 1)");
    database.run("BACKUP DATABASE TO '" + place + "'", "BACKUP VERIFY '" + place + "'");
    server.fail(Fault.NONE);
    assertEquals(database.rows(SUM), restored("again", ""));
  }

  @Test
  void theBackupOfAnotherDatabaseIsLeftAlone() throws IOException {
    database.run("BACKUP DATABASE TO '" + place + "'");
    try (TestDatabase other = TestDatabase.open(folder.resolve("other"), server)) {
      assertEquals(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          other.fails("BACKUP DATABASE TO '" + place + "'").state());
    }
    try (RemoteStore store = RemoteStores.open(place + "-full", server.options())) {
      store.put("letters/a.txt", new StoredImage.InMemory(new byte[1]));
    }
    assertEquals(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        database.fails("BACKUP DATABASE TO '" + place + "-full'").state());
  }

  @Test
  void theFilesThatAnotherNodeSendsAreUploaded() throws IOException {
    Path sent = folder.resolve("sent");
    database.run("BACKUP DATABASE TO '" + sent + "'");
    List<String> received =
        BackupLocation.use(
            new LocalDisk(), place, server.options(), (disk, root) -> receive(sent, disk, root));
    assertTrue(received.stream().anyMatch(name -> name.endsWith(".seg")));
    database.run("BACKUP VERIFY '" + place + "'");
    assertEquals(database.rows(SUM), restored("received", ""));
  }

  /** Passes on the files of a local backup, and returns their names. */
  private static List<String> receive(Path sent, Disk disk, Path root) {
    Encryption none = Encryption.found(new LocalDisk(), sent, "", false);
    try (ReceivedBackup backup = new ReceivedBackup(none, disk, root, (_, _) -> {});
        Stream<Path> files = Files.walk(sent)) {
      List<String> names =
          files.filter(Files::isRegularFile).map(file -> sent.relativize(file).toString()).toList();
      for (String name : names) {
        backup.write(name, 0, Files.readAllBytes(sent.resolve(name)), true);
      }
      backup.complete();
      return names;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void backupsWithShardsGrowAndAreRestored() throws IOException {
    database.run("ALTER DATABASE ADD SHARDS 2", "ALTER TABLE event SET DISTRIBUTED BY (id)");
    for (int kind = 0; kind < 2; kind++) {
      database.run(
          "DELETE FROM event WHERE kind = " + kind,
          "BACKUP DATABASE TO '" + place + "'",
          "BACKUP VERIFY '" + place + "'");
      assertEquals(database.rows(SUM), restored("sharded" + kind, ""));
    }
  }
}
