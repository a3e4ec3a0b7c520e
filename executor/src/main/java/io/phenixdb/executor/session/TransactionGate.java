package io.phenixdb.executor.session;

import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * What the writable transactions of this node pass if they keep their snapshot. Such a transaction
 * may fail with 40001 if it writes a table that was changed after it began, so a {@link
 * GuardedChange} closes the gate. Thread-safe.
 */
public final class TransactionGate {
  /** So long after its start, a transaction is waited for. */
  static final long DRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The gate opens by itself, in case the node that has closed it is lost. */
  private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  // Guarded by the lock.
  private final SequencedSet<Pass> passes = new LinkedHashSet<>();
  private long opensAtNanos = System.nanoTime();

  /** An open transaction. */
  public final class Pass {
    private final long startNanos = System.nanoTime();

    /** Says that the transaction has ended. */
    public void end() {
      change(() -> passes.remove(this));
    }
  }

  /** Waits while the gate is closed, and then admits a transaction. */
  public Pass enter() {
    lock.lock();
    try {
      awaitUntil(() -> opensAtNanos);
      Pass pass = new Pass();
      passes.add(pass);
      return pass;
    } finally {
      lock.unlock();
    }
  }

  /** Makes new transactions wait. */
  public void close() {
    change(() -> opensAtNanos = System.nanoTime() + LEASE_NANOS);
  }

  /** Lets them begin. */
  public void open() {
    change(() -> opensAtNanos = System.nanoTime());
  }

  /**
   * Whether the admitted transactions end soon. The time counts from the start of the oldest, so an
   * idle one delays nobody.
   */
  public boolean drain() {
    lock.lock();
    try {
      awaitUntil(
          () -> passes.isEmpty() ? System.nanoTime() : passes.getFirst().startNanos + DRAIN_NANOS);
      return passes.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  private void awaitUntil(LongSupplier nanoTime) {
    try {
      for (long left = nanoTime.getAsLong() - System.nanoTime();
          left > 0;
          left = nanoTime.getAsLong() - System.nanoTime()) {
        try (Waiting _ = Waiting.begin()) {
          var _ = changed.awaitNanos(left);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
