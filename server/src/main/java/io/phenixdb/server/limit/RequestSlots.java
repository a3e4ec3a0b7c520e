package io.phenixdb.server.limit;

import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many requests of a port work at a time. A request that is {@link Waiting} gives up its
 * slot, and continues at once afterwards, even above the limit. Thread-safe.
 */
public final class RequestSlots {
  /** Slots for short requests beside those of the limit. */
  public static final int RESERVED = 16;

  private final IntSupplier limit;
  private final IntSupplier waitingLimit;
  private final Runnable onWaitingChange;
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger reserved = new AtomicInteger();
  private final AtomicInteger waiting = new AtomicInteger();
  private final ReentrantLock lock = new ReentrantLock(true);
  private final Condition freed = lock.newCondition();
  private final AtomicInteger queued = new AtomicInteger();

  /**
   * Slots whose limits may change at any time.
   *
   * @param waitingLimit bounds the threads: further requests keep their slots while they wait
   * @param onWaitingChange runs after {@link #waiting} has changed
   */
  public RequestSlots(IntSupplier limit, IntSupplier waitingLimit, Runnable onWaitingChange) {
    this.limit = limit;
    this.waitingLimit = waitingLimit;
    this.onWaitingChange = onWaitingChange;
  }

  /** The slot of one request. Any thread may close it. */
  public final class Slot implements Waiting.Claim, AutoCloseable {
    /** Where the request is counted; null once it has ended. */
    private @Nullable AtomicInteger counter;

    private Slot(AtomicInteger counter) {
      this.counter = counter;
    }

    @Override
    public synchronized boolean suspend() {
      if (counter == null
          || counter.equals(waiting)
          || !tryCount(waiting, waitingLimit.getAsInt())) {
        return false;
      }
      moveTo(waiting);
      onWaitingChange.run();
      return true;
    }

    @Override
    public synchronized void resume() {
      if (counter != null) {
        running.incrementAndGet();
        moveTo(running);
      }
    }

    @Override
    public synchronized void close() {
      moveTo(null);
    }

    private void moveTo(@Nullable AtomicInteger next) {
      AtomicInteger left = counter;
      counter = next;
      if (left != null) {
        left.decrementAndGet();
        if (left.equals(waiting)) {
          onWaitingChange.run();
        } else if (queued.get() > 0) {
          wakeNext();
        }
      }
    }
  }

  private static boolean tryCount(AtomicInteger counter, int most) {
    for (int now = counter.get(); now < most; now = counter.get()) {
      if (counter.compareAndSet(now, now + 1)) {
        return true;
      }
    }
    return false;
  }

  /** A slot, or null if all are taken. */
  public @Nullable Slot tryTake() {
    return tryCount(running, limit.getAsInt()) ? new Slot(running) : null;
  }

  /** One of the slots for short requests, or null if all are taken. */
  public @Nullable Slot tryTakeReserved() {
    return tryCount(reserved, RESERVED) ? new Slot(reserved) : null;
  }

  /** A slot that may exceed the limit, for a session that others may be waiting for. */
  public Slot takeAtOnce() {
    running.incrementAndGet();
    return new Slot(running);
  }

  /** Waits in line for a slot. */
  public Slot take() throws InterruptedException {
    lock.lock();
    try {
      queued.incrementAndGet();
      while (!tryCount(running, limit.getAsInt())) {
        freed.await();
      }
      return new Slot(running);
    } finally {
      queued.decrementAndGet();
      if (running.get() < limit.getAsInt()) {
        freed.signal(); // The limit may have been raised.
      }
      lock.unlock();
    }
  }

  private void wakeNext() {
    lock.lock();
    try {
      if (running.get() < limit.getAsInt()) {
        freed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Whether a request waits in line for a slot. */
  public boolean hasQueue() {
    return queued.get() > 0;
  }

  /** The number of requests that have given up their slots, but still have a thread. */
  public int waiting() {
    return waiting.get();
  }
}
