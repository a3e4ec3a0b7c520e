package io.phenixdb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.runtime.collection.ListEdit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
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
  void hashesAndRangesOverTwoColumnsFindWhatTheyOverlap() {
    Random random = new Random(2);
    for (int round = 0; round < 200; round++) {
      boolean hash = round % 2 == 0;
      Partitioning level = new Partitioning(List.of(1, 2), false, null, List.of(), hash, List.of());
      Map<Long, BitSet> rows = new HashMap<>();
      for (long id = 1; id < 20; id++) {
        int step = hash ? 2 << random.nextInt(5) : 1;
        int from = random.nextInt(hash ? step : 64);
        int to = hash ? 64 : from + 1 + random.nextInt(9);
        BitSet own = new BitSet();
        IntStream.iterate(from, row -> row < to, row -> row + step).forEach(own::set);
        Partition added =
            hash
                ? new Partition(id, List.of("" + step, "" + from), List.of())
                : new Partition(id, pair(from), pair(to));
        boolean overlaps = rows.values().stream().anyMatch(own::intersects);
        List<List<String>> near = level.boundsNear(added).stream().map(Partition::values).toList();
        assertEquals(
            overlaps,
            level.partitions().stream()
                .anyMatch(each ->
                    near.contains(each.values()) && own.intersects(rows.get(each.viewId()))));
        if (!overlaps) {
          level = level.plus(added);
          rows.put(id, own);
        }
      }
    }
  }

  private static List<String> pair(int row) {
    return List.of(
        "CAST('" + row / 4 + ".5' AS DECIMAL(9, 1))",
        row % 4 == 0 ? "MINVALUE" : constant(row % 4).getFirst());
  }

  @Test
  void momentsAreComparedWithTheirOffsets() {
    assertEquals(
        BoundKey.of("CAST('2026-01-01 05:30:00+05:30' AS TIMESTAMP WITH TIME ZONE)"),
        BoundKey.of("CAST('1767225600000000' AS BIGINT)"));
    assertNull(BoundKey.of("CAST('0044-03-15 BC' AS DATE)"));
    assertNull(BoundKey.of("CAST('a' AS VARCHAR) COLLATE caseless"));
  }

  /** Some constants have a type without a key. */
  private static List<String> constant(int value) {
    return List.of("CAST('" + value + "' AS " + (value % 11 == 0 ? "MONEY" : "INTEGER") + ")");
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
