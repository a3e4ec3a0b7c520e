package io.phenixdb.storage.transaction.lock;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Keeps a waiting schema change from blocking the application. Guarded by the mutex of its {@link
 * LockTable}.
 *
 * <p>The change holds its place in the line for a short time. Then it steps aside, so that later
 * requests pass, until the transactions that it waited for have ended. It then takes its place
 * again for twice as long, so it cannot starve.
 */
final class Yielding {
  static final long FIRST_PATIENCE_MILLIS = 100;

  private final LongConsumer timer;
  private final Set<LockHolder> awaited = new HashSet<>();
  private long patienceMillis = FIRST_PATIENCE_MILLIS;

  /**
   * Begins to hold a place.
   *
   * @param timer has {@link #stepAside} called after some milliseconds
   */
  Yielding(LongConsumer timer) {
    this.timer = timer;
    timer.accept(patienceMillis);
  }

  boolean isAside() {
    return !awaited.isEmpty();
  }

  /** Lets others pass until some holders have released the lock. */
  void stepAside(List<LockHolder> holders) {
    awaited.addAll(holders);
    if (awaited.isEmpty()) { // It stands behind another waiter.
      timer.accept(patienceMillis);
    }
  }

  void released(LockHolder holder) {
    if (awaited.remove(holder) && awaited.isEmpty()) {
      patienceMillis *= 2;
      timer.accept(patienceMillis);
    }
  }
}
