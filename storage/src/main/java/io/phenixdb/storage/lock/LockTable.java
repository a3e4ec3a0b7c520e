package io.phenixdb.storage.lock;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The locks that open transactions have. Thread-safe.
 *
 * <p>A lock that one transaction alone wants, or that all only share, is an entry of a concurrent
 * map, taken and given back without a mutex. It becomes a {@link LockQueue} when somebody else asks
 * for it; all of these are guarded by one mutex, under which it is also found out whether waiting
 * would have an end.
 *
 * <p>A row in a bitmap of {@link ManyLocks} belongs to the holder of that bitmap. An entry of
 * another holder for it is an attempt that is about to fail.
 */
public final class LockTable {
  private final ConcurrentHashMap<Claim, Entry> locks = new ConcurrentHashMap<>();
  private final ReentrantLock mutex = new ReentrantLock();
  private final IntentionLocks intentions = new IntentionLocks();
  private final ManyLocks many = new ManyLocks();

  private final WaitForGraph waits = new WaitForGraph();
  private final DeadlockLosses losses = new DeadlockLosses();

  /** Who has a lock: its only holder, some who share it, or a queue. */
  sealed interface Entry permits LockHolder, Sharers, LockQueue {}

  /** The ways to ask for a lock. */
  private enum Request {
    PLAIN,
    YIELDING,
    EXPLICIT,
    INSTANT
  }

  /**
   * Takes a lock if it is free, without waiting.
   *
   * @return whether the transaction has it now
   */
  public boolean tryTake(Claim claim, LockHolder holder, LockMode mode) {
    if (takeFree(claim, holder, mode)) {
      return true;
    }
    mutex.lock();
    try {
      return queueFor(claim, holder, mode).tryGrant(holder, mode);
    } finally {
      mutex.unlock();
    }
  }

  /**
   * Takes a lock, waiting in line for those who have it.
   *
   * @return false when the transaction has not got it, because the one who has it is driven by the
   *     same caller, who would wait for himself
   * @throws DatabaseException 40001 when others wait for this transaction in turn; what {@code
   *     wait} throws
   */
  public boolean take(Claim claim, LockHolder holder, LockMode mode, LockWait wait) {
    return take(claim, holder, mode, wait, Request.PLAIN);
  }

  /** The same for a schema change, which lets later requests pass when it has to wait for long. */
  public boolean takeYielding(Claim claim, LockHolder holder, LockMode mode, LockWait wait) {
    return take(claim, holder, mode, wait, Request.YIELDING);
  }

  /**
   * Takes a lock that the transaction must not go on without.
   *
   * @throws DatabaseException 55P03 instead of an endless wait for a transaction of the same caller
   */
  public void takeExplicit(Claim claim, LockHolder holder, LockMode mode, LockWait wait) {
    take(claim, holder, mode, wait, Request.EXPLICIT);
  }

  /**
   * Waits for the exclusive holder of a row or key, and keeps no lock.
   *
   * @return false if the caller would wait for itself
   */
  public boolean await(Claim claim, LockHolder holder, LockWait wait) {
    return take(claim, holder, LockMode.SHARE, wait, Request.INSTANT);
  }

  /** Whether another transaction has a lock of a row or key that conflicts with a mode. */
  public boolean isTaken(Claim claim, LockHolder holder, LockMode mode) {
    return anyHolder(claim, mode, other -> other != holder);
  }

  /** Whether another transaction has locked a row or key explicitly. */
  public boolean isTakenExplicitly(Claim claim, LockHolder holder) {
    return anyHolder(
        claim, LockMode.ACCESS_EXCLUSIVE, other -> other != holder && other.isExplicit(claim));
  }

  /** Whether a transaction has the lock of a row or key, in any mode. */
  public boolean holds(Claim claim, LockHolder holder) {
    return anyHolder(claim, LockMode.ACCESS_EXCLUSIVE, other -> other == holder);
  }

  /** Tests the holders that a request in some mode conflicts with. */
  private boolean anyHolder(Claim claim, LockMode mode, Predicate<LockHolder> test) {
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

  private boolean take(
      Claim claim, LockHolder holder, LockMode mode, LockWait wait, Request request) {
    boolean instant = request == Request.INSTANT;
    if (!instant && takeFree(claim, holder, mode)) {
      return true;
    }
    Waiter waiter;
    Set<Waiter> victims;
    mutex.lock();
    try {
      LockQueue queue = queueFor(claim, holder, mode);
      if (instant ? queue.conflicting(holder, mode).isEmpty() : queue.tryGrant(holder, mode)) {
        forgetIfUnused(queue);
        return true;
      }
      waiter = new Waiter(holder, mode, queue);
      WaitForGraph.Obstacles obstacles = waits.obstacles(waiter);
      if (obstacles.ownCaller() && !waitsForOwnCaller(claim, waiter, wait, request)) {
        return false;
      }
      victims = obstacles.cycles();
      breakCycles(victims, holder);
      if (request == Request.YIELDING) {
        waiter.yielding = new Yielding(millis -> stepAsideAfter(millis, waiter));
      }
      queue.enqueue(waiter);
      waits.add(waiter);
    } finally {
      mutex.unlock();
    }
    try {
      tell(victims);
      wait.await(waiter.granted);
    } finally {
      stopWaiting(waiter);
    }
    if (waiter.isVictim) {
      throw deadlock();
    }
    if (instant) {
      leave(waiter.queue, holder);
    }
    return true;
  }

  /**
   * Only the caller could end such a wait. It goes on without the lock, unless that is explicit and
   * the wait has a timeout. The caller has the mutex.
   */
  private static boolean waitsForOwnCaller(
      Claim claim, Waiter waiter, LockWait wait, Request request) {
    if (request == Request.INSTANT) {
      return false;
    }
    boolean ends = wait instanceof LockWait.Timed timed && timed.hasTimeout();
    if (request != Request.EXPLICIT
        && !(ends
            && waiter.queue.conflicting(waiter.holder, waiter.mode).stream()
                .anyMatch(other -> other.isExplicit(claim)))) {
      waiter.holder.goOnWithout(claim);
      return false;
    }
    if (ends) {
      return true;
    }
    throw new DatabaseException(
        SqlState.LOCK_NOT_AVAILABLE,
        "the statement would wait for a lock that its own thread holds on another connection; end that transaction first, or set lock_timeout");
  }

  private void stepAsideAfter(long millis, Waiter waiter) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> stepAside(waiter));
  }

  private void stepAside(Waiter waiter) {
    List<Waiter> next = List.of();
    mutex.lock();
    try {
      if (waiter.holder.waiting == waiter && waiter.yielding != null) {
        waiter.yielding.stepAside(waiter.queue.conflicting(waiter.holder, waiter.mode));
        next = proceed(waiter.queue);
      }
    } finally {
      mutex.unlock();
    }
    tell(next);
  }

  /**
   * Takes exclusive locks of rows; a transaction that has very many keeps them as bitmaps.
   *
   * @param rowIds of committed rows
   */
  public void takeRows(long tableId, long[] rowIds, int count, LockHolder holder, LockWait wait) {
    int next = 0;
    if (holder.claims.size() + count > ManyLocks.FROM) {
      while (next < count) {
        next = takeMany(tableId, rowIds, next, count, holder);
        if (next < count) {
          take(new Claim(tableId, rowIds[next++]), holder, LockMode.ACCESS_EXCLUSIVE, wait);
        }
      }
    }
    for (; next < count; next++) {
      take(new Claim(tableId, rowIds[next]), holder, LockMode.ACCESS_EXCLUSIVE, wait);
    }
  }

  /** Locks rows up to the first that somebody else has, and returns its position. */
  private int takeMany(long tableId, long[] rowIds, int from, int count, LockHolder holder) {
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
    Entry entry = locks.get(new Claim(tableId, rowId));
    if (entry == null || entry == holder) {
      return true;
    }
    many.remove(tableId, rowId, holder);
    return false;
  }

  /** Takes an uncontended lock. After false the caller must ask the lock's {@link #queue}. */
  private boolean takeFree(Claim claim, LockHolder holder, LockMode mode) {
    if (claim.isTable()) {
      return mode.isIntention() && intentions.tryTake(claim.tableId(), holder, mode);
    } else if (mode != LockMode.ACCESS_EXCLUSIVE) {
      return mode == LockMode.SHARE && shareFree(claim, holder);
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
  private boolean releaseFree(Claim claim, LockHolder holder) {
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
  private LockQueue queueFor(Claim claim, LockHolder holder, LockMode mode) {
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

  /**
   * Makes victims of the waits that lead back to a transaction. The caller has the mutex.
   *
   * @throws DatabaseException 40001 unless the transaction outranks them all
   */
  private void breakCycles(Set<Waiter> cycles, LockHolder holder) {
    for (Waiter other : cycles) {
      if (!losses.outranks(holder, other.holder)) {
        losses.add(holder);
        throw deadlock();
      }
    }
    for (Waiter victim : cycles) {
      victim.isVictim = true;
      losses.add(victim.holder);
      waits.remove(victim);
    }
  }

  private static DatabaseException deadlock() {
    return new DatabaseException(
        SqlState.DEADLOCK_DETECTED,
        "this transaction and others wait for each other's locks; run the transaction again");
  }

  /** Ends a wait, whether it was successful or given up. */
  private void stopWaiting(Waiter waiter) {
    List<Waiter> next;
    mutex.lock();
    try {
      waits.remove(waiter);
      if (waiter.granted.isDone() && !waiter.isVictim) {
        return;
      }
      waiter.queue.leave(waiter);
      next = proceed(waiter.queue);
    } finally {
      mutex.unlock();
    }
    tell(next);
  }

  /** Gives a lock to whoever is next, or forgets it. The caller has the mutex. */
  private List<Waiter> proceed(LockQueue queue) {
    List<Waiter> next = queue.grantNext();
    forgetIfUnused(queue);
    return next;
  }

  private void forgetIfUnused(LockQueue queue) {
    if (queue.isUnused()) {
      locks.remove(queue.claim(), queue);
    }
  }

  private static void tell(Collection<Waiter> granted) {
    for (Waiter waiter : granted) {
      waiter.granted.complete(null);
    }
  }

  /**
   * Makes those who wait for a row wait for its new version too: said before anybody can see that
   * one, so that who comes later stands behind them.
   *
   * @param successors gives the row id of the new version that the transaction is about to commit,
   *     or 0
   */
  public void handDown(LockHolder holder, ToLongFunction<Claim> successors) {
    if (!holder.isContended()) {
      return;
    }
    mutex.lock();
    try {
      for (LockQueue queue : holder.queues) {
        boolean ofRows = !queue.claim().isTable() && !queue.claim().isOfCatalog();
        long newer = ofRows && queue.hasWaiters() ? successors.applyAsLong(queue.claim()) : 0;
        if (newer != 0) {
          queue.extendTo(new Claim(queue.claim().tableId(), newer));
          locks.put(queue.claim(), queue);
        }
      }
    } finally {
      mutex.unlock();
    }
  }

  /** Reports the edges of the wait-for graph, as pairs of a waiting caller and one in its way. */
  public void forEachWait(BiConsumer<Object, Object> edges) {
    mutex.lock();
    try {
      waits.forEachEdge(edges);
    } finally {
      mutex.unlock();
    }
  }

  /** How many transactions wait for a lock. */
  public int waiting() {
    mutex.lock();
    try {
      return waits.size();
    } finally {
      mutex.unlock();
    }
  }

  /** Gives back the lock of a row or key that the running statement has taken and not used. */
  public void release(Claim claim, LockHolder holder) {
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
    if (!releaseFree(claim, holder) && locks.get(claim) instanceof LockQueue queue) {
      leave(queue, holder);
    }
  }

  private void leave(LockQueue queue, LockHolder holder) {
    List<Waiter> next;
    mutex.lock();
    try {
      holder.queues.remove(queue);
      queue.release(holder);
      next = proceed(queue);
    } finally {
      mutex.unlock();
    }
    tell(next);
  }

  /** Gives back all locks of a transaction that has ended. */
  public void release(LockHolder holder) {

    intentions.release(holder); // First: until then, others can add it to a queue.
    boolean contended = false;
    for (Claim claim : holder.claims) {
      contended |= !releaseFree(claim, holder);
    }
    holder.claims.clear();
    if (!contended && !holder.isContended() && many.isEmpty()) {
      return;
    }
    List<Waiter> next = new ArrayList<>();
    mutex.lock();
    try {
      many.release(holder);
      losses.ended(holder);
      for (LockQueue queue : holder.queues) {
        Claim replaced = queue.forgetReplaced();
        if (replaced != null) {
          locks.remove(replaced, queue);
        }
        queue.release(holder);
        next.addAll(proceed(queue));
      }
      holder.queues.clear();
    } finally {
      mutex.unlock();
    }
    tell(next);
  }
}
