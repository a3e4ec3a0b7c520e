package io.phenixdb.storage.runtime.schedule;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Has threads take turns at work whose result the next one can reuse. Thread-safe. */
public final class Turns {
  /** A thread then does the work beside the other, so the wait needs no cancellation. */
  private static final long PATIENCE_MILLIS = 100;

  private final ReentrantLock lock = new ReentrantLock();

  /** Runs some work, if possible after that of the other threads. */
  public <T> T inTurn(Supplier<T> work) {
    boolean locked = false;
    try {
      locked = lock.tryLock(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try {
      return work.get();
    } finally {
      if (locked) {
        lock.unlock();
      }
    }
  }
}
