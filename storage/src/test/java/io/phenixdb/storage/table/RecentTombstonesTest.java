package io.phenixdb.storage.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.log.effects.EndedRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RecentTombstonesTest {
  private static List<Long> ids(List<EndedRows> all) {
    List<Long> ids = new ArrayList<>();
    for (EndedRows rows : all) {
      for (long[] rowIds : rows) {
        for (int i = 0; i < rowIds.length; i++) {
          assertTrue(i == 0 || rowIds[i - 1] < rowIds[i]);
          ids.add(rowIds[i]);
        }
      }
    }
    return ids.stream().sorted().toList();
  }

  private static List<Long> flat(Iterable<long[]> commits) {
    List<Long> ids = new ArrayList<>();
    commits.forEach(rowIds -> LongStream.of(rowIds).forEach(ids::add));
    return ids.stream().sorted().toList();
  }

  @Test
  void smallAndLargeCommitsAreFoundAndTakenAsInAModel() {
    Random random = new Random(3);
    RecentTombstones recent = new RecentTombstones();
    TreeMap<Long, long[]> model = new TreeMap<>();
    long nextRowId = 1_000_000;
    for (long now = 1; now <= 40_000; now++) {
      int count = random.nextInt(4_000) == 0 ? 40 : 1 + random.nextInt(3);
      nextRowId -= count;
      long[] rowIds = LongStream.range(nextRowId, nextRowId + count).toArray();
      recent.add(now, EndedRows.of(rowIds));
      model.put(now, rowIds);
      if (random.nextInt(1_000) == 0) {
        long at = now - (random.nextBoolean() ? 0 : random.nextInt(5_000));
        assertEquals(flat(model.tailMap(at, false).values()), ids(recent.since(at)));
        if (random.nextInt(3) == 0) {
          assertEquals(flat(model.headMap(at, true).values()), ids(recent.takeUntil(at)));
          model.headMap(at, true).clear();
        }
      }
    }
    assertEquals(flat(model.values()), ids(recent.takeUntil(Long.MAX_VALUE)));
    assertEquals(List.of(), recent.since(0));
  }
}
