package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A contended lock: its holders, and its waiters in FIFO order. Guarded by the mutex of its {@link
 * LockTable}.
 */
final class LockQueue implements LockTable.Entry {
  /** The set of modes of each holder. */
  private final Map<LockHolder, Integer> holders = new LinkedHashMap<>(2);

  private final Deque<Waiter> waiting = new ArrayDeque<>(2);

  private Claim claim;
  private long joined;

  /** The version that {@link #claim} is about to replace, as long as others may still find it. */
  private @Nullable Claim replaced;

  LockQueue(Claim claim) {
    this.claim = claim;
  }

  /** What is locked. It changes when a row that others wait for gets a new version. */
  Claim claim() {
    return claim;
  }

  /** Makes it the lock of a row's new version too. */
  void extendTo(Claim newer) {
    replaced = claim;
    claim = newer;
  }

  /** Removes the old version, which is no longer needed; returns it, or null. */
  @Nullable Claim forgetReplaced() {
    Claim old = replaced;
    replaced = null;
    return old;
  }

  boolean isUnused() {
    return holders.isEmpty() && waiting.isEmpty();
  }

  boolean hasWaiters() {
    return !waiting.isEmpty();
  }

  /** Grants the lock at once if there is no conflicting holder or waiter. */
  boolean tryGrant(LockHolder holder, LockMode mode) {
    int wanted = 0;
    for (Waiter earlier : waiting) {
      wanted |= earlier.reservedModes();
    }
    boolean inTurn = !mode.conflictsWith(wanted) || holders.containsKey(holder);
    if (inTurn && admits(holder, mode)) {
      grant(holder, mode);
      return true;
    }
    return false;
  }

  /** Whether those who have the lock let a transaction have it too, or have more of it. */
  private boolean admits(LockHolder holder, LockMode mode) {
    return conflicting(holder, mode).isEmpty();
  }

  /** The other holders that a request conflicts with. */
  List<LockHolder> conflicting(@Nullable LockHolder holder, LockMode mode) {
    List<LockHolder> others = new ArrayList<>();
    holders.forEach((other, modes) -> {
      if (other != holder && mode.conflictsWith(modes)) {
        others.add(other);
      }
    });
    return others;
  }

  void grant(LockHolder holder, LockMode mode) {
    holders.merge(holder, mode.bit(), (held, more) -> held | more);
    holder.join(this);
  }

  /** Puts a transaction into the line; at its head when it has the lock and wants more of it. */
  void enqueue(Waiter waiter) {
    waiter.place = ++joined;
    if (holders.containsKey(waiter.holder)) {
      waiting.addFirst(waiter);
    } else {
      waiting.addLast(waiter);
    }
  }

  void leave(Waiter waiter) {
    waiting.remove(waiter);
  }

  /** The set of modes that a transaction holds. */
  int modesOf(LockHolder holder) {
    return holders.getOrDefault(holder, 0);
  }

  void forEachHolder(BiConsumer<LockHolder, LockMode> action) {
    holders.forEach((holder, modes) ->
        Arrays.stream(LockMode.values())
            .filter(mode -> (modes & mode.bit()) != 0)
            .forEach(mode -> action.accept(holder, mode)));
  }

  /** Releases a set of modes. */
  void release(LockHolder holder, int modes) {
    holders.computeIfPresent(holder, (_, held) -> (held & ~modes) == 0 ? null : held & ~modes);
    for (Waiter waiter : waiting) {
      if (waiter.yielding != null && !waiter.mode.conflictsWith(modesOf(holder))) {
        waiter.yielding.released(holder);
      }
    }
  }

  /** Gives the lock to those whose turn it is, and returns them. */
  List<Waiter> grantNext() {
    List<Waiter> next = new ArrayList<>();
    int wanted = 0;
    Iterator<Waiter> line = waiting.iterator();
    while (line.hasNext()) {
      Waiter waiter = line.next();
      boolean inTurn = !waiter.mode.conflictsWith(wanted) || skipsLine(waiter);
      if (inTurn && admits(waiter.holder, waiter.mode)) {
        line.remove();
        grant(waiter.holder, waiter.mode);
        next.add(waiter);
      } else {
        wanted |= waiter.reservedModes();
      }
    }
    return next;
  }

  /**
   * The transactions that must end before a waiter gets the lock; it may be about to join. A waiter
   * that will step aside does not count.
   */
  List<LockHolder> before(Waiter waiter) {
    return before(waiter, earlier -> earlier.yielding == null);
  }

  /** The conflicting holders, and those of the earlier waiters that count. */
  List<LockHolder> before(Waiter waiter, Predicate<Waiter> counts) {
    List<LockHolder> before = conflicting(waiter.holder, waiter.mode);
    if (skipsLine(waiter)) {
      return before;
    }
    for (Waiter earlier : waiting) {
      if (earlier == waiter) {
        break;
      }
      if (counts.test(earlier) && waiter.mode.conflictsWith(earlier.reservedModes())) {
        before.add(earlier.holder);
      }
    }
    return before;
  }

  /** A holder that wants a further mode waits only for the other holders. */
  boolean skipsLine(Waiter waiter) {
    return waiter.overtakes || holders.containsKey(waiter.holder);
  }
}
