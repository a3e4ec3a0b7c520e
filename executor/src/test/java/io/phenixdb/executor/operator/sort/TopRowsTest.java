package io.phenixdb.executor.operator.sort;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.fixture.Values;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.MemoryBudget;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TopBound;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first rows of many against a sort of all. */
@Tag("long")
class TopRowsTest {
  private static final List<DataType> TYPES =
      List.of(DataType.BIGINT, DataType.DOUBLE, DataType.INTEGER);

  private final Random random = new Random(31);

  @Test
  void theFirstRowsAreThoseOfAFullSort() {
    for (int round = 0; round < 60; round++) {
      List<SortKey> keys = new ArrayList<>();
      for (int i = 0; i <= round % 3; i++) {
        keys.add(new SortKey((i + round) % 3, random.nextBoolean(), random.nextBoolean()));
      }
      RowComparator comparator = new RowComparator(keys, TYPES);
      int wanted = 1 + random.nextInt(30);
      int variety = round % 2 == 0 ? 100_000 : 50;
      List<Batch> all = new ArrayList<>();
      try (Buffer buffer =
          new Buffer(
              new MemoryBudget(1L << 40, MemoryPool.OF_PROCESS)
                  .forStatement(Cancellation.withoutDeadline()))) {
        TopRows top =
            new TopRows(comparator, TYPES, wanted, buffer, new TopBound(false, false, wanted));
        for (int i = 0; i < 8; i++) {
          Batch batch =
              Values.batch(
                  TYPES, Values.random(random, TYPES, 2_000 + random.nextInt(99), variety));
          all.add(batch);
          assertTrue(top.add(batch));
        }
        Batch rows = Columns.concat(all, TYPES);
        int[] first = RowSorter.first(RowSorter.sort(rows, comparator), wanted);
        assertEquals(
            Values.rows(rows.select(first, first.length)),
            Values.rows(top.sorted()),
            "round " + round + " by " + keys);
      }
    }
  }
}
