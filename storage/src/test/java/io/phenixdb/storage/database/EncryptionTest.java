package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.database.backup.BackupLocation;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.database.backup.BackupVerifier;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EncryptionTest {
  private static final TableDefinition TABLE =
      Tables.table(1, "patient")
          .with("id!", DataType.INTEGER)
          .with("name!", DataType.VARCHAR)
          .key(0)
          .define();

  private static final String NAME = "Wilhelmine Sonnenschein";

  /** Names, and parts that dictionaries and prefixes would leave of them. */
  private static final List<String> TEXTS = List.of("Wilhelm", "helmine", "Sonnensc", "enschein");

  @TempDir Path folder;
  private Path keyFile;

  @BeforeEach
  void makeKey() throws IOException {
    keyFile = folder.resolve("master.key");
    Files.writeString(keyFile, "# keys of a test\n" + newKey());
  }

  private static String newKey() {
    byte[] key = new byte[32];
    new Random(System.nanoTime()).nextBytes(key);
    return Base64.getEncoder().encodeToString(key) + "\n";
  }

  private StorageEngine open(String name, String key) {
    return DatabaseFiles.open(
        new StorageOptions(
                folder.resolve(name),
                true,
                Durability.OFF,
                10,
                1024,
                null,
                false,
                Clock.systemUTC())
            .with(OperationOptions.defaults().withEncryptionKey(key)),
        new NoDerivedIndexes());
  }

  private static void insert(StorageEngine engine, int from, int to) {
    Object[][] rows = new Object[to - from][];
    for (int i = from; i < to; i++) {
      rows[i - from] = row(i, NAME + (i % 2 == 0 ? "" : i));
    }
    Tables.insert(engine, TABLE, rows);
  }

  /** Rows in every place that rows can be in. */
  private static void fill(StorageEngine engine) {
    Tables.create(engine, TABLE);
    insert(engine, 0, 3000);
    engine.checkpoint();
    for (Tier tier : List.of(Tier.COLD, Tier.WARM)) {
      RowIdSet rowIds = new RowIdSet();
      try (Transaction transaction = Tables.begin(engine)) {
        for (List<Object> values : Tables.scan(transaction, TABLE, 0, ScanRequest.ROW_ID)) {
          if ((Long) values.get(0) % 3 == tier.ordinal()) {
            rowIds.add((Long) values.get(1));
          }
        }
      }
      engine.moveToTier(TABLE, rowIds, tier, moved -> {});
    }
    try (Transaction transaction = Tables.begin(engine)) {
      Tables.delete(transaction, TABLE, 7);
      transaction.commit();
    }
    engine.checkpoint();
    insert(engine, 5000, 5100);
  }

  private static Map<Long, String> content(StorageEngine engine) {
    assertEquals(List.of(), engine.check().problems());
    Map<Long, String> content = new TreeMap<>();
    try (Transaction transaction = Tables.begin(engine)) {
      for (List<Object> values : Tables.scan(transaction, TABLE, 0, 1)) {
        content.put((Long) values.get(0), String.valueOf(values.get(1)));
      }
    }
    return content;
  }

  /** Files of a folder in which a text stands, in any encoding. */
  private static List<String> readable(Path place) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(place)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String bytes = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        for (String text : TEXTS) {
          for (Charset charset :
              List.of(
                  StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            if (bytes.contains(new String(text.getBytes(charset), StandardCharsets.ISO_8859_1))) {
              found.add(place.relativize(file) + " has " + text + " in " + charset);
            }
          }
        }
      }
    }
    return found;
  }

  private static SqlState refused(Runnable action) {
    return assertThrows(DatabaseException.class, action::run).state();
  }

  private Map<String, Long> files(String name) throws IOException {
    Map<String, Long> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder.resolve(name))) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(file.toString(), Files.getLastModifiedTime(file).toMillis());
      }
    }
    return files;
  }

  @Test
  void nothingOfATableIsReadableInTheDirectoryOrABackup() throws IOException {
    Map<Long, String> expected;
    try (StorageEngine engine = open("db", keyFile.toString())) {
      fill(engine);
      expected = content(engine);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
      assertEquals(List.of(), readable(folder.resolve("db")));
    }
    assertEquals(List.of(), readable(folder.resolve("db")));
    assertEquals(List.of(), readable(folder.resolve("backup")));
    // Where the keys are is known from then on.
    try (StorageEngine engine = open("db", "")) {
      assertEquals(expected, content(engine));
      insert(engine, 6000, 6010);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
    }
    restore("backup", "restored", "");
    assertEquals(List.of(), readable(folder.resolve("restored")));
    try (StorageEngine engine = open("restored", "")) {
      assertEquals(expected.size() + 10, content(engine).size());
    }
  }

  /** The same search finds what a plain database shows. */
  @Test
  void aPlainDatabaseStaysPlain() throws IOException {
    try (StorageEngine engine = open("db", "")) {
      fill(engine);
      assertNull(engine.encryption());
    }
    assertFalse(readable(folder.resolve("db")).isEmpty());
    assertFalse(Files.exists(folder.resolve("db/ENCRYPTION.json")));
  }

  private BackupReport restore(String backup, String to, String key) {
    return BackupLocation.read(
        new LocalDisk(),
        folder.resolve(backup).toString(),
        RemoteOptions.defaults(),
        key,
        (files, path) -> {
          BackupVerifier.verify(files, path, (done, total) -> {});
          return BackupRestore.restore(
              files,
              new BackupRestore.Request(path, folder.resolve(to), List.of(), null),
              (done, total) -> {});
        });
  }

  @Test
  void aWrongOrMissingKeyIsToldAndNothingIsWritten() throws IOException {
    try (StorageEngine engine = open("db", keyFile.toString())) {
      fill(engine);
    }
    Path moved = Files.move(keyFile, folder.resolve("moved.key"));
    Map<String, Long> before = files("db");
    DatabaseException missing = assertThrows(DatabaseException.class, () -> open("db", "").close());
    assertEquals(SqlState.UNDEFINED_FILE, missing.state());
    assertTrue(String.valueOf(missing.getMessage()).contains(keyFile.toString()));
    Files.writeString(keyFile, newKey());
    DatabaseException wrong = assertThrows(DatabaseException.class, () -> open("db", "").close());
    assertEquals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, wrong.state());
    assertTrue(String.valueOf(wrong.getMessage()).contains("encryption_key"));
    Files.writeString(keyFile, "hello");
    assertEquals(SqlState.INVALID_ARGUMENT, refused(() -> open("db", "").close()));
    assertEquals(SqlState.FEATURE_NOT_SUPPORTED, refused(() -> open("db", "kms:x").close()));
    assertEquals(before, files("db"));
    try (StorageEngine engine = open("db", moved.toString())) {
      assertFalse(content(engine).isEmpty());
    }
    try (StorageEngine engine = open("db", "")) {
      assertFalse(content(engine).isEmpty(), "the new place is known");
    }
  }

  @Test
  void anotherMasterKeyTakesOverWithoutWritingData() throws IOException {
    try (StorageEngine engine = open("db", keyFile.toString())) {
      fill(engine);
      assertEquals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, refused(engine::rotateEncryptionKey));
      EncryptionState before = engine.encryption();
      assertNotNull(before);
      String old = Files.readString(keyFile);
      String added = newKey();
      Files.writeString(keyFile, old + added);
      Map<String, Long> files = files("db");
      engine.rotateEncryptionKey();
      EncryptionState after = engine.encryption();
      assertNotNull(after);
      assertNotEquals(before.masterKey(), after.masterKey());
      files.keySet().removeIf(file -> file.endsWith("ENCRYPTION.json"));
      Map<String, Long> now = files("db");
      files.forEach((file, millis) -> assertEquals(millis, now.get(file), file));
      Files.writeString(keyFile, added);
    }
    try (StorageEngine engine = open("db", "")) {
      assertFalse(content(engine).isEmpty());
    }
  }

  @Test
  void anExistingDatabaseIsEncryptedWhileItIsUsedAndAfterEachCrash() throws IOException {
    Map<Long, String> expected;
    try (StorageEngine engine = open("db", "")) {
      fill(engine);
      expected = content(engine);
      engine.backup(folder.resolve("plain"), (done, total) -> {});
    }
    for (int steps = 0; ; steps += 3) {
      StorageEngine engine = open("db", keyFile.toString());
      insert(engine, 7000 + steps, 7001 + steps);
      expected.put(7000L + steps, NAME + (steps % 2 == 0 ? "" : 7000 + steps));
      boolean more = true;
      for (int i = 0; i < steps && more; i++) {
        more = engine.encryptNext();
      }
      assertEquals(expected, content(engine));
      boolean complete = engine.encryption().complete();
      assertEquals(!more, complete);
      engine.close();
      if (complete) {
        break;
      }
    }
    assertEquals(List.of(), readable(folder.resolve("db")));
    try (StorageEngine engine = open("db", "")) {
      assertEquals(expected, content(engine));
      assertEquals(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          refused(() -> engine.backup(folder.resolve("plain"), (done, total) -> {})));
    }
  }

  @Test
  void aFlippedBitIsDetected() throws IOException {
    try (StorageEngine engine = open("db", keyFile.toString())) {
      fill(engine);
    }
    List<Path> segments;
    try (Stream<Path> files = Files.walk(folder.resolve("db"))) {
      segments = files.filter(file -> file.toString().endsWith(".seg")).toList();
    }
    Path file = segments.getFirst();
    byte[] whole = Files.readAllBytes(file);
    whole[whole.length / 2] ^= 1;
    Files.write(file, whole);
    try (StorageEngine engine = open("db", "")) {
      List<String> problems = engine.check().problems();
      assertTrue(problems.getFirst().contains(file.getFileName().toString()), problems::toString);
    } catch (DatabaseException e) {
      assertEquals(SqlState.DATA_CORRUPTED, e.state());
    }
  }
}
