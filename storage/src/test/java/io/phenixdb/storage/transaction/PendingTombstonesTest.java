package io.phenixdb.storage.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PendingTombstonesTest {
  @Test
  void oneFewAndManyRowsAreAsInASet() {
    Random random = new Random(5);
    for (int range : new int[] {1, 2, 3, 50, 20_000}) {
      PendingTombstones pending = new PendingTombstones();
      TreeSet<Long> model = new TreeSet<>();
      for (int step = 0; step < 200 + range; step++) {
        long rowId = 1 + random.nextInt(range);
        assertEquals(model.contains(rowId), pending.contains(rowId));
        if (random.nextBoolean() && model.remove(rowId)) {
          pending.remove(rowId);
        } else {
          assertEquals(model.add(rowId), pending.add(rowId));
        }
        assertEquals(model.size(), pending.count());
        if (step % 5_000 < 100) {
          List<Long> rows = new ArrayList<>();
          pending.rows().forEach(rowIds -> LongStream.of(rowIds).forEach(rows::add));
          assertEquals(List.copyOf(model), rows);
        }
      }
    }
  }
}
