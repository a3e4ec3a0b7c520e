package io.phenixdb.storage.transaction.lock;

import java.util.Map;
import java.util.WeakHashMap;

/**
 * Gives priority to callers that keep losing deadlocks. A statement that locks many rows closes
 * most cycles that it is on, and would starve. Guarded by the mutex of its {@link LockTable}.
 */
final class DeadlockLosses {
  private static final int TOLERATED = 3;
  private static final long NO_PRIORITY = Long.MAX_VALUE;

  private final Map<Object, Streak> streaks = new WeakHashMap<>();
  private long losses;

  /** Losses in a row; {@code first} numbers the first of them among all losses. */
  private record Streak(long first, int length) {}

  /** Notes that a transaction is the victim of a deadlock. */
  void add(LockHolder victim) {
    victim.lostDeadlock = true;
    streaks.merge(
        victim.caller(),
        new Streak(losses++, 1),
        (old, _) -> new Streak(old.first(), old.length() + 1));
  }

  /** Notes the end of a transaction that has competed for locks. */
  void ended(LockHolder holder) {
    if (!holder.lostDeadlock) {
      streaks.remove(holder.caller());
    }
  }

  /** Whether a transaction may have another one fail in its place. */
  boolean outranks(LockHolder holder, LockHolder other) {
    return rank(holder) < rank(other);
  }

  private long rank(LockHolder holder) {
    return streaks.get(holder.caller()) instanceof Streak streak && streak.length() >= TOLERATED
        ? streak.first()
        : NO_PRIORITY;
  }
}
