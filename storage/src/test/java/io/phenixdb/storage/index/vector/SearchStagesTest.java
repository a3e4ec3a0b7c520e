package io.phenixdb.storage.index.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SearchStagesTest {
  private static final int ROWS = 600;

  /** Row n has the distance n / 3. A search misses a fifth of the rows, others for each limit. */
  private static VectorMatches search(int limit, long seed) {
    Random random = new Random(seed + limit);
    long[] rowIds =
        LongStream.range(0, ROWS)
            .filter(_ -> limit >= ROWS || random.nextInt(5) > 0)
            .limit(limit)
            .toArray();
    return new VectorMatches(
        rowIds,
        Arrays.stream(rowIds).mapToDouble(row -> (int) row / 3).toArray(),
        rowIds.length,
        0,
        0);
  }

  private static List<Long> first(int k, long seed) {
    VectorMatches found = SearchStages.search(k, limit -> search(limit, seed));
    return Arrays.stream(found.rowIds(), 0, found.count()).boxed().toList();
  }

  @Test
  void aSmallerLimitGivesAPrefixOfALargerOne() {
    for (long seed = 0; seed < 20; seed++) {
      List<Long> all = first(300, seed);
      assertEquals(300, new HashSet<>(all).size());
      assertEquals(all.stream().sorted(Comparator.comparing(row -> row / 3)).toList(), all);
      for (int k = 0; k < 300; k += 7) {
        assertEquals(all.subList(0, k), first(k, seed));
      }
    }
  }

  @Test
  void aLimitBeyondTheRowsSkipsNone() {
    assertEquals(LongStream.range(0, ROWS).boxed().toList(), first(ROWS + 1, 1));
  }
}
