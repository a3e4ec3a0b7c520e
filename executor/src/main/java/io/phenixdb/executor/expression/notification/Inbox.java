package io.phenixdb.executor.expression.notification;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The pending notifications of one session. Thread-safe. */
public final class Inbox {
  /** The interval at which a waiter checks for cancellation. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition arrived = lock.newCondition();
  private final List<Notification> waiting = new ArrayList<>();

  /** Each gives the room of some waiting notifications back to their queue. */
  private final List<Runnable> releases = new ArrayList<>();

  private volatile Runnable onArrival = () -> {};
  private volatile Runnable onLoss = () -> {};
  private final AtomicLong waitingBytes = new AtomicLong();
  private boolean closed;

  /** Has something called when notifications come; it must not block. */
  public void onArrival(Runnable action) {
    onArrival = action;
  }

  /**
   * Names what ends the session when it loses notifications of another node, whose senders this
   * node cannot refuse. It must not block.
   */
  public void onLoss(Runnable action) {
    onLoss = action;
  }

  /** Adds notifications; {@code release} runs when they are taken or dropped. */
  void put(List<Notification> notifications, Runnable release) {
    lock.lock();
    try {
      if (closed) {
        release.run();
        return;
      }
      waiting.addAll(notifications);
      releases.add(release);
      waitingBytes.addAndGet(notifications.stream().mapToLong(Notification::sizeBytes).sum());
      arrived.signalAll();
    } finally {
      lock.unlock();
    }
    onArrival.run();
  }

  /** Adds what another node has received for this session. */
  public void deliver(List<Notification> notifications) {
    if (isFull()) {
      lose();
    }
    put(notifications, () -> {});
  }

  boolean isFull() {
    return waitingBytes.get() > Channels.CAPACITY_BYTES;
  }

  void lose() {
    close();
    onLoss.run();
  }

  /** Drops what has arrived. */
  public void clear() {
    var _ = take();
  }

  /** Drops what has arrived, and all that comes later. */
  public void close() {
    lock.lock();
    try {
      closed = true;
      clear();
    } finally {
      lock.unlock();
    }
  }

  /** Takes what has arrived, in its order. */
  public List<Notification> take() {
    lock.lock();
    try {
      List<Notification> taken = List.copyOf(waiting);
      waiting.clear();
      waitingBytes.set(0);
      releases.forEach(Runnable::run);
      releases.clear();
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
    try (Waiting _ = Waiting.begin()) {
      long left = TimeUnit.MILLISECONDS.toNanos(millis);
      while (waiting.isEmpty() && left > 0) {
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
