package io.phenixdb.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a bucket has of an encrypted database. */
@ExtendWith(SharedStore.class)
class RemoteEncryptionTest {
  private static final String KEY = "QkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkJCQkI=\n";
  private static final String SUM =
      "SELECT COUNT(*), SUM(id), MIN(note), MAX(note) FROM shop.event";
  private TestStore server;
  private String bucket;

  @TempDir Path folder;

  @BeforeEach
  void begin(TestStore shared) {
    server = shared;
    bucket = "e" + Long.toHexString(System.nanoTime());
    server.createBucket(bucket);
  }

  private TestDatabase open(String name, boolean encrypted) throws IOException {
    Path directory = folder.resolve(name);
    Files.createDirectories(directory);
    Files.writeString(folder.resolve("master.key"), KEY);
    Files.writeString(
        directory.resolve("settings.properties"),
        "s3_endpoint = "
            + server.endpoint()
            + (encrypted ? "\nencryption_key = ../master.key\n" : "\n"));
    return TestDatabase.open(directory, server);
  }

  private static void fill(TestDatabase database) {
    database.run(
        "CREATE SCHEMA shop",
        "CREATE TABLE shop.event (id INT PRIMARY KEY, note VARCHAR)",
        "INSERT INTO shop.event SELECT x, 'Sonnenschein ' || x FROM generate_series(1, 20000) AS g(x)");
  }

  /** Objects and local files in which a name stands. */
  private List<String> readable(Path directory) throws IOException {
    List<String> found = new ArrayList<>();
    try (RemoteStore store = RemoteStores.open("s3://" + bucket, server.options())) {
      for (String name : store.list()) {
        byte[] bytes = new byte[(int) store.sizeBytes(name)];
        store.getRange(name, 0, bytes.length).get(bytes);
        if (new String(bytes, StandardCharsets.ISO_8859_1).contains("onnensch")) {
          found.add(name);
        }
      }
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("onnensch")) {
          found.add(file.toString());
        }
      }
    }
    return found;
  }

  @Test
  void rowsInABucketItsCacheAndBackupsAreEncrypted() throws IOException {
    List<List<Object>> expected;
    try (TestDatabase database = open("db", true)) {
      fill(database);
      expected = database.rows(SUM);
      database.run(
          "CREATE TIER archive WITH (location = 's3://" + bucket + "/rows')",
          "ALTER TABLE shop.event SET TIER archive WHERE id > 100");
      server.takeRequests();
      assertEquals(List.of(List.of("Sonnenschein 777")), database.rows(of(777)));
      assertEquals(1, server.takeRequests().size(), "a lookup costs one request");
      assertEquals(expected, database.rows(SUM));
      database.run(
          "BACKUP DATABASE TO 's3://" + bucket + "/backup'",
          "BACKUP VERIFY 's3://" + bucket + "/backup'",
          "RESTORE DATABASE FROM 's3://"
              + bucket
              + "/backup' TO '"
              + folder.resolve("restored")
              + "'");
      assertEquals(List.of(), database.rows("CHECK DATABASE"));
    }
    assertEquals(List.of(), readable(folder.resolve("db")));
    for (String name : List.of("db", "restored")) {
      try (TestDatabase database = open(name, false)) {
        assertEquals(expected, database.rows(SUM));
      }
    }
    assertEquals(List.of(), readable(folder.resolve("restored")));
  }

  /** What lies in the bucket may have been copied: the rows have to be unreadable there. */
  @Test
  void aDroppedSchemaIsLostInBackupsInTheBucketAndOthersAreNot() throws IOException {
    String restore = "RESTORE DATABASE FROM 's3://" + bucket + "/backup' TO '";
    try (TestDatabase database = open("db", true)) {
      fill(database);
      database.run(
          "CREATE TABLE kept AS SELECT id FROM shop.event",
          "CREATE TIER archive WITH (location = 's3://" + bucket + "/rows')",
          "ALTER TABLE shop.event SET TIER archive",
          "ALTER TABLE kept SET TIER archive",
          "BACKUP DATABASE TO 's3://" + bucket + "/backup'",
          "DROP SCHEMA shop CASCADE",
          "ALTER DATABASE DESTROY ENCRYPTION KEY FOR SCHEMA shop",
          restore + folder.resolve("restored") + "' WITH (destroyed_schemas = 'empty')");
    }
    try (TestDatabase database = open("restored", false)) {
      assertEquals(
          List.of(List.of(0L, 20_000L)),
          database.rows("SELECT (SELECT COUNT(*) FROM shop.event), (SELECT COUNT(*) FROM kept)"));
    }
  }

  private static String of(int id) {
    return "SELECT note FROM shop.event WHERE id = " + id;
  }

  @Test
  void objectsFromBeforeAreReadToo() throws IOException {
    List<List<Object>> expected;
    try (TestDatabase database = open("db", false)) {
      fill(database);
      expected = database.rows(SUM);
      database.run(
          "CREATE TIER archive WITH (location = 's3://" + bucket + "/rows')",
          "ALTER TABLE shop.event SET TIER archive WHERE id > 10000");
    }
    assertFalse(readable(folder.resolve("db")).isEmpty());
    try (TestDatabase database = open("db", true)) {
      assertEquals(expected, database.rows(SUM));
      assertEquals(List.of(), database.rows("CHECK DATABASE"));
      // Moving them encrypts them.
      database.run(
          "ALTER TABLE shop.event SET TIER HOT",
          "ALTER TABLE shop.event SET TIER archive",
          "CHECKPOINT");
      assertEquals(expected, database.rows(SUM));
      assertTrue(
          readable(folder.resolve("db")).stream().noneMatch(name -> name.startsWith("rows/")));
    }
  }
}
