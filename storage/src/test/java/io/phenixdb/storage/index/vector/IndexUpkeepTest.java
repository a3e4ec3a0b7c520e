package io.phenixdb.storage.index.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class IndexUpkeepTest {
  private final VectorStore store = new VectorStore(1, Accelerators.NONE);
  private final List<Long> removed = new ArrayList<>();
  private final IndexUpkeep upkeep =
      new IndexUpkeep(
          store,
          (rowId, slot) -> {
            removed.add(rowId);
            store.remove(rowId, slot);
          });

  @Test
  void removalsWaitForABusyStructureAndCountOnce() throws Exception {
    for (long row = 1; row <= 3; row++) {
      store.add(row, new float[] {row}, 0);
    }
    CountDownLatch taken = new CountDownLatch(1);
    CountDownLatch done = new CountDownLatch(1);
    Thread busy =
        Thread.ofPlatform()
            .start(() -> {
              upkeep.lock();
              try {
                taken.countDown();
                done.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              } finally {
                upkeep.unlock();
              }
            });
    taken.await();
    upkeep.remove(2);
    upkeep.remove(2);
    upkeep.remove(77);
    assertEquals(List.of(), removed);
    assertEquals(2, upkeep.size());
    done.countDown();
    busy.join();
    upkeep.remove(78);
    assertEquals(List.of(2L), removed);
    assertEquals(2, upkeep.size());
    upkeep.remove(1);
    assertEquals(1, upkeep.size());
  }

  @Test
  void aTenthOfChangesOrADemandMakesAMeasurementDue() {
    upkeep.changed(10);
    assertFalse(upkeep.takeMeasurementDue(100));
    upkeep.changed(1);
    assertTrue(upkeep.takeMeasurementDue(100));
    assertFalse(upkeep.takeMeasurementDue(100));
    upkeep.rebuilt(1);
    assertTrue(upkeep.takeMeasurementDue(100));
    assertFalse(upkeep.takeMeasurementDue(100));
  }

  @Test
  void changesDuringAMeasurementPostponeTheNextUntilAllRowsHaveChangedAtMost() {
    upkeep.measured(100, 2);
    upkeep.changed(40);
    assertFalse(upkeep.takeMeasurementDue(100));
    upkeep.changed(1);
    assertTrue(upkeep.takeMeasurementDue(100));
    upkeep.measured(100, 50);
    upkeep.changed(101);
    assertTrue(upkeep.takeMeasurementDue(100));
  }
}
