package io.phenixdb.executor.session;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets a schema change commit while no transaction that keeps its snapshot is open. Such a
 * transaction may fail with 40001 if it writes a table that was changed after it began, which an
 * automatic change must not cause. Thread-safe.
 */
public final class TransactionGate {
  private static final long DRAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final ScopedValue<TransactionGate> GUARDING = ScopedValue.newInstance();

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  // Guarded by the lock.
  private final SequencedSet<Pass> passes = new LinkedHashSet<>();
  private boolean closed;

  /** An open transaction. */
  public final class Pass {
    private final long startNanos = System.nanoTime();

    /** Says that the transaction has ended. */
    public void end() {
      locked(() -> {
        passes.remove(this);
        changed.signalAll();
      });
    }
  }

  /** Waits while a change is in its last step, and then admits a transaction. */
  public Pass enter() {
    lock.lock();
    try {
      while (closed) {
        changed.awaitUninterruptibly();
      }
      Pass pass = new Pass();
      passes.add(pass);
      return pass;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Runs a transaction with schema changes. The gate is closed from when one of them locks out
   * writers until the end. One thread at a time may do this.
   *
   * @throws DatabaseException 55P03 if open transactions do not end soon
   */
  public void guard(Runnable transaction) {
    try {
      ScopedValue.where(GUARDING, this).run(transaction);
    } finally {
      locked(() -> {
        closed = false;
        changed.signalAll();
      });
    }
  }

  /** Called by each schema change. It closes the gate that guards this thread, if one does. */
  public static void beforeWritersAreLocked() {
    if (GUARDING.isBound()) {
      GUARDING.get().locked(GUARDING.get()::drain);
    }
  }

  /** The time counts from the start of the oldest transaction, so an idle one delays nobody. */
  private void drain() {
    closed = true;
    try {
      while (!passes.isEmpty()) {
        long left = passes.getFirst().startNanos + DRAIN_NANOS - System.nanoTime();
        if (left <= 0) {
          throw stillOpen();
        }
        var _ = changed.awaitNanos(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw stillOpen();
    }
  }

  private static DatabaseException stillOpen() {
    return new DatabaseException(
        SqlState.LOCK_NOT_AVAILABLE, "a transaction above READ COMMITTED is still open");
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }
}
