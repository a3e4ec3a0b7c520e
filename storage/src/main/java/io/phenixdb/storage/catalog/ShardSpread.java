package io.phenixdb.storage.catalog;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Spreads shards evenly over some groups, and moves few rows. Used once.
 *
 * <ol>
 *   <li>A shard stays in the group that has most of its positions, if that group remains.
 *   <li>The others go to the lightest group, the widest shard first.
 *   <li>Shards move to the lightest group while that narrows a gap.
 * </ol>
 */
final class ShardSpread {
  /**
   * Weights are rounded to this many positions, so that equal shares of the ring weigh the same.
   */
  private static final double UNIT = 1 << 10;

  private final long[] weights;
  private final int[] byShard;
  private final long[] loads;

  /** The widest first. */
  private final List<Integer> shards;

  /**
   * A spread over at most as many groups as there are shards.
   *
   * @param before the group of each position so far
   */
  ShardSpread(ShardMap map, ShardMap before, int groupCount) {
    this.weights = new long[map.count() + 1];
    this.byShard = new int[weights.length];
    this.loads = new long[groupCount + 1];
    Arrays.setAll(weights, shard -> Math.max(1, Math.round(map.positions(shard) / UNIT)));
    this.shards =
        IntStream.of(map.owners())
            .boxed()
            .sorted(Comparator.comparingLong(shard -> -weights[shard]))
            .toList();
    map.overlaps(before)
        .forEach((shard, byGroup) -> {
          int home = Collections.max(byGroup.entrySet(), Map.Entry.comparingByValue()).getKey();
          if (home <= groupCount) {
            put(shard, home);
          }
        });
  }

  /** The group of each shard that owns positions. Each group gets a shard. */
  int[] groupsByShard() {
    shards.stream().filter(shard -> byShard[shard] == 0).forEach(shard -> put(shard, lightest()));
    for (int shard = nextToMove(); shard > 0; shard = nextToMove()) {
      put(shard, lightest());
    }
    return byShard;
  }

  private void put(int shard, int group) {
    loads[byShard[shard]] -= weights[shard];
    loads[group] += weights[shard];
    byShard[shard] = group;
  }

  private int lightest() {
    return IntStream.range(1, loads.length)
        .reduce((one, other) -> loads[other] < loads[one] ? other : one)
        .orElseThrow();
  }

  /** The shard whose move lowers the sum of the squared loads most; 0 if none lowers it. */
  private int nextToMove() {
    long least = loads[lightest()];
    int best = 0;
    long bestGain = 0;
    for (int shard : shards.reversed()) {
      long gain = weights[shard] * (loads[byShard[shard]] - least - weights[shard]);
      if (gain > bestGain) {
        best = shard;
        bestGain = gain;
      }
    }
    return best;
  }
}
