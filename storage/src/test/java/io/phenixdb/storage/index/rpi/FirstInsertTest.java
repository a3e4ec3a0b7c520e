package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.TestVectors;
import io.phenixdb.storage.index.vector.VectorIndex;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Background work can begin in the middle of the insertion that gives an index its first rows. */
class FirstInsertTest implements Accelerator {
  private static final int DIMENSION = 8;
  private static final int ROWS = 2 * VectorIndex.EXACT_UP_TO;

  private final VectorIndex index =
      RpiIndex.create(DIMENSION, Distance.EUCLIDEAN, RpiOptions.defaults(), _ -> this);
  private final FutureTask<Void> upkeep = new FutureTask<>(index::maintain, null);

  @Override
  public void written(int slot) {
    if (slot == ROWS - 1) {
      Thread background = Thread.ofPlatform().start(upkeep);
      while (!upkeep.isDone() && background.getState() != Thread.State.WAITING) {
        Thread.yield();
      }
    }
  }

  @Test
  void upkeepDoesNotRebuildATreeThatHasNoRowsYet() throws Exception {
    float[] rows = new TestVectors(DIMENSION, 20, 4, 0.1f, 5).draw(ROWS, 1);
    index.add(LongStream.range(0, ROWS).toArray(), rows, ROWS);
    upkeep.get();
    assertEquals(
        0, index.nearest(Arrays.copyOf(rows, DIMENSION), 1, 99, RowFilter.ALL).rowIds()[0]);
  }
}
