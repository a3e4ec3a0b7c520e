package io.phenixdb.storage.runtime.memory;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many large sorts of keys and builds of indexes run at a time, because each takes up to
 * an eighth of a small heap. The others wait in FIFO order. Thread-safe.
 */
public final class BuildTurns {
  private static final long HEAP_BYTES_A_TURN = 256L << 20;

  /** The heap belongs to the process. A long build does not keep all others waiting. */
  public static final BuildTurns OF_PROCESS =
      new BuildTurns(Math.clamp(HeapLimit.bytes() / HEAP_BYTES_A_TURN, 2, Integer.MAX_VALUE));

  /** Fewer rows need no turn. */
  private static final long LARGE_ROWS = 32_768;

  private static final long CHECK_MILLIS = 100;

  // Guarded by this.
  private final SequencedSet<Object> line = new LinkedHashSet<>();
  private int free;

  BuildTurns(int turns) {
    this.free = turns;
  }

  /**
   * Runs work on some rows in its turn. The work must not wait for a lock of a transaction.
   *
   * @param check runs now and then during the wait, and ends it by throwing
   */
  public <T extends @Nullable Object> T call(long rows, Runnable check, Supplier<T> work) {
    if (rows < LARGE_ROWS) {
      return work.get();
    }
    take(check);
    try {
      return work.get();
    } finally {
      giveBack();
    }
  }

  private void take(Runnable check) {
    Object place = new Object();
    try (Waiting _ = Waiting.begin()) {
      while (!tryTake(place)) {
        check.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "the thread was interrupted while it waited for memory", e);
    } finally {
      leave(place);
    }
  }

  private synchronized boolean tryTake(Object place) throws InterruptedException {
    line.add(place);
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS);
    while (free == 0 || !line.getFirst().equals(place)) {
      long left = end - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    free--;
    return true;
  }

  private synchronized void leave(Object place) {
    line.remove(place);
    notifyAll();
  }

  private synchronized void giveBack() {
    free++;
    notifyAll();
  }
}
