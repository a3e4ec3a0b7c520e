package io.phenixdb.storage.transaction;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies logged commits in the order of the log, under the apply lock. Thread-safe. */
final class CommitApplier {
  private final CommitLog log;
  private final ReentrantLock applyLock = new ReentrantLock();
  private final Queue<InFlight> inFlight = new ConcurrentLinkedQueue<>();
  private volatile @Nullable DatabaseException broken;
  private volatile @Nullable DatabaseException unapplied;

  CommitApplier(CommitLog log) {
    this.log = log;
  }

  /** Takes a logged record; the caller holds the sequencer's lock. */
  void add(InFlight flight) {
    if (log.isShared()) {
      flight.told = flight.done.copy();
    }
    if (applyAtOnce(flight)) {
      return;
    }
    inFlight.add(flight);
    var unused = flight.future.whenComplete((position, error) -> applyCompleted());
  }

  /** Applies a record without the queue if it is durable already and nothing is before it. */
  private boolean applyAtOnce(InFlight flight) {
    // The queue stays empty, because the caller holds the sequencer's lock.
    if (!flight.future.isDone()
        || !inFlight.isEmpty()
        || applyLock.isHeldByCurrentThread()
        || !applyLock.tryLock()) {
      return false;
    }
    try {
      apply(flight);
    } finally {
      applyLock.unlock();
      boolean unused = flight.done.complete(null);
    }
    return true;
  }

  /**
   * Applies what is durable, unless another thread is applying. That one checks again after it has
   * unlocked.
   */
  private void applyCompleted() {
    while (headIsDurable() && !applyLock.isHeldByCurrentThread() && applyLock.tryLock()) {
      try {
        while (headIsDurable()) {
          applyHead();
        }
      } finally {
        applyLock.unlock();
      }
    }
  }

  private boolean headIsDurable() {
    InFlight head = inFlight.peek();
    return head != null && head.future.isDone();
  }

  /** Releases the apply lock, and applies the commits of threads that found it taken. */
  private void unlockApply() {
    applyLock.unlock();
    applyCompleted();
  }

  /**
   * Applies the oldest commit in flight. It may belong to another thread, so a failure is kept for
   * the commit's own thread.
   */
  private void applyHead() {
    InFlight head = inFlight.element();
    // A log that has failed refuses a later batch at once, while this one still waits.
    log.await(head.future, head.durability);
    try {
      apply(head);
    } finally {
      inFlight.remove();
      boolean unused = head.done.complete(null);
    }
  }

  /** Applies a record whose future is complete; the caller holds the apply lock. */
  private void apply(InFlight flight) {
    flight.room.release();
    try {
      if (broken == null && !flight.future.isCompletedExceptionally()) {
        flight.effect.accept(flight.future.join());
      } else if (broken == null && flight.distributed) {
        broken = inDoubt(flight.logFailure());
      }
    } catch (RuntimeException | Error e) {
      DatabaseException unused = breakOff(e);
    } finally {
      flight.failure = broken;
    }
  }

  /** Some shards may have logged a commit: recovery decides on it, and on all that follows it. */
  private static DatabaseException inDoubt(DatabaseException cause) {
    return new DatabaseException(
        SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
        "a commit across shards is in doubt (%s); its shards take no more commits until the database is opened again, which commits it on all of them or on none"
            .formatted(cause.getMessage()),
        cause);
  }

  /** Something is in the log but not in memory: only a replay can bring both together. */
  DatabaseException breakOff(Throwable cause) {
    DatabaseException failed =
        new DatabaseException(
            cause instanceof DatabaseException known ? known.state() : SqlState.INTERNAL_ERROR,
            "a commit could not be applied ("
                + cause
                + "); open the database again to recover it from the log",
            cause);
    broken = failed;
    unapplied = failed;
    return failed;
  }

  /** Runs an action between two applies. */
  <T> T betweenApplies(Supplier<T> action) {
    applyLock.lock();
    try {
      return action.get();
    } finally {
      unlockApply();
    }
  }

  /** The same without a result. */
  void runBetweenApplies(Runnable action) {
    applyLock.lock();
    try {
      action.run();
    } finally {
      unlockApply();
    }
  }

  /** A commit in flight may depend on a shard that is unavailable, so this wait is bounded. */
  void awaitPrepared() {
    for (InFlight flight : inFlight) {
      if (flight.prepared && !QuorumWait.completes(flight.future, log::makesProgress)) {
        throw QuorumWait.unavailable("an earlier commit across shards");
      }
    }
  }

  /** Applies all commits in flight; the caller holds the sequencer's lock. */
  void drain() {
    for (InFlight flight : inFlight) {
      log.await(flight.future, flight.durability);
    }
    applyLock.lock();
    try {
      while (!inFlight.isEmpty()) {
        applyHead();
      }
    } finally {
      unlockApply();
    }
  }

  void giveUpWaiting() {
    inFlight.forEach(flight -> flight.told.complete(null));
  }

  void requireIntact() {
    DatabaseException failed = broken;
    if (failed != null) {
      throw failed;
    }
  }

  @Nullable DatabaseException broken() {
    return broken;
  }

  @Nullable DatabaseException unapplied() {
    return unapplied;
  }
}
