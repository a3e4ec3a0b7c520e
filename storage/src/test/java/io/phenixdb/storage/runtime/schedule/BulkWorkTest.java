package io.phenixdb.storage.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The pauses of bulk work, on a simulated clock. */
class BulkWorkTest {
  private long now;
  private long waited;
  private long commits;

  private Pacer pacer(int processors) {
    return new Pacer(
        processors, () -> commits, () -> now, () -> now - waited, nanos -> now += nanos);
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
    pacer.pauseAfter(0, 10);
    assertEquals(10, now);
    pacer.pauseAfter(0, 10);
    assertEquals(20, now);
  }

  @Test
  void waitingForACoreOrTheDiskIsNotCharged() {
    BulkWork.run(
        pacer(1),
        () -> true,
        () -> {
          now += 4 * BulkWork.SLICE_NANOS;
          waited += 3 * BulkWork.SLICE_NANOS;
          commits++;
          BulkWork.pace();
        });
    assertEquals(4 * BulkWork.SLICE_NANOS, now);
  }

  @Test
  void syncsInStepsOnlyBesideCommits() {
    BulkWork.run(
        pacer(1),
        () -> true,
        () -> {
          assertFalse(BulkWork.shouldSync());
          commits++;
          assertTrue(BulkWork.shouldSync());
          assertFalse(BulkWork.shouldSync());
        });
  }

  /** The time that a step takes which runs 1,000 tasks on other threads, in tasks. */
  private long elapsedInTasks(long taskNanos, int commitsPerTask, boolean mayPause) {
    long start = now;
    Runnable task =
        () -> {
          now += taskNanos;
          commits += commitsPerTask;
        };
    PacedTasks.run(
        pacer(2),
        () -> mayPause,
        () -> {
          Executor paced = PacedTasks.paced();
          for (int i = 0; i < 1_000; i++) {
            CompletableFuture.runAsync(() -> paced.execute(task)).join();
          }
        });
    return (now - start) / taskNanos;
  }

  @Test
  void tasksOnOtherThreadsPauseBesideCommitsForALimitedTime() {
    assertEquals(2_000, elapsedInTasks(1_000, 1, true));
    assertEquals(1_000, elapsedInTasks(1_000, 0, true));
    assertEquals(1_000, elapsedInTasks(1_000, 1, false));
    assertEquals(1_050, elapsedInTasks(PacedTasks.MAX_PACED_NANOS / 100, 1, true));
  }
}
