package io.phenixdb.storage.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.batch.ColumnBuilder;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.file.ScratchFiles;
import io.phenixdb.storage.type.DataType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRunsTest {
  private static final int ROWS = 60_000;
  private static final int KEYS = 9_000;

  @TempDir Path folder;

  private static ColumnVector[] key(boolean text, long value) {
    ColumnBuilder builder = new ColumnBuilder(text ? DataType.VARCHAR : DataType.BIGINT);
    if (value == 0) {
      builder.appendNull();
    } else if (text) {
      builder.appendString("key" + value);
    } else {
      builder.appendLong(value);
    }
    return new ColumnVector[] {builder.build()};
  }

  /** A search looks into each run, unless keys ascend: there must never be many of them. */
  @ParameterizedTest
  @CsvSource({"1,4", "100,4", "9000,4", "50000,4", "-1,16", "-100,16", "-9000,16", "-50000,16"})
  @Tag("long")
  void runsAreFewHoweverSmallTheLastOneIs(int signed, int most) throws IOException {
    int last = Math.abs(signed);
    int direction = -Integer.signum(signed);
    KeyIndex index = KeyIndex.over(List.of(DataType.BIGINT));
    ScratchFiles files = new ScratchFiles(folder);
    long rowId = 1;
    for (int rows : new int[] {ROWS + last, last, 3 * last}) {
      KeyRunBuilder builder = index.runBuilder(files, 1); // 4,096 entries in each
      for (long end = rowId + rows; rowId < end; rowId++) {
        builder.add(key(false, direction * rowId), 0, rowId);
      }
      index.moveTo(index.runs().with(files, builder, rowId, row -> true));
      List<Long> entries = index.runs().all().stream().map(KeyRun::entries).toList();
      assertEquals(rowId - 1, entries.stream().mapToLong(Long::longValue).sum());
      assertTrue(entries.size() <= most, entries::toString);
    }
  }

  @Test
  void hashesAreThoseOfEarlierReleases() {
    KeyEncoder encoder = new KeyEncoder();
    assertTrue(encoder.encode(key(true, 7), 0));
    assertEquals(0x347968A1D8F8E6AAL, encoder.hash());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anIndexFindsTheSameRowsWhereverTheirKeysAre(boolean text) throws IOException {
    Random random = new Random(5);
    KeyEncoder encoder = new KeyEncoder();
    ScratchFiles files = new ScratchFiles(folder);
    KeyIndex index = KeyIndex.over(List.of(text ? DataType.VARCHAR : DataType.BIGINT));
    Map<Long, List<Long>> model = new HashMap<>();
    long[] values = new long[ROWS + 1];
    long inMemory = 0;
    for (int rowId = 1; rowId <= ROWS; rowId++) {
      values[rowId] = random.nextInt(KEYS) - KEYS / 2;
      index.add(key(text, values[rowId]), 0, encoder, rowId);
      if (values[rowId] != 0) {
        model.computeIfAbsent(values[rowId], ignored -> new ArrayList<>()).addFirst((long) rowId);
      }
      if (rowId % 9_500 == 0) {
        // All but the newest 100 rows go into files, as after a checkpoint.
        long below = rowId - 100;
        KeyRunBuilder builder = index.runBuilder(files, 1 << 20);
        for (long moved = Math.max(1, index.runs().below()); moved < below; moved++) {
          builder.add(key(text, values[(int) moved]), 0, moved);
        }
        index.moveTo(index.runs().with(files, builder, below, id -> true));
        inMemory = index.memoryBytes();
      }
    }
    assertTrue(inMemory < 32 << 10, inMemory + " bytes in memory");
    assertEquals(model.values().stream().mapToLong(List::size).sum(), index.entries());
    for (long value = -KEYS / 2 - 100; value < KEYS / 2 + 100; value++) {
      List<Long> found = new ArrayList<>();
      index.forEach(key(text, value), 0, encoder, found::add);
      assertEquals(model.getOrDefault(value, List.of()), found);
      long newestEven = found.stream().filter(id -> id % 2 == 0).findFirst().orElse(0L);
      assertEquals(newestEven, index.find(key(text, value), 0, encoder, id -> id % 2 == 0));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void mergedFilesLoseTheRowsThatNobodyWants(boolean text) throws IOException {
    ScratchFiles files = new ScratchFiles(folder);
    KeyIndex index = KeyIndex.over(List.of(text ? DataType.VARCHAR : DataType.BIGINT));
    for (int batch = 0; batch < 8; batch++) {
      KeyRunBuilder builder = index.runBuilder(files, 1 << 20);
      for (long rowId = batch * 1_000 + 1; rowId <= batch * 1_000 + 1_000; rowId++) {
        builder.add(key(text, rowId), 0, rowId);
      }
      index.moveTo(index.runs().with(files, builder, batch * 1_000 + 1_001, id -> id % 10 == 0));
    }
    KeyEncoder encoder = new KeyEncoder();
    assertTrue(index.entries() <= 1_000 + 8 * 100, index.entries() + " entries");
    for (long rowId = 10; rowId <= 8_000; rowId += 10) {
      assertEquals(rowId, index.find(key(text, rowId), 0, encoder, id -> true));
    }
  }

  /** Files whose keys ascend from one to the next are copied instead of merged. */
  @Test
  void ascendingKeysAreFoundInJoinedFiles() throws IOException {
    ScratchFiles files = new ScratchFiles(folder);
    KeyIndex index = KeyIndex.over(List.of(DataType.BIGINT));
    long rowId = 1;
    int[] sizes = {3_000, 700, 1, 255, 5_000, 257};
    for (int batch = 0; batch < 5 * sizes.length; batch++) {
      int rows = sizes[batch % sizes.length];
      KeyRunBuilder builder = index.runBuilder(files, 1 << 20);
      for (long end = rowId + rows; rowId < end; rowId++) {
        builder.add(key(false, 7 * rowId), 0, rowId);
      }
      index.moveTo(index.runs().with(files, builder, rowId, id -> id % 100 != 0));
    }
    assertTrue(index.runs().all().size() <= 16, index.runs().all().size() + " runs");
    KeyEncoder encoder = new KeyEncoder();
    for (long id = 1; id < rowId; id++) {
      assertEquals(id, index.find(key(false, 7 * id), 0, encoder, any -> true));
      assertEquals(0, index.find(key(false, 7 * id + 1), 0, encoder, any -> true));
    }
  }
}
