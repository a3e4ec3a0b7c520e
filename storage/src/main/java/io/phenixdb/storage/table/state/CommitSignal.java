package io.phenixdb.storage.table.state;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Wakes the threads that wait for commits. It costs nothing while there are none. Thread-safe. */
public final class CommitSignal {
  private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();

  /** A commit has been applied. */
  void signal() {
    if (!waiting.isEmpty()) {
      waiting.forEach(LockSupport::unpark);
    }
  }

  /**
   * Waits for at most some time until commits have made something true, and returns whether they
   * have. An interrupt does not end the waiting, and stays set.
   */
  public boolean await(BooleanSupplier condition, long nanos) {
    long start = System.nanoTime();
    boolean interrupted = false;
    waiting.add(Thread.currentThread());
    try {
      while (!condition.getAsBoolean()) {
        long left = nanos - (System.nanoTime() - start);
        if (left <= 0) {
          return false;
        }
        LockSupport.parkNanos(this, left);
        interrupted |= Thread.interrupted();
      }
      return true;
    } finally {
      waiting.remove(Thread.currentThread());
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
