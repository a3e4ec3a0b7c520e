package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.HotMemory.Overflow;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.OpenMappings;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sorted keys that outlive the process: one key is a number, the other a text. */
@Tag("long")
class KeyFilesTest {
  private static final int ROWS = 30_000;
  private static final int BATCH = 1_000;
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("code", DataType.VARCHAR)
          .key(0)
          .unique(1)
          .define();

  @TempDir private Path folder;

  /** What should be there: the version of each row's code. */
  private final TreeMap<Long, Integer> rows = new TreeMap<>();

  private long nextId;

  /** With so little memory that the keys of {@link #ROWS} rows do not fit. */
  private static StorageEngine openWithShards(Path path) {
    return DatabaseFiles.open(
        new StorageOptions(path, true, Durability.OFF, 10, 8_192, null, false, Clock.systemUTC())
            .with(new HotMemory(2 << 20, Overflow.FREEZE)),
        new NoDerivedIndexes());
  }

  private static StorageDatabase open(Path path) {
    return ((ShardedEngine) openWithShards(path)).shard(0);
  }

  private static Object[] row(long id, int version) {
    return Tables.row(id, "code " + id + "." + version);
  }

  private void insert(StorageEngine engine, int count) {
    try (Transaction transaction = Tables.begin(engine)) {
      for (int from = 0; from < count; from += BATCH) {
        List<Object[]> some = new ArrayList<>();
        for (int i = from; i < Math.min(count, from + BATCH); i++) {
          rows.put(nextId, 0);
          some.add(row(nextId++, 0));
        }
        var unused = Tables.insert(transaction, TABLE, some.toArray(Object[][]::new));
      }
      transaction.commit();
    }
  }

  private void change(StorageEngine engine, Random random) {
    try (Transaction transaction = Tables.begin(engine)) {
      for (long id : List.copyOf(rows.keySet())) {
        if (random.nextInt(20) != 0) {
          continue;
        } else if (random.nextBoolean()) {
          Tables.delete(transaction, TABLE, id);
          rows.remove(id);
        } else {
          int version = rows.merge(id, 1, Integer::sum);
          Tables.update(transaction, TABLE, id, row(id, version));
        }
      }
      transaction.commit();
    }
  }

  /** Every row is found by both keys, and none that is gone is in the way of a new one. */
  private void check(StorageEngine engine) {
    assertEquals(List.of(), engine.check().problems());
    assertEquals(rows.size(), Tables.scan(engine, TABLE).size());
    if (!rows.isEmpty()) {
      DatabaseException failure =
          assertThrows(
              DatabaseException.class,
              () ->
                  Tables.insert(
                      engine,
                      TABLE,
                      Tables.row(-1L, row(rows.firstKey(), rows.get(rows.firstKey()))[1])));
      assertEquals(SqlState.UNIQUE_VIOLATION, failure.state());
    }
    for (long id = 0; id < nextId; id += 1 + nextId / 50) {
      if (!rows.containsKey(id)) {
        Tables.insert(engine, TABLE, row(id, 0));
        rows.put(id, 0);
      }
    }
  }

  private static List<Path> files(Path database) throws IOException {
    try (Stream<Path> files = Files.list(database.resolve("keys"))) {
      return files.filter(file -> file.toString().endsWith(".run")).sorted().toList();
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = 1)
  void afterAnyEndTheKeysAreThoseOfTheRows(long seed) throws IOException {
    Random random = new Random(seed);
    Path path = folder.resolve("db");
    StorageDatabase engine = open(path);
    try {
      Tables.create(engine, TABLE);
      for (int step = 0; step < 10; step++) {
        switch (random.nextInt(6)) {
          case 0, 1 -> insert(engine, random.nextInt(2 * ROWS));
          case 2 -> change(engine, random);
          case 3 -> {
            engine.checkpoint();
            engine.maintenance().saveKeys();
            engine.maintenance().saveKeys(); // They are settled now.
          }
          case 4 -> {
            engine.close();
            engine = open(path);
          }
          default -> {
            Path crashed = folder.resolve("crashed" + step);
            copy(path, crashed);
            engine.close();
            path = crashed;
            engine = open(path);
          }
        }
        check(engine);
      }
    } finally {
      engine.close();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void afterAnyEndTheKeysAreThoseOfTheRowsWithMoreSeeds(long seed) throws IOException {
    afterAnyEndTheKeysAreThoseOfTheRows(seed);
  }

  private Path loaded(String name) {
    Path path = folder.resolve(name);
    try (StorageEngine engine = open(path)) {
      Tables.create(engine, TABLE);
      insert(engine, 2 * ROWS);
    }
    return path;
  }

  @Test
  void anOpeningTakesThemAsTheyAre() throws IOException {
    Path path = loaded("db");
    List<Path> written = files(path);
    assertTrue(written.size() >= 2, written::toString);
    try (StorageEngine engine = open(path)) {
      check(engine);
    }
    assertEquals(written, files(path));
    try (StorageEngine engine = open(path)) {
      insert(engine, 3 * ROWS);
    }
    assertNotEquals(written, files(path));
  }

  @Test
  void aBranchSharesThemAndTheTemplateNeverWritesIntoThem() throws IOException {
    Path path = loaded("db");
    Path branch = folder.resolve("branch");
    try (StorageEngine engine = openWithShards(path)) {
      engine.branches().writeTo(branch, () -> {});
    }
    List<Path> shared = files(branch);
    assertTrue(shared.size() >= 2, shared::toString);
    List<byte[]> contents = new ArrayList<>();
    for (Path file : shared) {
      assertTrue(Files.isSameFile(file, path.resolve(branch.relativize(file))));
      contents.add(Files.readAllBytes(file));
    }

    // Without its list the template numbers its files from the start again.
    Files.delete(path.resolve("keys/keys.json"));
    try (StorageEngine engine = open(path)) {
      Tables.insert(engine, TABLE, row(-5, 0));
    }
    for (int i = 0; i < shared.size(); i++) {
      assertArrayEquals(contents.get(i), Files.readAllBytes(shared.get(i)));
    }
    try (StorageEngine engine = open(branch)) {
      check(engine);
    }
    assertEquals(shared, files(branch));
  }

  /** Ids of rows that were not durable are given to other rows after a crash. */
  @Test
  void onlyKeysFromBeforeTheLogWasSyncedAreKept() throws IOException {
    Path path = loaded("db");
    try (StorageDatabase engine = open(path)) {
      KeyFiles files =
          new KeyFiles(
              Encryption.none(new LocalDisk()),
              path,
              new KeyMappings(new OpenMappings(), engine.state().snapshots()),
              ManifestFile.read(new LocalDisk(), path));
      long below = below(engine);
      files.save(engine.state().tables(), () -> insert(engine, 3 * ROWS));
      assertNotEquals(below, below(engine));
      String list = Files.readString(path.resolve("keys").resolve("keys.json"));
      assertTrue(list.contains(Long.toString(below)), list);
      assertFalse(list.contains(Long.toString(below(engine))), list);
    }
  }

  /** An opening takes only keys of rows that are in segments: others come from the log again. */
  @Test
  void rowsWhoseKeysAreKeptGetIntoSegmentsFirst() throws IOException {
    try (StorageDatabase engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      insert(engine, 3 * ROWS);
      assertTrue(below(engine) > engine.state().table(TABLE.id()).frozenBelow());
      engine.maintenance().saveKeys();
      assertTrue(below(engine) <= engine.state().table(TABLE.id()).frozenBelow());
    }
  }

  private static long below(StorageDatabase engine) {
    return engine
        .state()
        .table(TABLE.id())
        .keys()
        .all()
        .getFirst()
        .index()
        .ordered()
        .files()
        .below();
  }

  /** The runs of version 1 are sorted by hashes, and those of version 2 are not packed. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void filesOfOlderVersionsAreReplaced(int version) throws IOException {
    Path path = loaded("db");
    Path list = path.resolve("keys").resolve("keys.json");
    String current = Files.readString(list);
    String older =
        current
            .replace("\"formatVersion\": 3", "\"formatVersion\": " + version)
            .replace("\"runs\"", version == 1 ? "\"maxKey\": 0, \"runs\"" : "\"runs\"");
    assertTrue(older.contains("\"formatVersion\": " + version), older);
    Files.writeString(list, older);
    for (Path file : files(path)) {
      Files.write(file, new byte[(int) Files.size(file)]);
    }
    try (StorageEngine engine = open(path)) {
      check(engine);
    }
    assertTrue(Files.readString(list).contains("\"formatVersion\": 3"));
  }

  /** Up to release fa9bea57, JSONB had the keys of its text. */
  @Test
  void keysOfJsonbByItsSpellingAreSortedAgain() throws IOException {
    TableDefinition table =
        Tables.table(1, "t")
            .with("text", DataType.VARCHAR)
            .with("json", DataType.JSONB)
            .unique(0)
            .unique(1)
            .define();
    Path path = folder.resolve("db");
    try (StorageEngine engine = open(path)) {
      Tables.create(engine, table);
      for (int from = 0; from < 2 * ROWS; from += BATCH) {
        Tables.insert(
            engine,
            table,
            IntStream.range(from, from + BATCH)
                .mapToObj(i -> Tables.row("[" + i + ".50]", "[" + i + ".50]"))
                .toArray(Object[][]::new));
      }
    }
    saveKeysOfTextAsThoseOfJsonb(path.resolve("keys").resolve("keys.json"));

    try (StorageEngine engine = open(path);
        Transaction transaction = Tables.begin(engine)) {
      Object[] keys = IntStream.range(0, 2 * ROWS).mapToObj(i -> "[" + i + ".5]").toArray();
      long[] found = new long[keys.length];
      transaction.read(table).lookup(1, Tables.keys(DataType.JSONB, keys), found);
      assertEquals(
          keys.length, Arrays.stream(found).filter(id -> id != TableReader.NO_ROW).count());
      assertEquals(List.of(), engine.check().problems());
    }
  }

  private static void saveKeysOfTextAsThoseOfJsonb(Path list) throws IOException {
    KeyFiles.SavedList saved =
        RecordJson.fromJson(
            JsonText.read(Files.readString(list), "list"), KeyFiles.SavedList.class, "list");
    KeyFiles.SavedIndex text = saved.indexes().indexes().getFirst();
    KeyFiles.SavedIndex json = saved.indexes().indexes().getLast();
    assertEquals(List.of("JSONB (by value)"), json.types());
    KeyFiles.SavedIndexes older =
        new KeyFiles.SavedIndexes(
            saved.indexes().databaseId(),
            List.of(
                new KeyFiles.SavedIndex(
                    json.tableId(),
                    json.columnIds(),
                    List.of("JSONB"),
                    text.below(),
                    text.runs())));
    Files.writeString(
        list,
        JsonText.write(
            RecordJson.toJson(
                new KeyFiles.SavedList(saved.formatVersion(), KeyFiles.crc(older), older))));
  }

  @Test
  void damagedOnesAndThoseOfAnotherDatabaseAreSortedAgain() throws IOException {
    Path path = loaded("db");
    for (Path file : files(path)) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 2] ^= 4;
      Files.write(file, bytes);
    }
    try (StorageEngine engine = open(path)) {
      check(engine);
    }
    rows.clear();
    nextId = 7; // The same row ids have other keys.
    Path other = loaded("other");
    for (Path file : files(other)) {
      Files.delete(file);
    }
    try (Stream<Path> foreign = Files.list(path.resolve("keys"))) {
      for (Path file : (Iterable<Path>) foreign::iterator) {
        Files.copy(
            file,
            other.resolve("keys").resolve(file.getFileName()),
            java.nio.file.StandardCopyOption.REPLACE_EXISTING);
      }
    }
    try (StorageEngine engine = open(other)) {
      check(engine);
    }
  }
}
