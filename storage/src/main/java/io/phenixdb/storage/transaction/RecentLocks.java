package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The locks of transactions that have committed, as long as a snapshot from before may still write
 * what was locked. Thread-safe for reading; one thread at a time may add and forget.
 */
final class RecentLocks {
  private final Map<Lock, Commit> lastCommits = new ConcurrentHashMap<>();
  private final Queue<Commit> order = new ArrayDeque<>();

  private record Lock(Claim claim, LockStrength strength) {}

  /**
   * A commit that has held a lock.
   *
   * @param earlier the timestamp of the one before it, or 0
   */
  private record Commit(Lock lock, long timestamp, CompletableFuture<?> durable, long earlier) {
    /**
     * A commit that the log has refused does not count: no snapshot might ever reach its timestamp.
     */
    long lastHeld() {
      return durable.isCompletedExceptionally() ? earlier : timestamp;
    }
  }

  /** A transaction commits at a timestamp above all before it. */
  void add(HeldLocks locks, long timestamp, CompletableFuture<?> durable) {
    if (locks.isEmpty()) {
      return;
    }
    for (LockStrength strength : LockStrength.values()) {
      for (Claim claim : locks.of(strength)) {
        Lock lock = new Lock(claim, strength);
        Commit commit = new Commit(lock, timestamp, durable, lastHeld(lock));
        lastCommits.put(lock, commit);
        order.add(commit);
      }
    }
  }

  /** No snapshot is older than {@code oldest}. */
  void forgetUntil(long oldest) {
    for (Commit head = order.peek();
        head != null && head.timestamp <= oldest;
        head = order.peek()) {
      order.remove();
      lastCommits.remove(head.lock, head);
    }
  }

  boolean isEmpty() {
    return lastCommits.isEmpty();
  }

  /** Whether a lock was held by a commit since a snapshot that forbids one of this strength. */
  boolean forbid(Claim claim, LockStrength strength, long snapshot) {
    return heldSince(claim, LockStrength.EXCLUSIVE, snapshot)
        || (strength == LockStrength.EXCLUSIVE && heldSince(claim, LockStrength.SHARED, snapshot));
  }

  private boolean heldSince(Claim claim, LockStrength strength, long snapshot) {
    return lastHeld(new Lock(claim, strength)) > snapshot;
  }

  private long lastHeld(Lock lock) {
    return lastCommits.get(lock) instanceof Commit last ? last.lastHeld() : 0;
  }
}
