package io.phenixdb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.runtime.collection.ListEdit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartitioningTest {
  private static final Partitioning NO_RANGES =
      new Partitioning(List.of(1), false, null, List.of(), false, List.of());

  @Test
  void rangesAgreeWithAPlainListUnderRandomChanges() {
    Random random = new Random(1);
    Partitioning level = NO_RANGES;
    List<Partition> model = new ArrayList<>();
    for (int id = 1; id < 2000; id++) {
      int from = random.nextInt(60);
      Partition range = new Partition(id, constant(from), constant(from + 1 + random.nextInt(3)));
      boolean overlaps = covered(model).intersects(covered(List.of(range)));
      assertEquals(overlaps, covered(level.boundsNear(range)).intersects(covered(List.of(range))));
      Partitioning before = level;
      if (!overlaps) {
        model.add(range);
        level = level.plus(range);
      } else if (id % 4 == 0) {
        level = level.without(Set.of(model.remove(random.nextInt(model.size())).viewId()));
      }
      assertEquals(model, level.partitions());
      assertEquals(before.with(model), level);
      assertEquals(NO_RANGES.with(model), level);
      assertEquals(ListEdit.between(before.partitions(), model), Partitioning.edit(before, level));
      assertEquals(covered(model), covered(level.joinedBounds()));
      assertEquals(NO_RANGES.with(model).joinedBounds(), level.joinedBounds());
    }
  }

  @Test
  void momentsAreComparedWithTheirOffsets() {
    assertEquals(
        BoundKey.of("CAST('2026-01-01 05:30:00+05:30' AS TIMESTAMP WITH TIME ZONE)"),
        new BoundKey(0, 1_767_225_600_000_000L, ""));
    assertNull(BoundKey.of("CAST('0044-03-15 BC' AS DATE)"));
    assertNull(BoundKey.of("CAST('a' AS VARCHAR) COLLATE caseless"));
  }

  /** Some constants have a type without a key. */
  private static List<String> constant(int value) {
    return List.of("CAST('" + value + "' AS " + (value % 11 == 0 ? "NUMERIC" : "INTEGER") + ")");
  }

  private static BitSet covered(List<Partition> ranges) {
    BitSet values = new BitSet();
    ranges.forEach(each -> values.set(number(each.values()), number(each.to())));
    return values;
  }

  private static int number(List<String> bound) {
    return Integer.parseInt(bound.getFirst().split("'")[1]);
  }
}
