package io.phenixdb.storage.shard.replication;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The records from the Raft log that are not applied yet. A part of a commit across shards waits
 * for its decision, and all that follows waits behind it. Thread-safe.
 */
public final class ApplyQueue {
  private final Deque<Unit> units = new ArrayDeque<>();
  private boolean closed;
  private volatile boolean applying;
  private volatile long appliedNanos = System.nanoTime();

  private static final class Unit {
    final long intentTimestamp;
    final @Nullable CompletableFuture<?> proposed;
    final Runnable apply;
    final CompletableFuture<Void> passed = new CompletableFuture<>();
    boolean undecided;
    boolean aborted;

    Unit(@Nullable Intent intent, @Nullable CompletableFuture<?> proposed, Runnable apply) {
      this.intentTimestamp = intent == null ? 0 : intent.timestamp();
      this.proposed = proposed;
      this.apply = apply;
      this.undecided = intent != null;
    }
  }

  /**
   * Applies something when its turn comes.
   *
   * @param intent null if it needs no decision
   * @param proposed the future of this node's proposal, which fails unless it is applied; or null
   */
  public synchronized void add(
      @Nullable Intent intent, @Nullable CompletableFuture<?> proposed, Runnable apply) {
    units.add(new Unit(intent, proposed, apply));
    release(true);
    if (closed) {
      close();
    }
  }

  /**
   * Takes a decision.
   *
   * @param fromLog false for another thread than the log's, which applies only this node's
   *     proposals
   */
  public synchronized void decide(long intentTimestamp, boolean committed, boolean fromLog) {
    for (Unit unit : units) {
      if (unit.undecided && unit.intentTimestamp == intentTimestamp) {
        unit.undecided = false;
        unit.aborted = !committed;
      }
    }
    release(fromLog);
  }

  private void release(boolean all) {
    while (!closed
        && units.peek() instanceof Unit head
        && !head.undecided
        && (all || head.proposed != null)) {
      if (!head.aborted) {
        apply(head);
      } else if (head.proposed != null) {
        head.proposed.completeExceptionally(DistributedCommits.aborted());
      }
      units.remove();
      head.passed.complete(null);
    }
  }

  private void apply(Unit unit) {
    applying = true;
    try {
      unit.apply.run();
    } catch (RuntimeException | Error e) {
      closed = true; // Nothing may be applied after something that is missing.
      throw e;
    } finally {
      appliedNanos = System.nanoTime();
      applying = false;
    }
  }

  /** Whether it applies something now, or has done so recently. It takes no lock. */
  boolean hasAppliedWithin(long millis) {
    return applying || System.nanoTime() - appliedNanos < TimeUnit.MILLISECONDS.toNanos(millis);
  }

  synchronized boolean isEmpty() {
    return units.isEmpty();
  }

  /** Completes when all that is waiting now has been applied or aborted. */
  synchronized CompletableFuture<Void> passed() {
    return units.isEmpty() ? CompletableFuture.completedFuture(null) : units.getLast().passed;
  }

  /** Applies nothing any more. The Raft log delivers the rest again after the next opening. */
  synchronized void close() {
    closed = true;
    for (Unit unit : units) {
      if (unit.proposed != null) {
        unit.proposed.completeExceptionally(ReplicatedLog.unknown());
      }
    }
  }
}
