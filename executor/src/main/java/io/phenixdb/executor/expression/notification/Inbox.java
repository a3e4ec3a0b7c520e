package io.phenixdb.executor.expression.notification;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The pending notifications of one session. Thread-safe. */
public final class Inbox {
  /** Notifications that wait at most; a session that leaves more hears of no other. */
  static final int CAPACITY = 10_000;

  /** The interval at which a waiter checks for cancellation. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition arrived = lock.newCondition();
  private final List<Notification> waiting = new ArrayList<>();
  private volatile Runnable onArrival = () -> {};
  private boolean full;

  /** Has something called when notifications come; it must not block. */
  public void onArrival(Runnable action) {
    onArrival = action;
  }

  void put(Notification notification) {
    lock.lock();
    try {
      full |= waiting.size() == CAPACITY;
      if (!full) {
        waiting.add(notification);
      }
      arrived.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Adds what another node has received for this session. */
  public void deliver(List<Notification> notifications) {
    notifications.forEach(this::put);
    arrived();
  }

  /** Drops what has arrived. */
  public void clear() {
    lock.lock();
    try {
      waiting.clear();
      full = false;
    } finally {
      lock.unlock();
    }
  }

  void arrived() {
    onArrival.run();
  }

  /**
   * Takes what has arrived, in its order.
   *
   * @throws DatabaseException 53400 once when some were lost, since too many had been left here
   */
  public List<Notification> take() {
    lock.lock();
    try {
      List<Notification> taken = List.copyOf(waiting);
      if (taken.isEmpty() && full) {
        full = false;
        throw new DatabaseException(
            SqlState.CONFIGURATION_LIMIT_EXCEEDED,
            "notifications were lost, since this session had left "
                + CAPACITY
                + " of them; take them more often");
      }
      waiting.clear();
      return taken;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Takes what has arrived, waiting for it if there is nothing.
   *
   * @param millis how long at most
   * @param check called now and then; what it throws ends the waiting
   */
  public List<Notification> take(long millis, Runnable check) {
    lock.lock();
    try {
      long left = TimeUnit.MILLISECONDS.toNanos(millis);
      while (waiting.isEmpty() && !full && left > 0) {
        check.run();
        long turn = Math.min(left, CHECK_NANOS);
        left -= turn - Math.max(0, arrived.awaitNanos(turn));
      }
      return take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(SqlState.QUERY_CANCELED, "the wait was interrupted", e);
    } finally {
      lock.unlock();
    }
  }
}
