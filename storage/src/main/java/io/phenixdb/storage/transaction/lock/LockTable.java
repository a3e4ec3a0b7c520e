package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * The lock manager: requests, waits and releases of all kinds of locks. Thread-safe.
 *
 * <p>{@link LockEntries} records the holders. One mutex guards all queues and the {@link
 * WaitForGraph}.
 */
public final class LockTable {
  private static final int ALL_MODES = -1;

  /** How long another thread has to continue a transaction that the waiting thread ran last. */
  private static final long HANDOVER_MILLIS = 1_000;

  private final ReentrantLock mutex = new ReentrantLock();
  private final LockEntries entries = new LockEntries(mutex);
  private final AtomicInteger advisoryCount = new AtomicInteger();

  private final WaitForGraph waits = new WaitForGraph();
  private final DeadlockLosses losses = new DeadlockLosses();

  /** The state of a lock: one holder, several sharing holders, or a queue. */
  sealed interface Entry permits LockHolder, Sharers, LockQueue {}

  /** The ways to ask for a lock. */
  private enum Request {
    PLAIN,
    YIELDING,
    TENTATIVE,
    EXPLICIT,
    /** A tentative wait for a transaction of the same caller. */
    HANDOVER,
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
      return tryGrant(entries.queueFor(claim, holder, mode), holder, mode);
    } finally {
      mutex.unlock();
    }
  }

  /**
   * Takes a lock, waiting in line for those who have it.
   *
   * @return false if the lock is held by another transaction of the same caller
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
   * Takes a lock that the transaction must not continue without. Workers of a pool take turns on a
   * connection, so a holder that this caller ran last first gets some time to go on without it.
   *
   * @throws DatabaseException 55P03 instead of an endless wait for a transaction of the same caller
   */
  public void takeExplicit(Claim claim, LockHolder holder, LockMode mode, LockWait wait) {
    if (!take(claim, holder, mode, wait, Request.EXPLICIT)
        && !takeWithin(claim, holder, mode, wait, HANDOVER_MILLIS, Request.HANDOVER)
        && !take(claim, holder, mode, wait, Request.EXPLICIT)) {
      throw new DatabaseException(
          SqlState.LOCK_NOT_AVAILABLE,
          "the statement would wait for a lock that its own thread holds on another connection; end that transaction first, or set lock_timeout");
    }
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
    return entries.anyHolder(claim, mode, other -> other != holder);
  }

  /** Whether any transaction has locked a row or key exclusively. */
  public boolean isTaken(Claim claim) {
    return entries.anyHolder(claim, LockMode.SHARE, _ -> true);
  }

  /** Whether another transaction has locked a row or key explicitly. */
  public boolean isTakenExplicitly(Claim claim, LockHolder holder) {
    return entries.anyHolder(
        claim, LockMode.ACCESS_EXCLUSIVE, other -> other != holder && other.isExplicit(claim));
  }

  /** Whether a transaction has the lock of a row or key, in any mode. */
  public boolean holds(Claim claim, LockHolder holder) {
    return entries.anyHolder(claim, LockMode.ACCESS_EXCLUSIVE, other -> other == holder);
  }

  /** After false, a holder with savepoints does not have the lock in that mode yet. */
  private boolean takeFree(Claim claim, LockHolder holder, LockMode mode) {
    if (holder.savepoints != null && entries.holds(claim, holder, mode)) {
      return true;
    }
    boolean taken = entries.takeFree(claim, holder, mode);
    if (taken) {
      holder.took(claim, mode);
    }
    return taken;
  }

  private static boolean tryGrant(LockQueue queue, LockHolder holder, LockMode mode) {
    boolean granted = queue.tryGrant(holder, mode);
    if (granted) {
      holder.took(queue.claim(), mode);
    }
    return granted;
  }

  /** Returns false if the wait has taken too long, or would be part of a deadlock. */
  public boolean takeTentatively(
      Claim claim, LockHolder holder, LockMode mode, LockWait wait, long millis) {
    return takeWithin(claim, holder, mode, wait, millis, Request.TENTATIVE);
  }

  private boolean takeWithin(
      Claim claim, LockHolder holder, LockMode mode, LockWait wait, long millis, Request request) {
    LockWait limited =
        granted -> {
          Waiter waiter = holder.waiting;
          if (waiter != null) {
            after(millis, () -> withdraw(waiter));
          }
          wait.await(granted);
        };
    try {
      take(claim, holder, mode, limited, request);
      return true;
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DEADLOCK_DETECTED) {
        throw e;
      }
      return false;
    }
  }

  private void withdraw(Waiter waiter) {
    mutex.lock();
    try {
      if (waiter.holder.waiting != waiter
          || holds(waiter.queue.claim(), waiter.holder, waiter.mode)) {
        return;
      }
      waiter.isVictim = true;
      waits.remove(waiter);
    } finally {
      mutex.unlock();
    }
    tell(List.of(waiter));
  }

  private boolean take(
      Claim claim, LockHolder holder, LockMode mode, LockWait wait, Request request) {
    boolean instant = request == Request.INSTANT;
    if (!instant && takeFree(claim, holder, mode)) {
      return true;
    }
    Waiter waiter;
    List<Waiter> woken = new ArrayList<>();
    mutex.lock();
    try {
      LockQueue queue = entries.queueFor(claim, holder, mode);
      if (instant ? queue.conflicting(holder, mode).isEmpty() : tryGrant(queue, holder, mode)) {
        forgetIfUnused(queue);
        return true;
      }
      waiter = new Waiter(holder, mode, queue);
      waiter.isTentative = request == Request.TENTATIVE || request == Request.HANDOVER;
      waiter.isBackground = wait == LockWait.SLEEPING;
      if (waiter.isBackground && waiter.waitsForPrepared()) {
        throw heldByPrepared();
      }
      WaitForGraph.Obstacles obstacles = waits.obstacles(waiter);
      if (obstacles.ownCaller() && !waitsForOwnCaller(claim, waiter, wait, request)) {
        if (request != Request.EXPLICIT) {
          holder.markPassed();
        }
        return false;
      }
      Set<Waiter> overtaking = Set.of();
      if (!obstacles.cycles().isEmpty()) {
        WaitForGraph.Obstacles holders = waits.holdersInTheWay(waiter);
        if (holders.cycles().isEmpty() && !holders.ownCaller()) {
          overtaking = holders.reached();
        } else if (waiter.isTentative) {
          throw deadlock();
        } else {
          breakCycles(obstacles.cycles(), holder);
          woken.addAll(obstacles.cycles());
        }
      }
      if (request == Request.YIELDING) {
        waiter.yielding = new Yielding(millis -> after(millis, () -> stepAside(waiter)));
      }
      queue.enqueue(waiter);
      waits.add(waiter);
      // A cycle that exists only by the order of queues needs no victim.
      for (Waiter each : overtaking) {
        each.overtakes = true;
        woken.addAll(proceed(each.queue));
      }
    } finally {
      mutex.unlock();
    }
    try {
      tell(woken);
      wait.await(waiter.granted);
    } finally {
      stopWaiting(waiter, instant);
    }
    if (waiter.isVictim) {
      throw waiter.yieldsToPrepared ? heldByPrepared() : deadlock();
    }
    if (instant) {
      leave(waiter.queue, holder, ALL_MODES);
    }
    return true;
  }

  /**
   * Only the caller could end such a wait. It continues without the lock, unless that is explicit
   * and the wait has a timeout. The caller has the mutex.
   */
  private static boolean waitsForOwnCaller(
      Claim claim, Waiter waiter, LockWait wait, Request request) {
    if (request == Request.INSTANT || request == Request.HANDOVER) {
      return request == Request.HANDOVER;
    }
    boolean ends = wait instanceof LockWait.Timed timed && timed.hasTimeout();
    if (request != Request.EXPLICIT
        && !(ends
            && waiter.queue.conflicting(waiter.holder, waiter.mode).stream()
                .anyMatch(other -> other.isExplicit(claim)))) {
      waiter.holder.goOnWithout(claim);
      return false;
    }
    return ends;
  }

  private static void after(long millis, Runnable step) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run).execute(step);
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
        next = entries.takeMany(tableId, rowIds, next, count, holder);
        if (next < count) {
          take(new Claim(tableId, rowIds[next++]), holder, LockMode.ACCESS_EXCLUSIVE, wait);
        }
      }
    }
    for (; next < count; next++) {
      take(new Claim(tableId, rowIds[next]), holder, LockMode.ACCESS_EXCLUSIVE, wait);
    }
  }

  /**
   * Makes victims of the waits that lead back to a transaction. The caller has the mutex.
   *
   * @throws DatabaseException 40001 unless the transaction outranks them all
   */
  private void breakCycles(Set<Waiter> cycles, LockHolder holder) {
    for (Waiter other : cycles) {
      if (!other.isTentative && !losses.outranks(holder, other.holder)) {
        losses.add(holder);
        throw deadlock();
      }
    }
    for (Waiter victim : cycles) {
      victim.isVictim = true;
      if (!victim.isTentative) {
        losses.add(victim.holder);
      }
      waits.remove(victim);
    }
  }

  private static DatabaseException deadlock() {
    return new DatabaseException(
        SqlState.DEADLOCK_DETECTED,
        "this transaction and others wait for each other's locks; run the transaction again");
  }

  private static DatabaseException heldByPrepared() {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a prepared transaction has locked what it needs; run the transaction again");
  }

  /**
   * Notes that a transaction is prepared. It may keep its locks for days, so background work that
   * needs one fails with 40001 and tries again later.
   */
  public void markPrepared(LockHolder holder) {
    List<Waiter> victims;
    mutex.lock();
    try {
      holder.isPrepared = true;
      victims =
          !holder.isContended()
              ? List.of()
              : waits.waiters().stream()
                  .filter(waiter -> waiter.isBackground && waiter.waitsForPrepared())
                  .toList();
      for (Waiter victim : victims) {
        victim.yieldsToPrepared = true;
        victim.isVictim = true;
        waits.remove(victim);
      }
    } finally {
      mutex.unlock();
    }
    tell(victims);
  }

  /** Gives a prepared transaction a lock at once, even beside holders that conflict with it. */
  public void grant(Claim claim, LockHolder holder, LockMode mode) {
    if (takeFree(claim, holder, mode)) {
      return;
    }
    mutex.lock();
    try {
      entries.queueFor(claim, holder, mode).grant(holder, mode);
    } finally {
      mutex.unlock();
    }
  }

  /** Reports each lock of a transaction at least once. Called by that transaction's thread. */
  public void forEachHeld(LockHolder holder, BiConsumer<Claim, LockMode> action) {
    entries.forEachHeld(holder, action);
  }

  /** Ends a wait, whether it was successful or given up. */
  private void stopWaiting(Waiter waiter, boolean instant) {
    List<Waiter> next;
    mutex.lock();
    try {
      waits.remove(waiter);
      if (!instant && (waiter.queue.modesOf(waiter.holder) & waiter.mode.bit()) != 0) {
        waiter.holder.took(waiter.queue.claim(), waiter.mode);
      }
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

  /** Grants a lock to the next waiter, or removes it. The caller has the mutex. */
  private List<Waiter> proceed(LockQueue queue) {
    List<Waiter> next = queue.grantNext();
    forgetIfUnused(queue);
    return next;
  }

  private void forgetIfUnused(LockQueue queue) {
    if (queue.isUnused()) {
      entries.remove(queue.claim(), queue);
    }
  }

  private static void tell(Collection<Waiter> granted) {
    for (Waiter waiter : granted) {
      waiter.granted.complete(null);
    }
  }

  /**
   * Makes the waiters for a row wait for its new version too. Called before that is visible, so
   * that later requests queue behind them.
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
          entries.put(queue);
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

  /** A new holder of advisory locks. */
  public AdvisoryLocks advisoryLocks(long sessionId) {
    return new AdvisoryHolder(this, sessionId, advisoryCount);
  }

  /** As {@link io.phenixdb.storage.engine.StorageEngine#locks}. */
  public List<LockInfo> list(boolean onlyWaiting) {
    Set<LockInfo> all = new LinkedHashSet<>();
    if (!onlyWaiting) {
      entries.list(all::add);
    }
    mutex.lock();
    try {
      waits.waiters().forEach(waiter -> all.add(waiter.info()));
    } finally {
      mutex.unlock();
    }
    return List.copyOf(all);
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
    if (entries.release(claim, holder) instanceof LockQueue queue) {
      leave(queue, holder, ALL_MODES);
    }
  }

  /** Whether a request would give a transaction nothing new. */
  public boolean holds(Claim claim, LockHolder holder, LockMode mode) {
    return entries.holds(claim, holder, mode);
  }

  /** Releases one mode. Only a queue can have several for one holder. */
  void release(Claim claim, LockHolder holder, LockMode mode) {
    if (claim.isTable()) {
      entries.intentions.release(claim.tableId(), holder, mode);
    }
    if (entries.release(claim, holder) instanceof LockQueue queue) {
      leave(queue, holder, mode.bit());
    }
  }

  /**
   * Releases the locks that were taken since a {@link LockHolder#markSavepoint savepoint}, or all
   * for 0.
   */
  public void releaseSince(int savepoint, LockHolder holder) {
    if (holder.savepoints != null) {
      holder.savepoints.removeSince(savepoint, (claim, mode) -> release(claim, holder, mode));
    }
    if (savepoint == 0) {
      release(holder);
    }
  }

  private void leave(LockQueue queue, LockHolder holder, int modes) {
    List<Waiter> next;
    mutex.lock();
    try {
      queue.release(holder, modes);
      if (queue.modesOf(holder) == 0) {
        holder.queues.remove(queue);
      }
      next = proceed(queue);
    } finally {
      mutex.unlock();
    }
    tell(next);
  }

  /** Gives back all locks of a transaction that has ended. */
  public void release(LockHolder holder) {
    entries.intentions.release(holder); // First: until then, others can add it to a queue.
    boolean contended = false;
    for (Claim claim : holder.claims) {
      contended |= !entries.releaseFree(claim, holder);
    }
    holder.claims.clear();
    if (!contended && !holder.isContended() && entries.many.isEmpty()) {
      return;
    }
    List<Waiter> next = new ArrayList<>();
    mutex.lock();
    try {
      entries.many.release(holder);
      losses.ended(holder);
      for (LockQueue queue : holder.queues) {
        Claim replaced = queue.forgetReplaced();
        if (replaced != null) {
          entries.remove(replaced, queue);
        }
        queue.release(holder, ALL_MODES);
        next.addAll(proceed(queue));
      }
      holder.queues.clear();
    } finally {
      mutex.unlock();
    }
    tell(next);
  }
}
