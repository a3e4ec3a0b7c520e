package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.runtime.file.OpenMappings;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class KeyIndexTest {
  @TempDir private Path folder;
  @AutoClose private final OpenMappings mappings = new OpenMappings();

  @ParameterizedTest
  @CsvSource({"true,true", "true,false", "false,true", "false,false"})
  void lookupsAndRangesFindTheRowsOfAModelWhereverTheirKeysAre(boolean text, boolean hashed) {
    Random random = new Random(5);
    ListedRows rows = new ListedRows(text, hashed, new ScratchFiles(folder, mappings));
    TreeMap<Long, List<Long>> model = new TreeMap<>();
    for (int step = 1; step <= 40; step++) {
      for (int i = random.nextInt(step % 4 == 0 ? 5_000 : 20); i >= 0; i--) {
        Long value = random.nextInt(50) == 0 ? null : (Long) random.nextLong(-20_000, 20_000);
        long rowId = rows.add(value);
        if (value != null) {
          model.computeIfAbsent(value, unused -> new ArrayList<>()).add(rowId);
        }
        rows.dead.add(1 + random.nextLong(2 * rowId) / 4);
      }
      if (step % 13 == 0) {
        rows.index.ordered().moveToFiles(rows.below() - 100);
      }
      rows.index.ordered().maintain();
      rows.index.ordered().hashBusyRuns();
      boolean unused = rows.index.sweep();
      long low = random.nextLong(-20_000, 20_000);
      compare(rows, model, low, low + random.nextInt(300), random.nextBoolean());
      compareBatch(rows, model, new Random(step));
    }
  }

  private static void compareBatch(
      ListedRows rows, TreeMap<Long, List<Long>> model, Random random) {
    List<Long> keys = new ArrayList<>(List.of(model.firstKey(), model.lastKey()));
    random.longs(random.nextInt(3_000), -21_000, 21_000).forEach(keys::add);
    if (random.nextBoolean()) {
      Collections.sort(keys);
    }
    List<Long> expected = new ArrayList<>();
    keys.forEach(key -> expected.addAll(model.getOrDefault(key, List.of())));
    keys.add(random.nextInt(keys.size()), null);

    List<Long> found = new ArrayList<>();
    rows.index.forEachOfAll(rows.keys(keys), keys.size(), new KeyEncoder(), found::add);

    for (List<Long> rowIds : List.of(expected, found)) {
      rowIds.removeIf(rows::isDead);
      Collections.sort(rowIds);
    }
    assertEquals(expected, found);
  }

  private static void compare(
      ListedRows rows, TreeMap<Long, List<Long>> model, long low, long high, boolean descending) {
    LongPredicate alive = rowId -> !rows.isDead(rowId);
    List<Long> expected = new ArrayList<>();
    for (long value = low; value <= high; value++) {
      List<Long> ofKey = model.getOrDefault(value, List.of()).stream().filter(alive::test).toList();
      assertEquals(ofKey, rows.found(value).stream().filter(alive::test).toList());
      long first = rows.index.find(rows.key(value), 0, new KeyEncoder(), alive);
      assertEquals(ofKey.isEmpty() ? 0 : ofKey.getLast(), first);
      expected.addAll(ofKey);
    }
    KeyRange range = new KeyRange(rows.encoded(low).before(), rows.encoded(high).after());
    for (int pass = 0; pass < 2; pass++) { // The first one marks dead entries.
      KeyCursor cursor =
          new KeyCursor(rows.index.ordered(), null, List.of(range), descending, alive);
      long[] rowIds = new long[expected.size() + 1];
      int count = cursor.next(rowIds, rowIds.length);
      assertEquals(
          descending ? expected.reversed() : expected,
          Arrays.stream(rowIds, 0, count).boxed().toList());
      if (!rows.type.isCharacter()) {
        assertArrayEquals(
            Arrays.stream(rowIds, 0, count).map(rows::value).toArray(), cursor.firstKeyColumn());
      }
    }
  }

  @Test
  void aCursorDecodesTheFirstKeyColumnUpToSevenBytes() {
    for (int bits = 0; bits < Long.SIZE; bits++) {
      for (long value : new long[] {1L << bits, (1L << bits) - 1, -(1L << bits), ~(1L << bits)}) {
        boolean fits = value >= -(1L << 56) && value < 1L << 56;
        assertArrayEquals(fits ? new long[] {value} : null, firstKeyColumn(value), "of " + value);
      }
    }
    assertArrayEquals(new long[] {191}, firstKeyColumn(191L));
    assertArrayEquals(new long[] {192}, firstKeyColumn(192L));
    assertNull(firstKeyColumn(null));
  }

  private static long @Nullable [] firstKeyColumn(@Nullable Long value) {
    ListedRows rows = new ListedRows(false, false, null);
    rows.add(value);
    KeyCursor cursor =
        new KeyCursor(rows.index.ordered(), null, List.of(KeyRange.ALL), false, rowId -> true);
    assertEquals(1, cursor.next(new long[2], 2));
    return cursor.firstKeyColumn();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRunInAFileCountsEveryRangeAmongRepeatedKeys(boolean text) {
    ListedRows rows = new ListedRows(text, false, new ScratchFiles(folder, mappings));
    int keys = 60;
    for (long value = 0; value < keys; value++) {
      for (int copy = 0; copy < value; copy++) {
        rows.add(value);
      }
    }
    rows.index.ordered().moveToFiles(rows.below());
    for (long low = 0; low <= keys; low++) {
      KeyRange range = new KeyRange(rows.encoded(low).before(), rows.encoded(100L).after());
      assertEquals(LongStream.range(low, keys).sum(), rows.index.ordered().count(List.of(range)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deadVersionsOfARowLeaveTheIndex(boolean text) {
    int live = 100;
    ListedRows rows = new ListedRows(text, true, null);
    for (long rowId = 1; rowId <= 30_000; rowId++) {
      assertEquals(rowId, rows.add(7L));
      rows.dead.add(rowId - live);
      if (rowId % 1_000 == 0) {
        List<Long> found = rows.found(7);
        assertEquals(
            LongStream.rangeClosed(rowId - live + 1, rowId).boxed().toList(),
            found.subList(found.size() - live, found.size()));
        assertTrue(found.size() < 10 * live, () -> found.size() + " versions in the hash table");
        assertTrue(rows.entries() < 3_000, () -> rows.entries() + " versions in the runs");
      }
    }
  }

  @Test
  void deletedKeysAreRemovedOneShardAtATime() {
    ListedRows rows = new ListedRows(false, true, null);
    LongStream.range(0, 9_000).forEach(rows::add);
    rows.index.reserve(41_000);
    LongStream.range(9_000, 50_000).forEach(rows::add);
    LongStream.range(0, 50_000)
        .forEach(value -> assertEquals(List.of(value + 1), rows.found(value)));
    rows.index.ordered().sortNewRows();
    long full = rows.index.memoryBytes();
    LongStream.rangeClosed(11, 50_000).forEach(rows.dead::add);
    assertFalse(rows.index.sweep());
    assertTrue(rows.index.memoryBytes() > full * 3 / 4, "one step sweeps one shard");
    while (!rows.index.sweep()) {
      assertEquals(List.of(10L), rows.found(9));
    }
    rows.index.ordered().maintain();
    assertEquals(10, rows.entries());
    assertTrue(rows.index.memoryBytes() < 4_096, rows.index.memoryBytes() + " bytes");
  }

  @Test
  void noShardGrowsWithinTheRoomThatWasReserved() {
    ListedRows rows = new ListedRows(false, true, null);
    rows.index.reserve(70_000);
    long reserved = rows.index.memoryBytes();
    rows.addAll(LongStream.range(0, 70_000).map(value -> 300 * value).toArray());
    assertEquals(reserved, rows.index.memoryBytes());
    assertEquals(List.of(70_000L), rows.found(300 * 69_999));
  }

  @Test
  void serialKeysTakeNoMemoryAndLeaveWhenTheyAreDead() {
    ListedRows rows = new ListedRows(false, true, null);
    long empty = rows.index.memoryBytes();
    rows.addAll(LongStream.range(0, 40_000).toArray());
    rows.addAll(LongStream.range(40_000, 41_000).toArray());
    rows.addAll(LongStream.range(50_000, 51_000).toArray());
    assertTrue(rows.index.memoryBytes() < empty + 150, "two stretches");
    LongStream.rangeClosed(1, 42_000).forEach(rows.dead::add);
    assertFalse(rows.index.sweep(), "one step looks at a limited number of rows");
    while (!rows.index.sweep()) {
      assertEquals(List.of(), rows.found(0));
    }
    assertEquals(empty, rows.index.memoryBytes());
  }

  @Test
  void keysWithGapsFromSeveralLoadersTakeLessThanAByteEach() {
    ListedRows rows = new ListedRows(false, true, null);
    for (long part = 0; part < 20; part++) {
      for (long loader : new long[] {2_000_000, 0, 1_000_000}) {
        long first = loader + 6_000 * part;
        rows.addAll(LongStream.range(first, first + 6_000).filter(key -> key % 3 == 0).toArray());
      }
    }
    assertTrue(rows.index.memoryBytes() < 120_000);
    assertEquals(List.of(2_002L), rows.found(3));
    assertEquals(List.of(), rows.found(4));
    rows.addAll(new long[] {3, 4});
    assertEquals(List.of(2_002L, 120_001L), rows.found(3).stream().sorted().toList());
    assertEquals(List.of(120_002L), rows.found(4));
  }

  @ParameterizedTest
  @CsvSource({
    "-20000,1",
    "-9223372036854775808,1",
    "9223372036854770807,1",
    "-20001,3",
    "-9223372036854775807,40",
    "9223372036854750000,5",
    "7,200"
  })
  void loadsOfSerialAndOtherKeysAreFoundAsInAModel(long start, int maxStep) {
    Random random = new Random(start);
    ListedRows rows = new ListedRows(false, true, new ScratchFiles(folder, mappings));
    TreeMap<Long, List<Long>> model = new TreeMap<>();
    long next = start;
    for (int step = 1; step <= 60; step++) {
      long[] keys = new long[1 + random.nextInt(700)];
      long first = random.nextInt(4) == 0 ? next - random.nextInt(900) : next + random.nextInt(2);
      int widest = random.nextInt(4) == 0 ? 1 : maxStep;
      Arrays.setAll(keys, i -> i == 0 ? first : keys[i - 1] + 1 + random.nextInt(widest));
      if (random.nextInt(4) == 0) {
        keys[random.nextInt(keys.length)]--;
      }
      next = keys[keys.length - 1] + 1;
      for (int i = 0; i < keys.length; i++) {
        model.computeIfAbsent(keys[i], unused -> new ArrayList<>()).add(rows.below() + i);
      }
      rows.addAll(keys);
      long dying = 1 + random.nextLong(rows.below() - 1);
      LongStream.range(dying, Math.min(rows.below(), dying + 200)).forEach(rows.dead::add);
      if (step % 25 == 0) {
        rows.index.ordered().moveToFiles(rows.below() - 100);
      }
      boolean unused = rows.index.sweep();
    }
    LongPredicate alive = rowId -> !rows.isDead(rowId);
    model.forEach((key, rowIds) -> {
      List<Long> expected = rowIds.stream().filter(alive::test).toList();
      assertEquals(expected, rows.found(key).stream().filter(alive::test).toList());
      assertEquals(
          expected.isEmpty() ? 0 : expected.getLast(),
          rows.index.find(key, new KeyEncoder(), alive));
    });
    for (long key : model.keySet()) {
      assertTrue(model.containsKey(key + 1) || rows.found(key + 1).isEmpty());
    }
  }

  /** A search looks into each run, unless keys ascend: there must never be many of them. */
  @ParameterizedTest
  @CsvSource({"1,4", "100,4", "9000,4", "-1,16", "-100,16", "-9000,16"})
  void filesAreFewHoweverSmallTheLastOneIs(int signed, int most) {
    int last = Math.abs(signed);
    ListedRows rows = new ListedRows(false, false, new ScratchFiles(folder, mappings));
    for (int count : new int[] {40_000 + last, last, 3 * last}) {
      for (int i = 0; i < count; i++) {
        long unused = rows.add(-Integer.signum(signed) * rows.below());
      }
      rows.index.ordered().moveToFiles(rows.below());
      assertEquals(rows.below() - 1, rows.entries());
      assertTrue(rows.index.ordered().files().all().size() <= most);
      assertTrue(rows.index.memoryBytes() < 32 << 10, rows.index.memoryBytes() + " bytes");
    }
    for (long rowId = 1; rowId < rows.below(); rowId += 97) {
      assertEquals(List.of(rowId), rows.found(-Integer.signum(signed) * rowId));
    }
  }

  @Test
  void mergedFilesLoseTheirDeadRows() {
    ListedRows rows = new ListedRows(true, false, new ScratchFiles(folder, mappings));
    for (long value = 1; value <= 8_000; value++) {
      long rowId = rows.add(value);
      rows.dead.add(value % 10 == 0 ? 0 : rowId);
      if (value % 1_000 == 0) {
        rows.index.ordered().moveToFiles(rows.below());
      }
    }
    assertEquals(800, rows.entries());
    assertEquals(List.of(7_990L), rows.found(7_990));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readersFindEveryPublishedKeyWhileTheHashTableGrows(boolean text) {
    ListedRows rows = new ListedRows(text, true, null);
    AtomicLong published = new AtomicLong(rows.add(1L));
    int count = 45_000;
    CompletableFuture<?> reader =
        CompletableFuture.runAsync(() -> {
          Random random = new Random(1);
          for (long limit = 1; limit < count; limit = published.get()) {
            long value = 1 + random.nextLong(limit);
            assertEquals(value, rows.index.find(rows.key(value), 0, new KeyEncoder(), id -> true));
          }
        });
    for (long value = 2; value <= count; value++) {
      published.set(rows.add(value));
    }
    reader.join();
  }
}
