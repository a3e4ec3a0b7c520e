package io.phenixdb.storage.runtime.schedule;

import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The threads that run the background tasks of all databases in the process. There is one for each
 * task that is running, and a few that wait, so a blocked task delays no other. Thread-safe.
 *
 * <p>A fixed number of threads would let index builds delay checkpoints, and virtual threads would
 * occupy the carriers that connections need. The pool is static because embedded databases have no
 * common owner. A task must keep no thread-local state between runs.
 */
final class BackgroundThreads {
  static final BackgroundThreads OF_PROCESS = new BackgroundThreads();

  private static final int MAX_WAITING = 8;
  private static final long KEEP_ALIVE_SECONDS = 10;

  private final DelayQueue<Timer> timers = new DelayQueue<>();

  /** The cancellations since the queue was last cleaned. */
  private final AtomicInteger cancelled = new AtomicInteger();

  /** Guarded by this object. */
  private int waiting;

  /** An action that is due at a time of {@link System#nanoTime}. */
  final class Timer implements Delayed {
    private final long dueNanos;
    private volatile @Nullable Runnable action;

    private Timer(long dueNanos, Runnable action) {
      this.dueNanos = dueNanos;
      this.action = action;
    }

    /** Releases the action, which may still run if it is due. */
    void cancel() {
      action = null;
      // A queue of cancelled timers would keep a thread alive.
      if (cancelled.incrementAndGet() > timers.size() / 2) {
        cancelled.set(0);
        timers.removeIf(timer -> timer.action == null);
        wakeOneIfIdle();
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.signum(dueNanos - ((Timer) other).dueNanos);
    }
  }

  private final class Worker extends Thread {
    Worker() {
      super(null, null, "phenix-background", 0, false);
      setDaemon(true);
    }

    @Override
    public void run() {
      boolean needed = true;
      while (needed) {
        needed = runNext();
      }
    }
  }

  private BackgroundThreads() {}

  static boolean isCurrent() {
    return Thread.currentThread() instanceof Worker;
  }

  /** Runs an action, which must not throw, once it is due. */
  Timer runAt(long dueNanos, Runnable action) {
    Timer timer = new Timer(dueNanos, action);
    timers.add(timer);
    ensureOneWaits();
    return timer;
  }

  /** After the last database has closed, each worker ends at once and wakes the next. */
  private synchronized void wakeOneIfIdle() {
    if (waiting > 0 && timers.isEmpty()) {
      timers.add(new Timer(System.nanoTime(), () -> {}));
    }
  }

  private synchronized void ensureOneWaits() {
    if (waiting == 0 && !timers.isEmpty()) {
      try {
        new Worker().start();
        waiting++;
      } catch (OutOfMemoryError noThread) {
        // The next worker that finishes takes over.
      }
    }
  }

  /** Returns whether the calling worker continues waiting. */
  private boolean runNext() {
    Timer timer;
    try {
      timer = timers.poll(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException | OutOfMemoryError e) {
      return true;
    }
    synchronized (this) {
      waiting--;
    }
    if (timer != null && timer.action instanceof Runnable action) {
      ensureOneWaits();
      action.run();
    }
    synchronized (this) {
      boolean needed = !timers.isEmpty() && waiting < (timer == null ? 1 : MAX_WAITING);
      waiting += needed ? 1 : 0;
      wakeOneIfIdle();
      return needed;
    }
  }
}
