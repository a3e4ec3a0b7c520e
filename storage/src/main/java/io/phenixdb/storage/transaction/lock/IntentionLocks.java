package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;

/**
 * The fast path of table locks (PostgreSQL's {@code storage/lmgr/README}, "Fast Path Locking"). A
 * writer notes its intention lock in a stripe that its thread rarely shares. A request that
 * conflicts with such locks closes the path for its table, and moves them to the table's queue.
 * Thread-safe.
 */
final class IntentionLocks {
  private static final int STRIPES = 64;
  private static final int PARTITIONS = 1024;

  private final Stripe[] stripes = new Stripe[STRIPES];

  /** How many transactions have closed the path, by a hash of the table. */
  private final AtomicIntegerArray closed = new AtomicIntegerArray(PARTITIONS);

  /** An intention lock. */
  record Entry(long tableId, LockHolder holder, LockMode mode) {}

  /** Guarded by itself. */
  static final class Stripe {
    private final List<Entry> entries = new ArrayList<>();
  }

  IntentionLocks() {
    Arrays.setAll(stripes, _ -> new Stripe());
  }

  private static int partition(long tableId) {
    return (int) tableId & (PARTITIONS - 1);
  }

  /** Takes a lock, unless the path is closed. */
  boolean tryTake(long tableId, LockHolder holder, LockMode mode) {
    Stripe stripe = holder.stripe;
    if (stripe == null) {
      stripe = stripes[(int) Thread.currentThread().threadId() & (STRIPES - 1)];
      holder.stripe = stripe;
    }
    synchronized (stripe) {
      return closed.get(partition(tableId)) == 0
          && stripe.entries.add(new Entry(tableId, holder, mode));
    }
  }

  /** Closes the path of a table until a holder is released, and passes on the locks that it has. */
  void close(long tableId, LockHolder closer, Consumer<Entry> moved) {
    closed.incrementAndGet(partition(tableId));
    if (closer.closedTables.isEmpty()) {
      closer.closedTables = new ArrayList<>();
    }
    closer.closedTables.add(tableId);
    for (Stripe stripe : stripes) {
      synchronized (stripe) {
        stripe.entries.stream().filter(entry -> entry.tableId() == tableId).forEach(moved);
        stripe.entries.removeIf(entry -> entry.tableId() == tableId);
      }
    }
  }

  boolean holds(long tableId, LockHolder holder, LockMode mode) {
    if (!(holder.stripe instanceof Stripe stripe)) {
      return false;
    }
    synchronized (stripe) {
      return stripe.entries.contains(new Entry(tableId, holder, mode));
    }
  }

  void release(long tableId, LockHolder holder, LockMode mode) {
    if (holder.stripe instanceof Stripe stripe) {
      synchronized (stripe) {
        stripe.entries.remove(new Entry(tableId, holder, mode));
      }
    }
  }

  void forEach(Consumer<Entry> action) {
    for (Stripe stripe : stripes) {
      synchronized (stripe) {
        stripe.entries.forEach(action);
      }
    }
  }

  /** Releases a holder's locks, and opens the paths that it has closed. */
  void release(LockHolder holder) {
    Stripe stripe = holder.stripe;
    if (stripe != null) {
      synchronized (stripe) {
        for (int i = stripe.entries.size() - 1; i >= 0; i--) {
          if (stripe.entries.get(i).holder() == holder) {
            stripe.entries.remove(i);
          }
        }
      }
    }
    while (!holder.closedTables.isEmpty()) {
      closed.decrementAndGet(partition(holder.closedTables.removeLast()));
    }
  }
}
