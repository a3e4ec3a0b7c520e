package io.phenixdb.server.limit;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.runtime.schedule.Waiting;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many requests of a port work at a time. A request that is {@link Waiting} gives up its
 * slot, and continues at once afterwards, even above the limit. Thread-safe.
 */
public final class RequestSlots {
  /** Slots for short requests beside those of the limit. */
  public static final int RESERVED = 16;

  private final IntSupplier limit;
  private final IntSupplier waitingLimit;
  private final Runnable onWaitingChange;
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger reserved = new AtomicInteger();
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicInteger queued = new AtomicInteger();

  /** The requests that wait for a slot, in the order of their arrival. Guarded by itself. */
  private final Queue<CompletableFuture<Slot>> queue = new ArrayDeque<>();

  /** When a request last left the queue with a slot. */
  private volatile long movedNanos = System.nanoTime();

  /**
   * Slots whose limits may change at any time.
   *
   * @param waitingLimit bounds the threads: further requests keep their slots while they wait, and
   *     further ones are not queued
   * @param onWaitingChange runs after {@link #waiting} has changed
   */
  public RequestSlots(IntSupplier limit, IntSupplier waitingLimit, Runnable onWaitingChange) {
    this.limit = limit;
    this.waitingLimit = waitingLimit;
    this.onWaitingChange = onWaitingChange;
  }

  /** The slot of one request. Any thread may close it. */
  public final class Slot implements Waiting.Claim, AutoCloseable {
    /** Where the request is counted; null once it has ended. */
    private @Nullable AtomicInteger counter;

    private Slot(AtomicInteger counter) {
      this.counter = counter;
    }

    @Override
    public synchronized boolean suspend() {
      if (counter == null
          || counter.equals(waiting)
          || !tryCount(waiting, waitingLimit.getAsInt())) {
        return false;
      }
      moveTo(waiting);
      onWaitingChange.run();
      return true;
    }

    @Override
    public synchronized void resume() {
      if (counter != null) {
        running.incrementAndGet();
        moveTo(running);
      }
    }

    @Override
    public synchronized void close() {
      moveTo(null);
    }

    private void moveTo(@Nullable AtomicInteger next) {
      AtomicInteger left = counter;
      counter = next;
      if (left != null) {
        left.decrementAndGet();
        if (left.equals(waiting)) {
          onWaitingChange.run();
        } else if (queued.get() > 0) {
          serveQueue();
        }
      }
    }
  }

  private static boolean tryCount(AtomicInteger counter, int most) {
    for (int now = counter.get(); now < most; now = counter.get()) {
      if (counter.compareAndSet(now, now + 1)) {
        return true;
      }
    }
    return false;
  }

  /** A slot, or null if all are taken or owed to queued requests. */
  public @Nullable Slot tryTake() {
    return !hasQueue() && tryCount(running, limit.getAsInt()) ? new Slot(running) : null;
  }

  /** One of the slots for short requests, or null if all are taken. */
  public @Nullable Slot tryTakeReserved() {
    return tryCount(reserved, RESERVED) ? new Slot(reserved) : null;
  }

  /** A slot that may exceed the limit, for a session that others may be waiting for. */
  public Slot takeAtOnce() {
    running.incrementAndGet();
    return new Slot(running);
  }

  /** Waits in the queue for a slot. */
  public Slot take() throws InterruptedException {
    return requireNonNull(take(Duration.ofNanos(Long.MAX_VALUE)));
  }

  /**
   * Waits in the queue for a slot.
   *
   * @param patience how long the queue may stand still
   * @return null after that time, or at once if the queue is full
   */
  public @Nullable Slot take(Duration patience) throws InterruptedException {
    if (tryTake() instanceof Slot free) {
      return free;
    } else if (!tryCount(queued, waitingLimit.getAsInt())) {
      return null;
    }
    CompletableFuture<Slot> turn = new CompletableFuture<>();
    Slot slot = null;
    try {
      synchronized (queue) {
        queue.add(turn);
      }
      onWaitingChange.run();
      slot = await(turn, patience.toNanos());
      return slot;
    } finally {
      if (slot == null) {
        leave(turn);
      }
      onWaitingChange.run();
    }
  }

  private @Nullable Slot await(CompletableFuture<Slot> turn, long patienceNanos)
      throws InterruptedException {
    long arrivedNanos = System.nanoTime();
    for (long left = patienceNanos; left > 0; ) {
      serveQueue();
      try {
        return turn.get(left, TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        long now = System.nanoTime();
        left = patienceNanos - Math.min(now - arrivedNanos, now - movedNanos);
      } catch (ExecutionException e) {
        throw new AssertionError("a turn never fails", e);
      }
    }
    return null;
  }

  private void leave(CompletableFuture<Slot> turn) {
    synchronized (queue) {
      if (queue.remove(turn)) {
        queued.decrementAndGet();
      }
    }
    if (turn.isDone()) {
      turn.resultNow().close();
    }
  }

  private void serveQueue() {
    synchronized (queue) {
      while (!queue.isEmpty() && tryCount(running, limit.getAsInt())) {
        movedNanos = System.nanoTime();
        queued.decrementAndGet();
        queue.remove().complete(new Slot(running));
      }
    }
  }

  /** Whether a request waits in the queue for a slot. */
  public boolean hasQueue() {
    return queued.get() > 0;
  }

  /** The number of requests that have a thread but no slot. */
  public int waiting() {
    return waiting.get() + queued.get();
  }
}
