package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.KeyCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Indexes and checkpoints drop the row versions between open snapshots, and keep those that a
 * snapshot sees.
 */
class OldSnapshotsTest {
  private static final int KEYS = 20;
  private static final TableDefinition TABLE =
      Tables.table(1, "counter")
          .with("id!", DataType.INTEGER)
          .with("n!", DataType.BIGINT)
          .key(0)
          .define();

  @TempDir Path folder;
  private StorageDatabase engine;
  private final long[] values = new long[KEYS];

  private record Reader(Transaction transaction, List<Long> expected) {}

  private static StorageDatabase open(Path path) {
    StorageEngine engine =
        DatabaseFiles.open(
            new StorageOptions(
                path, true, Durability.OFF, 10, 8_192, null, false, Clock.systemUTC()),
            new NoDerivedIndexes());
    return ((ShardedEngine) engine).shard(0);
  }

  @BeforeEach
  void fill() {
    engine = open(folder);
    Tables.create(engine, TABLE);
    for (int key = 0; key < KEYS; key++) {
      Tables.insert(engine, TABLE, row(key, 0L));
    }
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private void increment(int key) {
    try (Transaction transaction = Tables.begin(engine)) {
      Tables.update(transaction, TABLE, key, key, ++values[key]);
      transaction.commit();
    }
  }

  private Reader idleReader() {
    Reader reader = new Reader(Tables.begin(engine), Arrays.stream(values).boxed().toList());
    check(reader);
    return reader;
  }

  private static void check(Reader reader) {
    assertEquals(
        reader.expected(),
        IntStream.range(0, KEYS)
            .mapToObj(key -> Tables.get(reader.transaction(), TABLE, key).getLast())
            .toList());
    reader.transaction().releaseSnapshot();
  }

  /** Counts the entries of a key, after the growth of another one has pruned the hash table. */
  private int versions(long key) {
    engine.parts().checkpointer().maintainKeys();
    KeyIndex index = engine.state().table(TABLE.id()).keys().all().getFirst().index();
    IntStream.range(0, 1_000).forEach(_ -> increment(KEYS - 1));
    List<Long> rowIds = new ArrayList<>();
    index.find(key, new KeyEncoder(), rowId -> !rowIds.add(rowId));
    return rowIds.size();
  }

  @Test
  void aKeyKeepsOneVersionForEachIdleSnapshot() {
    List<Reader> readers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      readers.add(idleReader());
      IntStream.range(0, 100).forEach(_ -> increment(0));
    }
    assertEquals(4, versions(0));
    readers.forEach(OldSnapshotsTest::check);
    readers.forEach(reader -> reader.transaction().close());
  }

  @Test
  void aCheckpointWritesOneVersionForEachIdleSnapshot() {
    Reader first = idleReader();
    IntStream.range(0, 100).forEach(_ -> increment(0));
    Reader second = idleReader();
    IntStream.range(0, 100).forEach(_ -> increment(0));
    engine.checkpoint();
    assertEquals(KEYS + 2, engine.state().table(TABLE.id()).segments().getFirst().rows());
    check(first);
    check(second);
    assertEquals(
        SqlState.SERIALIZATION_FAILURE,
        assertThrows(DatabaseException.class, () -> Tables.delete(first.transaction(), TABLE, 0))
            .state());
    first.transaction().close();
    Tables.update(second.transaction(), TABLE, 1, 1, ++values[1]);
    second.transaction().commit();
    engine.close();
    engine = open(folder);
    idleReader().transaction().close();
  }

  @Test
  void aScanPassesOnceOverTheRowsThatOnlyAnIdleSnapshotSees() {
    Reader old = idleReader();
    IntStream.range(0, KEYS).forEach(this::increment);
    engine.parts().checkpointer().maintainKeys();
    long now = engine.state().published().timestamp();

    assertEquals(2 * KEYS, examinedAt(now));
    assertEquals(KEYS, examinedAt(now));
    assertEquals(2 * KEYS, examinedAt(old.transaction().snapshotTimestamp()));
    old.transaction().close();
  }

  /** The entries that a scan of the whole index looks at. */
  private int examinedAt(long snapshot) {
    TableStore store = engine.state().table(TABLE.id());
    List<Long> examined = new ArrayList<>();
    KeyCursor cursor =
        new KeyCursor(
                store.keys().all().getFirst().index().ordered(),
                null,
                List.of(KeyRange.ALL),
                false,
                rowId -> examined.add(rowId) && store.visible(rowId, snapshot))
            .asOf(snapshot);
    assertEquals(KEYS, cursor.next(new long[100], 100));
    return examined.size();
  }

  @Test
  void compactionFreesTheDiskBehindAnIdleSnapshot() throws IOException {
    engine.checkpoint();
    Reader old = idleReader();
    for (int round = 0; round < 30; round++) {
      IntStream.range(0, KEYS).forEach(this::increment);
      engine.checkpoint();

      check(old);
    }
    List<Segment> segments = engine.state().table(TABLE.id()).segments();
    assertTrue(segments.stream().mapToLong(Segment::rows).sum() <= 3 * KEYS);
    try (Stream<Path> files = Files.walk(folder.resolve("tables"))) {
      assertEquals(segments.size(), files.filter(file -> file.toString().endsWith(".seg")).count());
    }
    old.transaction().close();
  }

  @Test
  void aSerializableTransactionStillTellsThatChangesDoNotConcernIt() {
    try (Transaction old = engine.begin(IsolationLevel.SERIALIZABLE, false)) {
      assertEquals(0L, Tables.get(old, TABLE, 1).getLast());
      old.releaseSnapshot();
      IntStream.range(0, 100).forEach(_ -> increment(0));
      engine.checkpoint();
      assertEquals(KEYS + 100, engine.state().table(TABLE.id()).segments().getFirst().rows());
      Tables.update(old, TABLE, 1, 1, ++values[1]);
      old.commit();
    }
    idleReader().transaction().close();
  }

  @Test
  void aTransactionThatWritesAfterAllKeepsLaterVersionsAndFindsItsConflict() {
    try (Transaction old = idleReader().transaction()) {
      IntStream.range(0, 100).forEach(_ -> increment(0));
      Tables.update(old, TABLE, 1, 1, 7L);
      old.releaseSnapshot();
      IntStream.range(0, 10).forEach(_ -> increment(0));
      assertEquals(12, versions(0));
      assertEquals(
          SqlState.SERIALIZATION_FAILURE,
          assertThrows(DatabaseException.class, () -> Tables.delete(old, TABLE, 0)).state());
    }
  }

  @Test
  void randomReadersSeeTheirSnapshotsThroughPruningAndCheckpoints() {
    Random random = new Random(Long.getLong("phenix.seed", 1));
    List<Reader> readers = new ArrayList<>(List.of(idleReader(), idleReader(), idleReader()));
    for (int step = 1; step <= 2_000; step++) {
      increment(random.nextInt(KEYS));
      if (random.nextInt(50) == 0) {
        readers.set(random.nextInt(readers.size()), idleReader()).transaction().close();
      }
      if (random.nextInt(200) == 0) {
        engine.checkpoint();
      }
      if (random.nextInt(10) == 0) {
        engine.parts().checkpointer().maintainKeys();
        readers.forEach(OldSnapshotsTest::check);
      }
    }
    assertEquals(List.of(), engine.check().problems());
    readers.forEach(reader -> reader.transaction().close());
  }
}
