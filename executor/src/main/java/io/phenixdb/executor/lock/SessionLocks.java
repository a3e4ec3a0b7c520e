package io.phenixdb.executor.lock;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The advisory locks of one session. Confined to the session. */
public final class SessionLocks {
  private final AdvisoryLocks locks;
  private final long sessionId;
  private final Consumer<Runnable> atTransactionEnd;
  private final LongSupplier timeoutMillis;
  private BooleanSupplier elsewhere = () -> false;
  private Runnable leaderCheck = () -> {};
  private final AtomicInteger holds = new AtomicInteger();

  /** How often the session holds each lock, beside the holds of its transaction. */
  private final Map<AdvisoryLocks.Request, Integer> held = new HashMap<>();

  /**
   * No locks yet.
   *
   * @param atTransactionEnd takes what is to be done when the transaction ends
   * @param timeoutMillis the longest wait, 0 for any
   */
  public SessionLocks(
      AdvisoryLocks locks,
      long sessionId,
      Consumer<Runnable> atTransactionEnd,
      LongSupplier timeoutMillis) {
    this.locks = locks;
    this.sessionId = sessionId;
    this.atTransactionEnd = atTransactionEnd;
    this.timeoutMillis = timeoutMillis;
  }

  /** Refuses locks while another node keeps those that writers rely on. */
  public void refuseWhile(BooleanSupplier keptElsewhere) {
    elsewhere = keptElsewhere;
  }

  /** Names a check that runs before and after a lock is taken, and fails if the locks are void. */
  public void confirmBy(Runnable check) {
    leaderCheck = check;
  }

  /**
   * Takes a lock; tells whether it has.
   *
   * @param ofTransaction whether the end of the transaction releases it
   * @param check called while it waits; null not to wait
   * @throws DatabaseException 55P03 when the wait is longer than lock_timeout
   */
  public boolean take(
      AdvisoryLocks.Key key, boolean shared, boolean ofTransaction, @Nullable Runnable check) {
    leaderCheck.run();
    if (elsewhere.getAsBoolean()) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "advisory locks are kept by the leader; connect to the one that sys.nodes names, or start the nodes with --forward-writes");
    }
    AdvisoryLocks.Request request = new AdvisoryLocks.Request(sessionId, key, shared);
    if (check != null) {
      long limit = timeoutMillis.getAsLong();
      long start = System.nanoTime();
      locks.take(
          request,
          () -> {
            check.run();
            if (limit > 0 && System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(limit)) {
              throw new DatabaseException(
                  SqlState.LOCK_NOT_AVAILABLE,
                  "an advisory lock was not free within lock_timeout, " + limit + " ms");
            }
          });
    } else if (!locks.tryTake(request)) {
      return false;
    }
    holds.incrementAndGet();
    if (ofTransaction) {
      atTransactionEnd.accept(() -> release(request));
    } else {
      held.merge(request, 1, Integer::sum);
    }
    leaderCheck.run();
    return true;
  }

  /** Gives back one hold of the session; tells whether it had one. */
  public boolean release(AdvisoryLocks.Key key, boolean shared) {
    AdvisoryLocks.Request request = new AdvisoryLocks.Request(sessionId, key, shared);
    if (!held.containsKey(request)) {
      return false;
    }
    held.computeIfPresent(request, (same, count) -> count == 1 ? null : count - 1);
    release(request);
    return true;
  }

  /** Gives back all holds of the session. */
  public void releaseAll() {
    held.forEach((request, count) -> IntStream.range(0, count).forEach(i -> release(request)));
    held.clear();
  }

  /** Whether the session holds none. */
  public boolean isEmpty() {
    return held.isEmpty();
  }

  /** Whether the session or its transaction holds any. Thread-safe. */
  public boolean holdsAny() {
    return holds.get() > 0;
  }

  private void release(AdvisoryLocks.Request request) {
    holds.decrementAndGet();
    locks.release(request);
  }
}
