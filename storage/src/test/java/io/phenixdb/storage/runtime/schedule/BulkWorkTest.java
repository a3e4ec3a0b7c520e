package io.phenixdb.storage.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The pauses of bulk work, on a simulated clock. */
class BulkWorkTest {
  private long now;
  private long commits;

  private Pacer pacer(int processors) {
    return new Pacer(processors, () -> commits, () -> now, nanos -> now += nanos);
  }

  /** The time that 100 slices of work take, in slices. */
  private long elapsed(int processors, int commitsPerSlice, boolean mayPause) {
    long start = now;
    BulkWork.run(
        pacer(processors),
        () -> mayPause,
        () -> {
          for (int i = 0; i < 100; i++) {
            now += BulkWork.SLICE_NANOS;
            commits += commitsPerSlice;
            BulkWork.pace();
          }
        });
    return (now - start) / BulkWork.SLICE_NANOS;
  }

  @Test
  void takesAQuarterOfTheProcessorsOfABusyDatabase() {
    assertEquals(400, elapsed(1, 1, true));
    assertEquals(200, elapsed(2, 1, true));
    assertEquals(100, elapsed(4, 1, true));
  }

  @Test
  void doesNotPauseInAnIdleDatabaseOrWhileItIsAwaited() {
    assertEquals(100, elapsed(2, 0, true));
    assertEquals(100, elapsed(2, 1, false));
  }

  @Test
  void overlappingWorkDividesTheShare() {
    Pacer pacer = pacer(4);
    now = 10;
    pacer.pauseAfter(0);
    assertEquals(10, now);
    pacer.pauseAfter(0);
    assertEquals(20, now);
  }
}
