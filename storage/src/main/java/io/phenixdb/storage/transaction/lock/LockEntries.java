package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.transaction.lock.LockTable.Entry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The holders of each lock in a {@link LockTable}. Thread-safe.
 *
 * <p>A lock that one transaction alone wants, or that all only share, is an entry of a concurrent
 * map, taken and given back without a mutex. It becomes a {@link LockQueue} when another owner
 * requests it. One mutex guards all queues and deadlock detection.
 *
 * <p>A row in a bitmap of {@link ManyLocks} belongs to the holder of that bitmap. An entry of
 * another holder for it is an attempt that is about to fail.
 */
final class LockEntries {
  final IntentionLocks intentions = new IntentionLocks();
  final ManyLocks many = new ManyLocks();
  private final ConcurrentHashMap<Claim, Entry> locks = new ConcurrentHashMap<>();
  private final ReentrantLock mutex;

  LockEntries(ReentrantLock mutex) {
    this.mutex = mutex;
  }

  void put(LockQueue queue) {
    locks.put(queue.claim(), queue);
  }

  void remove(Claim claim, LockQueue queue) {
    locks.remove(claim, queue);
  }

  /** Tests the holders that a request in some mode conflicts with. */
  boolean anyHolder(Claim claim, LockMode mode, Predicate<LockHolder> test) {
    Entry entry = locks.get(claim);
    if (!(entry instanceof LockQueue) && !mayBeInBitmap(claim)) {
      return anyHolder(entry, mode, test);
    }
    mutex.lock();
    try {
      return many.holder(claim.tableId(), claim.rowId()) instanceof LockHolder owner
          ? test.test(owner)
          : anyHolder(locks.get(claim), mode, test);
    } finally {
      mutex.unlock();
    }
  }

  private static boolean anyHolder(
      @Nullable Entry entry, LockMode mode, Predicate<LockHolder> test) {
    return switch (entry) {
      case null -> false;
      case LockHolder single -> test.test(single);
      case Sharers sharers -> mode.conflictsWith(LockMode.SHARE.bit()) && sharers.anyMatch(test);
      case LockQueue queue -> queue.conflicting(null, mode).stream().anyMatch(test);
    };
  }

  private boolean mayBeInBitmap(Claim claim) {
    return claim.isRow() && !many.isEmpty();
  }

  /** Locks rows up to the first that another transaction holds, and returns its position. */
  int takeMany(long tableId, long[] rowIds, int from, int count, LockHolder holder) {
    mutex.lock();
    try {
      for (int i = from; i < count; i++) {
        LockHolder owner = many.holder(tableId, rowIds[i]);
        if (owner != holder && (owner != null || !addToMany(tableId, rowIds[i], holder))) {
          return i;
        }
      }
      return count;
    } finally {
      mutex.unlock();
    }
  }

  /** Locks a row that is in no bitmap, unless another has its entry. The caller has the mutex. */
  private boolean addToMany(long tableId, long rowId, LockHolder holder) {
    // In this order: takeFree makes its entry first, and then looks at the bitmaps.
    many.add(tableId, rowId, holder);
    Claim claim = new Claim(tableId, rowId);
    Entry entry = locks.get(claim);
    if (entry == null) {
      holder.took(claim, LockMode.ACCESS_EXCLUSIVE);
    }
    if (entry == null || entry == holder) {
      return true;
    }
    many.remove(tableId, rowId, holder);
    return false;
  }

  /** Takes an uncontended lock. After false the caller must ask the lock's {@link #queue}. */
  boolean takeFree(Claim claim, LockHolder holder, LockMode mode) {
    if (claim.isTable()) {
      return mode.isIntention() && intentions.tryTake(claim.tableId(), holder, mode);
    } else if (mode != LockMode.ACCESS_EXCLUSIVE) {
      return mode == LockMode.SHARE && !claim.isAdvisory() && shareFree(claim, holder);
    } else if (claim.isRow() && holder.claims.size() >= ManyLocks.FROM) {
      return takeMany(claim.tableId(), new long[] {claim.rowId()}, 0, 1, holder) == 1;
    }
    Entry before = locks.putIfAbsent(claim, holder);
    if (before != null) {
      return before == holder;
    }
    holder.claims.add(claim);
    // In this order: a bitmap that had the row may have passed it on through a queue meanwhile.
    return !isInOtherBitmap(claim, holder) && locks.get(claim) == holder;
  }

  private boolean shareFree(Claim claim, LockHolder holder) {
    while (locks.putIfAbsent(claim, new Sharers(holder, null)) instanceof Entry before) {
      if (!(before instanceof Sharers sharers)) {
        return before == holder;
      } else if (sharers.anyMatch(other -> other == holder)) {
        return true;
      } else if (locks.replace(claim, sharers, new Sharers(holder, sharers))) {
        break;
      }
    }
    holder.claims.add(claim);
    return !claim.isRow()
        || (!isInOtherBitmap(claim, holder)
            && locks.get(claim) instanceof Sharers now
            && now.anyMatch(other -> other == holder));
  }

  /** Gives back a lock that was taken without the mutex; false if it has become a queue. */
  boolean releaseFree(Claim claim, LockHolder holder) {
    return locks.remove(claim, holder)
        || !(locks.computeIfPresent(
                claim,
                (_, entry) -> entry instanceof Sharers sharers ? sharers.without(holder) : entry)
            instanceof LockQueue);
  }

  private boolean isInOtherBitmap(Claim claim, LockHolder holder) {
    if (!mayBeInBitmap(claim)) {
      return false;
    }
    mutex.lock();
    try {
      LockHolder owner = many.holder(claim.tableId(), claim.rowId());
      return owner != null && owner != holder;
    } finally {
      mutex.unlock();
    }
  }

  /**
   * The queue of a lock, with all holders that a request can conflict with. The caller has the
   * mutex.
   */
  LockQueue queueFor(Claim claim, LockHolder holder, LockMode mode) {
    LockQueue queue = queue(claim);
    if (claim.isTable() && mode.blocksWriters()) {
      intentions.close(claim.tableId(), holder, entry -> queue.grant(entry.holder(), entry.mode()));
    }
    return queue;
  }

  /** The queue of a lock, made of its single holder if need be. The caller has the mutex. */
  private LockQueue queue(Claim claim) {
    if (locks.get(claim) instanceof LockQueue known) {
      return known;
    }
    LockQueue queue = new LockQueue(claim);
    Entry replaced = locks.put(claim, queue);
    if (many.holder(claim.tableId(), claim.rowId()) instanceof LockHolder owner) {
      queue.grant(owner, LockMode.ACCESS_EXCLUSIVE);
    } else if (replaced instanceof LockHolder single) {
      queue.grant(single, LockMode.ACCESS_EXCLUSIVE);
    } else if (replaced instanceof Sharers sharers) {
      sharers.forEach(sharer -> queue.grant(sharer, LockMode.SHARE));
    }
    return queue;
  }

  /** Whether a request would give a holder nothing new. */
  boolean holds(Claim claim, LockHolder holder, LockMode mode) {
    if (claim.isTable() && intentions.holds(claim.tableId(), holder, mode)) {
      return true;
    }
    Entry entry = locks.get(claim);
    if (!(entry instanceof LockQueue) && !mayBeInBitmap(claim)) {
      return holds(entry, holder, mode);
    }
    mutex.lock();
    try {
      return many.holder(claim.tableId(), claim.rowId()) == holder
          || holds(locks.get(claim), holder, mode);
    } finally {
      mutex.unlock();
    }
  }

  private static boolean holds(@Nullable Entry entry, LockHolder holder, LockMode mode) {
    return switch (entry) {
      case null -> false;
      case LockHolder single -> single == holder;
      case Sharers sharers -> mode == LockMode.SHARE && sharers.anyMatch(other -> other == holder);
      case LockQueue queue -> (queue.modesOf(holder) & mode.bit()) != 0;
    };
  }

  /** Releases a lock outside of queues, and returns its queue if it has one. */
  @Nullable LockQueue release(Claim claim, LockHolder holder) {
    if (!holder.claims.isEmpty() && holder.claims.getLast().equals(claim)) {
      holder.claims.removeLast();
    }
    if (mayBeInBitmap(claim)) {
      mutex.lock();
      try {
        if (many.holder(claim.tableId(), claim.rowId()) == holder) {
          many.remove(claim.tableId(), claim.rowId(), holder);
        }
      } finally {
        mutex.unlock();
      }
    }
    return !releaseFree(claim, holder) && locks.get(claim) instanceof LockQueue queue
        ? queue
        : null;
  }

  /** As {@link LockTable#forEachHeld}. The bitmaps are read from copies, without the mutex. */
  void forEachHeld(LockHolder holder, BiConsumer<Claim, LockMode> action) {
    Map<Long, Roaring64Bitmap> bitmaps;
    mutex.lock();
    try {
      intentions.forEach(entry -> {
        if (entry.holder() == holder) {
          action.accept(Claim.ofTable(entry.tableId()), entry.mode());
        }
      });
      for (Claim claim : holder.claims) {
        Entry entry = locks.get(claim);
        if (!(entry instanceof LockQueue) && holds(entry, holder, LockMode.SHARE)) {
          action.accept(claim, entry == holder ? LockMode.ACCESS_EXCLUSIVE : LockMode.SHARE);
        }
      }
      for (LockQueue queue : holder.queues) {
        queue.forEachHolder((other, mode) -> {
          if (other == holder) {
            action.accept(queue.claim(), mode);
          }
        });
      }
      bitmaps = many.copyOf(holder);
    } finally {
      mutex.unlock();
    }
    bitmaps.forEach((tableId, rowIds) ->
        rowIds.forEach(
            rowId -> action.accept(new Claim(tableId, rowId), LockMode.ACCESS_EXCLUSIVE)));
  }

  /** Reports the granted locks, but no row or key without waiters. */
  void list(Consumer<LockInfo> out) {
    intentions.forEach(entry ->
        out.accept(granted(Claim.ofTable(entry.tableId()), entry.holder(), entry.mode(), true)));
    locks.forEach((claim, entry) -> {
      boolean always = claim.isTable() || claim.isOfCatalog() || claim.isAdvisory();
      BiConsumer<LockHolder, LockMode> add =
          (holder, mode) -> out.accept(granted(claim, holder, mode, false));
      if (entry instanceof LockQueue queue) {
        mutex.lock();
        try {
          if (always || queue.hasWaiters()) {
            queue.forEachHolder(add);
          }
        } finally {
          mutex.unlock();
        }
      } else if (always && entry instanceof Sharers sharers) {
        sharers.forEach(holder -> add.accept(holder, LockMode.SHARE));
      } else if (always) {
        add.accept((LockHolder) entry, LockMode.ACCESS_EXCLUSIVE);
      }
    });
  }

  private static LockInfo granted(Claim claim, LockHolder holder, LockMode mode, boolean fastPath) {
    return new LockInfo(
        holder.sessionId(), claim.kind(), claim.listedId(), mode, fastPath, 0, List.of());
  }
}
