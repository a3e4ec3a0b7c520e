package io.phenixdb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardMapTest {
  private static final long SEED = 43;

  /** The positions whose owner differs. */
  private static long moved(ShardMap before, ShardMap after) {
    long[] bounds =
        LongStream.concat(
                Stream.concat(before.ranges().stream(), after.ranges().stream())
                    .mapToLong(ShardMap.Range::first),
                LongStream.of(ShardMap.RING))
            .sorted()
            .toArray();
    return IntStream.range(0, bounds.length - 1)
        .filter(
            i -> bounds[i] < ShardMap.RING && before.ownerAt(bounds[i]) != after.ownerAt(bounds[i]))
        .mapToLong(i -> bounds[i + 1] - bounds[i])
        .sum();
  }

  @Test
  void addedShardsGetEqualSharesAndNothingElseMoves() {
    Random random = new Random(SEED);
    for (int round = 0; round < 200; round++) {
      ShardMap map = ShardMap.NONE.adding(random.nextInt(1, 6));
      while (map.count() + 5 <= ShardMap.MAX_GROUPS_PER_NODE) {
        ShardMap grown = map.adding(random.nextInt(1, 6));
        for (int shard = 1; shard <= grown.count(); shard++) {
          assertEquals(
              (double) ShardMap.RING / grown.count(),
              (double) grown.positions(shard),
              1,
              "seed " + SEED);
        }
        assertEquals(
            IntStream.rangeClosed(map.count() + 1, grown.count()).mapToLong(grown::positions).sum(),
            moved(map, grown));
        map = grown;
      }
    }
  }

  @Test
  void aSplitMovesHalfOfOneShard() {
    ShardMap map = ShardMap.NONE.adding(3).adding(2);
    ShardMap split = map.splitting(4);
    assertEquals(6, split.count());
    assertEquals(map.positions(4) / 2, split.positions(6));
    assertEquals(split.positions(6), moved(map, split));
    assertEquals(map.positions(4), split.positions(4) + split.positions(6));
  }

  @Test
  void reshardingMovesOnlyWhatTheNarrowShardsLackAndRemovesNoShard() {
    ShardMap map = ShardMap.NONE.adding(7).splitting(1);
    ShardMap equal = map.resharding(8);
    IntStream.rangeClosed(1, 8)
        .forEach(shard -> assertEquals(ShardMap.RING / 8, equal.positions(shard)));
    assertEquals(ShardMap.RING / 4 - map.positions(1) - map.positions(8), moved(map, equal));
    assertEquals(equal, map.resharding(5));
    assertEquals(map.adding(2), map.resharding(10));
  }

  @Test
  void addingEvensOutEarlierSplits() {
    ShardMap map = ShardMap.NONE.adding(2).splitting(1).splitting(1).splitting(1).adding(3);
    assertEquals(
        List.of(ShardMap.RING / 8),
        IntStream.rangeClosed(1, 8).mapToObj(map::positions).distinct().toList());
  }

  @Test
  void aMergeEmptiesTheLowerShardUntilItIsUsedAgain() {
    ShardMap map = ShardMap.NONE.adding(4);
    ShardMap merged = map.merging(4, 1);
    assertArrayEquals(new int[] {2, 3, 4}, merged.owners());
    assertEquals(4, merged.count());
    assertEquals(map.positions(1), moved(map, merged));
    assertEquals(ShardMap.RING / 8, merged.splitting(2).positions(1));
    assertArrayEquals(new int[] {1, 2, 3, 4, 5}, merged.adding(2).owners());
    assertArrayEquals(new int[] {1, 3, 4}, merged.merging(2, 3).adding(1).owners());
    assertEquals(merged.adding(2), merged.resharding(5));
    for (int other : new int[] {0, 1, 2, 5}) {
      assertEquals(
          "22023", assertThrows(DatabaseException.class, () -> merged.merging(2, other)).code());
    }
  }
}
