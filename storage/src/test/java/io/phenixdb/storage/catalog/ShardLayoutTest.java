package io.phenixdb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardLayoutTest {
  private static final long SEED = 92;

  private static ShardLayout of(int shards, int groups) {
    return ShardLayout.NONE.spreading(ShardMap.NONE.adding(shards), target(groups));
  }

  private static ShardLayout.Target target(int groups) {
    return new ShardLayout.Target(groups, groups);
  }

  /** The part of the ring that changes its group. */
  private static double moved(ShardLayout before, ShardLayout after) {
    long[] stayed = {0};
    after
        .groups()
        .overlaps(before.groups())
        .forEach((group, from) -> stayed[0] += from.getOrDefault(group, 0L));
    return 1 - (double) stayed[0] / ShardMap.RING;
  }

  @Test
  void equalShardsAreSpreadEvenlyAndAnotherGroupTakesOnlyItsPart() {
    for (int shards = 1; shards <= 40; shards++) {
      for (int groups = 1; groups < shards && groups <= 12; groups++) {
        ShardLayout before = of(shards, groups);
        ShardLayout after = before.spreading(before.shards(), target(groups + 1));
        IntSummaryStatistics sizes =
            IntStream.rangeClosed(1, groups + 1)
                .map(group -> after.shardsIn(group).length)
                .summaryStatistics();
        String label = shards + " shards, " + groups + " groups";
        assertTrue(sizes.getMin() > 0 && sizes.getMax() - sizes.getMin() <= 1, label);
        assertEquals(
            (double) after.shardsIn(groups + 1).length / shards, moved(before, after), 1e-6, label);
      }
    }
  }

  @Test
  void furtherShardsAndSplitsMoveNoRowsWhileThereAreEnoughGroups() {
    ShardLayout three = of(3, 3);
    assertArrayEquals(new int[] {0, 1, 2, 3}, three.groupsByShard());
    assertEquals(0, moved(three, three.spreading(three.shards().adding(21), target(3))), 1e-6);
    assertEquals(three.groups(), three.splitting(2, target(3)).groups());
    assertArrayEquals(new int[] {4}, three.splitting(2, target(4)).shardsIn(4));
  }

  @Test
  void aGroupIsRemovedOnlyAfterItWasDrained() {
    ShardLayout own = ShardLayout.NONE.spreading(ShardMap.NONE.adding(24), null);
    ShardLayout shared = own.spreading(own.shards(), target(3));
    assertEquals(24, shared.withoutDrained().groupCount());
    assertEquals(24, shared.drained(7).groupCount());
    assertEquals(3, shared.drained(7).withoutDrained().groupCount());
    assertEquals(7, shared.drained(7).withoutDrained().feedStart());
    ShardLayout again = shared.drained(7).spreading(own.shards(), target(5));
    assertEquals(5, again.withoutDrained().groupCount());
  }

  @Test
  void largeDataNeedsMoreGroupsThanNodesUnlessTheirNumberIsSet() {
    assertEquals(3, ShardLayout.Target.of(0, 3, 96L << 30, Map.of()).groups());
    assertEquals(10, ShardLayout.Target.of(0, 3, 320L << 30, Map.of()).groups());
    assertEquals(2, ShardLayout.Target.of(2, 3, 320L << 30, Map.of()).groups());
  }

  @Test
  void afterAnyChangesEachShardLiesInOneGroupAndTheGroupsHaveNoGaps() {
    Random random = new Random(SEED);
    for (int round = 0; round < 100; round++) {
      ShardMap first = ShardMap.NONE.adding(random.nextInt(3, 9)).merging(1, 2);
      ShardLayout layout = ShardLayout.NONE.spreading(first, null);
      for (int step = 0; step < 12; step++) {
        layout = changed(layout, random);
        String label = "seed " + SEED + ", " + layout;
        assertEquals(layout.groups().count(), layout.groups().owners().length, label);
        int[] groups = layout.groupsByShard();
        layout
            .shards()
            .overlaps(layout.groups())
            .forEach((shard, by) -> assertEquals(Set.of(groups[shard]), by.keySet(), label));
      }
    }
  }

  private static ShardLayout changed(ShardLayout layout, Random random) {
    int[] owners = layout.shards().owners();
    int shard = owners[random.nextInt(owners.length)];
    ShardLayout.Target target = target(random.nextInt(1, 7));
    return switch (random.nextInt(5)) {
      case 0 -> layout.splitting(shard, target);
      case 1 -> layout.splittingGroup(layout.groupsByShard()[shard], target);
      case 2 -> layout.moving(shard, random.nextInt(layout.firstEmptyGroup()) + 1, target);
      case 3 -> layout.spreading(layout.shards().adding(1), target);
      default ->
          layout.spreading(
              shard == owners[0] ? layout.shards() : layout.shards().merging(owners[0], shard),
              target);
    };
  }
}
