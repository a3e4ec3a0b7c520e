package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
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
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dropping a schema makes its rows unreadable wherever they were, and leaves all others alone. */
@Tag("long")
class SchemaKeysTest {
  private static final TableDefinition TENANT = table(11, "tenant");
  private static final TableDefinition OTHER = table(12, "other");
  private static final TableDefinition MAIN = table(13, "main");
  private static final int ROWS = 1500;

  @TempDir Path folder;
  private Path keyFile;

  private static TableDefinition table(long id, String schema) {
    return Tables.table(id, "person")
        .in(schema)
        .with("id!", DataType.INTEGER)
        .with("name!", DataType.VARCHAR)
        .key(0)
        .define();
  }

  /** A text that stands in rows of one schema alone, in no name of a file. */
  private static String text(TableDefinition table) {
    return "Sonnenschein of " + table.name().schema().toUpperCase(Locale.ROOT);
  }

  @BeforeEach
  void makeKey() throws IOException {
    keyFile = folder.resolve("master.key");
    byte[] key = new byte[32];
    new Random(7).nextBytes(key);
    Files.writeString(keyFile, HexFormat.of().formatHex(key));
  }

  private StorageEngine open(String name) {
    return open(name, new LocalDisk());
  }

  private StorageEngine open(String name, Disk disk) {
    StorageOptions options =
        new StorageOptions(
            folder.resolve(name), true, Durability.OFF, 10, 1024, null, false, Clock.systemUTC());
    return DatabaseFiles.open(
        options.with(OperationOptions.defaults().withEncryptionKey(keyFile.toString())),
        new NoDerivedIndexes(),
        disk);
  }

  private static void insert(StorageEngine engine, TableDefinition table, int from, int to) {
    Object[][] rows = new Object[to - from][];
    for (int i = from; i < to; i++) {
      rows[i - from] = row(i, text(table) + i);
    }
    Tables.insert(engine, table, rows);
  }

  private static void change(StorageEngine engine, CatalogChange... changes) {
    try (Transaction transaction = Tables.begin(engine)) {
      for (CatalogChange change : changes) {
        transaction.change(change);
      }
      transaction.commit();
    }
  }

  private static void drop(StorageEngine engine) {
    change(
        engine,
        new CatalogChange.DropTable(TENANT.id()),
        new CatalogChange.DropSchema(TENANT.name().schema(), true));
  }

  /** Rows of three schemas in segments of two tiers, with end marks, and in the log. */
  private static void fill(StorageEngine engine) {
    change(
        engine,
        new CatalogChange.CreateSchema("tenant"),
        new CatalogChange.CreateSchema("other"),
        new CatalogChange.CreateTable(TENANT),
        new CatalogChange.CreateTable(OTHER),
        new CatalogChange.CreateTable(MAIN));
    for (TableDefinition table : List.of(TENANT, OTHER, MAIN)) {
      insert(engine, table, 0, ROWS);
    }
    engine.checkpoint();
    for (TableDefinition table : List.of(TENANT, OTHER, MAIN)) {
      RowIdSet rowIds = new RowIdSet();
      try (Transaction transaction = Tables.begin(engine)) {
        Tables.scan(transaction, table, 0, ScanRequest.ROW_ID).stream()
            .filter(values -> (Long) values.get(0) % 2 == 0)
            .forEach(values -> rowIds.add((Long) values.get(1)));
      }
      engine.moveToTier(table, rowIds, Tier.COLD, moved -> {});
    }
    try (Transaction transaction = Tables.begin(engine)) {
      for (TableDefinition table : List.of(TENANT, OTHER, MAIN)) {
        Tables.delete(transaction, table, 5);
        Tables.insert(transaction, table, row(ROWS, text(table)));
      }
      transaction.commit(); // Over three schemas at once.
    }
    engine.checkpoint();
    for (TableDefinition table : List.of(TENANT, OTHER, MAIN)) {
      insert(engine, table, ROWS + 1, ROWS + 101);
    }
  }

  private static int count(StorageEngine engine, TableDefinition table) {
    return Tables.scan(engine, table).size();
  }

  private static void assertFull(StorageEngine engine, TableDefinition... tables) {
    for (TableDefinition table : tables) {
      assertEquals(ROWS + 100, count(engine, table), table.name().toString());
    }
    assertEquals(List.of(), engine.check().problems());
  }

  private BackupReport restore(String to) {
    return BackupLocation.read(
        new LocalDisk(),
        folder.resolve("backup").toString(),
        RemoteOptions.defaults(),
        keyFile.toString(),
        (files, path) -> {
          BackupReport verified = BackupVerifier.verify(files, path, (done, total) -> {});
          BackupReport restored =
              BackupRestore.restore(
                  files,
                  new BackupRestore.Request(path, folder.resolve(to), List.of(), null, true),
                  (done, total) -> {});
          assertTrue(restored.lostSchemas().containsAll(verified.lostSchemas()));
          return restored;
        });
  }

  /** Whether whoever has all keys that there are finds a text in a folder. */
  private boolean finds(String text, Path place) throws IOException {
    Encryption keys = Encryption.of(new LocalDisk(), place, keyFile.toString(), false);
    List<byte[]> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(place)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.add(Files.readAllBytes(file));
        if (file.toString().endsWith(".log")) {
          LogReader.readFile(
              keys.stored(), file, frame -> all.add(keys.open(frame.content()).payload()));
        } else if (keys.lostSchema(file) == null) {
          all.add(read(keys.disk(), file));
        }
      }
    }
    return all.stream()
        .anyMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains(text));
  }

  private static byte[] read(Disk disk, Path file) throws IOException {
    return disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
  }

  private Path copy(String from, String to) throws IOException {
    Path source = folder.resolve(from);
    Path target = folder.resolve(to);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Path its = target.resolve(source.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(its);
        } else {
          Files.copy(file, its, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    return target;
  }

  private void delete(String name) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve(name))) {
      files
          .sorted(Comparator.reverseOrder())
          .forEach(file -> {
            try {
              Files.delete(file);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    }
  }

  @Test
  void nobodyReadsADroppedSchemaInBackupsAndOldCopies() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
      engine.sync();
      copy("db", "old");
      for (String place : List.of("backup", "old")) {
        assertTrue(finds(text(TENANT), folder.resolve(place)), place);
      }
      drop(engine);
      assertFull(engine, OTHER, MAIN);
    }
    for (String place : List.of("backup", "old", "db")) {
      assertFalse(finds(text(TENANT), folder.resolve(place)), place);
      assertTrue(finds(text(OTHER), folder.resolve(place)), place);
      assertTrue(finds(text(MAIN), folder.resolve(place)), place);
    }
    assertEquals(List.of("tenant"), restore("restored").lostSchemas());
    for (String place : List.of("restored", "old")) {
      for (int opening = 0; opening < 2; opening++) {
        try (StorageEngine engine = open(place)) {
          assertFull(engine, OTHER, MAIN);
          // Its definitions are there, and it can be used again.
          assertEquals(opening, count(engine, TENANT), place);
          insert(engine, TENANT, opening, opening + 1);
        }
      }
    }
  }

  @Test
  void aBranchAndItsTemplateEachDestroyTheirOwnKey() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
      engine.branches().writeTo(folder.resolve("one"), () -> {});
      engine.branches().writeTo(folder.resolve("two"), () -> {});
    }
    try (StorageEngine engine = open("one")) {
      drop(engine);
    }
    try (StorageEngine engine = open("db")) {
      assertFull(engine, TENANT, OTHER, MAIN);
      drop(engine);
    }
    try (StorageEngine engine = open("two")) {
      assertFull(engine, TENANT, OTHER, MAIN);
    }
    assertFalse(finds(text(TENANT), folder.resolve("db")));
    assertFalse(finds(text(TENANT), folder.resolve("one")));
  }

  @Test
  void aBranchHasTheKeysOfTheSchemasThatItHas() {
    TableDefinition late = table(14, "late");
    try (StorageEngine engine = open("db")) {
      fill(engine);
      engine
          .branches()
          .writeTo(
              folder.resolve("branch"),
              () -> {
                // Once its first files are linked.
                if (Files.exists(folder.resolve("branch/tables"))
                    && engine.catalog().table(late.id()) == null) {
                  insert(engine, TENANT, 2 * ROWS, 2 * ROWS + 1);
                  drop(engine);
                  change(
                      engine,
                      new CatalogChange.CreateSchema("late"),
                      new CatalogChange.CreateTable(late));
                  insert(engine, late, 0, ROWS + 100);
                  engine.checkpoint();
                }
              });
    }
    try (StorageEngine engine = open("branch")) {
      assertFull(engine, OTHER, MAIN, late);
      assertFalse(engine.catalog().schemas().contains("tenant"));
    }
  }

  @Test
  void aBranchEncryptsThePlainFilesThatItWasGiven() throws IOException {
    try (StorageEngine plain =
        DatabaseFiles.open(StorageOptions.at(folder.resolve("db")), new NoDerivedIndexes())) {
      fill(plain);
    }
    try (StorageEngine engine = open("db")) {
      engine
          .branches()
          .writeTo(
              folder.resolve("branch"),
              () -> {
                boolean more = Files.exists(folder.resolve("branch/tables"));
                while (more) {
                  more = engine.encryptNext();
                }
              });
      assertFull(engine, TENANT, OTHER, MAIN);
    }
    try (StorageEngine engine = open("branch")) {
      boolean more = true;
      while (more) {
        more = engine.encryptNext();
      }
      assertFull(engine, TENANT, OTHER, MAIN);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".seg")).toList()) {
        assertTrue(
            Files.readString(file, StandardCharsets.ISO_8859_1).startsWith("PXSF"), file::toString);
      }
    }
  }

  @Test
  void aSchemaThatIsMadeDuringABackupHasItsKeyInIt() {
    try (StorageEngine engine = open("db")) {
      change(engine, new CatalogChange.CreateTable(MAIN));
      insert(engine, MAIN, 0, ROWS);
      engine.backup(
          folder.resolve("backup"),
          (done, total) -> {
            if (engine.catalog().table(TENANT.id()) == null) {
              change(
                  engine,
                  new CatalogChange.CreateSchema("tenant"),
                  new CatalogChange.CreateTable(TENANT));
              insert(engine, TENANT, 0, 10);
            }
          });
    }
    assertEquals(List.of(), restore("restored").lostSchemas());
    try (StorageEngine engine = open("restored")) {
      assertEquals(10, count(engine, TENANT));
    }
  }

  @Test
  void whatIsRolledBackDestroysNothing() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(new CatalogChange.DropTable(TENANT.id()));
        transaction.change(new CatalogChange.DropSchema("tenant", true));
        transaction.rollback();
      }
    }
    try (StorageEngine engine = open("db")) {
      assertFull(engine, TENANT, OTHER, MAIN);
    }
  }

  /** The drop is durable, but the part of the key could not be destroyed, or that not be noted. */
  @Test
  void aKeyIsDestroyedAfterACrashBetweenAnyTwoSteps() throws IOException {
    Path parts = folder.resolve("master.key.schemas");
    Path away = folder.resolve("away");
    byte[] doomed;
    try (StorageEngine engine = open("db")) {
      fill(engine);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
      Files.move(parts, away);
      drop(engine);
      doomed = Files.readAllBytes(folder.resolve("db/ENCRYPTION.json"));
      copy("db", "crashed");
    }
    delete("db");
    Files.move(away, parts);
    assertTrue(finds(text(TENANT), folder.resolve("backup")));
    for (int opening = 0; opening < 2; opening++) {
      copy("crashed", "db");
      Files.write(folder.resolve("db/ENCRYPTION.json"), doomed);
      try (StorageEngine engine = open("db")) {
        assertFull(engine, OTHER, MAIN);
        assertFalse(engine.catalog().schemas().contains("tenant"));
      }
      assertFalse(finds(text(TENANT), folder.resolve("backup")));
      delete("db");
    }
  }

  @Test
  void aSchemaThatIsMadeAgainHasAnotherKey() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
      TableDefinition again = table(20, "tenant");
      change(
          engine,
          new CatalogChange.DropTable(TENANT.id()),
          new CatalogChange.DropSchema("tenant", true),
          new CatalogChange.CreateSchema("tenant"),
          new CatalogChange.CreateTable(again));
      insert(engine, again, 0, ROWS + 100);
      engine.checkpoint();
      assertFalse(finds(text(TENANT), folder.resolve("backup")));
      assertTrue(finds(text(TENANT), folder.resolve("db")));
    }
    try (StorageEngine engine = open("db")) {
      assertFull(engine, table(20, "tenant"), OTHER, MAIN);
    }
  }

  @Test
  void aCopyAndARestoredDatabaseDestroyTheirOwnKeysAlone() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
    }
    copy("db", "copy");
    assertEquals(List.of(), restore("restored").lostSchemas());
    for (String name : List.of("copy", "restored")) {
      try (StorageEngine engine = open(name)) {
        assertFull(engine, TENANT, OTHER, MAIN);
        drop(engine);
      }
    }
    try (StorageEngine engine = open("db")) {
      assertFull(engine, TENANT, OTHER, MAIN);
    }
    Files.move(folder.resolve("db"), folder.resolve("moved"));
    try (StorageEngine engine = open("moved")) {
      assertFull(engine, TENANT, OTHER, MAIN);
      drop(engine);
    }
    assertFalse(finds(text(TENANT), folder.resolve("backup")));
  }

  /** A copy has to note that it is one before it may destroy anything. */
  @Test
  void aCopyWithoutRoomForItsKeysOpensAndDropsNothing() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
    }
    copy("db", "copy");
    Disk full =
        new ForwardingDisk(new LocalDisk()) {
          @Override
          public DiskFile create(Path file) throws IOException {
            if (file.toString().contains("ENCRYPTION.json")) {
              throw new IOException("No space left on device");
            }
            return super.create(file);
          }
        };
    try (StorageEngine engine = open("copy", full)) {
      assertFull(engine, TENANT, OTHER, MAIN);
      DatabaseException refused = assertThrows(DatabaseException.class, () -> drop(engine));
      assertEquals(SqlState.DISK_FULL, refused.state());
      assertFull(engine, TENANT);
    }
    try (StorageEngine engine = open("db")) {
      assertFull(engine, TENANT, OTHER, MAIN);
    }
  }

  /** What a database holds whose schemas had no keys gets them in the background. */
  @Test
  void schemasWithoutKeysGetThemOnceThereIsAPlaceForThem() throws IOException {
    Path parts = Files.createFile(folder.resolve("master.key.schemas")); // No folder can be here.
    try (StorageEngine engine = open("db")) {
      fill(engine);
      assertTrue(engine.encryption().complete());
    }
    assertTrue(Files.readString(folder.resolve("db/ENCRYPTION.json")).contains(": 1,"));
    Files.delete(parts);
    try (StorageEngine engine = open("db")) {
      assertFull(engine, TENANT, OTHER, MAIN);
      assertFalse(engine.encryption().complete());
      while (engine.encryptNext()) {
        assertNotNull(engine.encryption());
      }
      assertTrue(engine.encryption().complete());
      assertFull(engine, TENANT, OTHER, MAIN);
      engine.backup(folder.resolve("backup"), (done, total) -> {});
      engine.sync();
      copy("db", "old");
      drop(engine);
    }
    for (String place : List.of("backup", "old", "db")) {
      assertFalse(finds(text(TENANT), folder.resolve(place)), place);
    }
  }

  @Test
  void aLostPartIsToldFromADestroyedOneAndNothingIsWritten() throws IOException {
    try (StorageEngine engine = open("db")) {
      fill(engine);
    }
    Path parts = folder.resolve("master.key.schemas");
    Files.move(parts, folder.resolve("elsewhere"));
    DatabaseException refused = assertThrows(DatabaseException.class, () -> open("db").close());
    assertEquals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, refused.state());
    assertTrue(String.valueOf(refused.getMessage()).contains(parts.toString()));
    Files.move(folder.resolve("elsewhere"), parts);
    try (StorageEngine engine = open("db")) {
      assertFull(engine, TENANT, OTHER, MAIN);
    }
    // Whoever has lost a part gives up its schema by an empty file.
    try (Stream<Path> files = Files.list(parts)) {
      Files.write(files.findFirst().orElseThrow(), new byte[0]);
    }
    try (StorageEngine engine = open("db")) {
      assertFull(engine, MAIN);
      assertEquals(ROWS + 100, count(engine, TENANT) + count(engine, OTHER));
    }
  }
}
