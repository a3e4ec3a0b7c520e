package io.phenixdb.storage.runtime.schedule;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs periodic background tasks, each on its own thread. Every failure, including an {@link
 * Error}, is counted and logged, and the task runs again after its pause. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
  private final Runnable onFailure;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final Set<String> hurried = new HashSet<>();
  private volatile boolean closed;

  /** A task that chooses its own pauses. */
  public interface Task {
    /**
     * Runs the task once.
     *
     * @param hurried whether {@link #hurry} asked for this run
     * @return the pause before the next run, or null when the task is finished
     */
    @Nullable Duration run(boolean hurried);
  }

  /**
   * Creates a scheduler without tasks.
   *
   * @param onFailure counts a failed run, for the metric {@code phenix.background.failures}
   */
  public Scheduler(Runnable onFailure) {
    this.onFailure = onFailure;
  }

  /**
   * Starts a task.
   *
   * @param pause before the first run, and after a run that failed
   */
  public void schedule(String name, Duration pause, Task task) {
    start(name, pause, pause, task);
  }

  /** Starts a task that runs with a fixed pause. */
  public void repeat(String name, long pauseMillis, Runnable task) {
    Duration pause = Duration.ofMillis(pauseMillis);
    schedule(
        name,
        pause,
        hurried -> {
          task.run();
          return pause;
        });
  }

  /** Starts a task that runs without pauses until it returns false. */
  public void finish(String name, BooleanSupplier step) {
    start(
        name,
        Duration.ZERO,
        Duration.ofSeconds(1),
        hurried -> step.getAsBoolean() ? Duration.ZERO : null);
  }

  private void start(String name, Duration firstPause, Duration retryPause, Task task) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("phenix-" + name)
            .unstarted(() -> run(name, firstPause, retryPause, task));
    threads.add(thread);
    thread.start();
  }

  private void run(String name, Duration firstPause, Duration retryPause, Task task) {
    FailureLog log = new FailureLog(name);
    Duration pause = firstPause;
    while (pause != null) {
      boolean asked = await(name, pause);
      if (closed) {
        break;
      }
      try {
        pause = task.run(asked);
        log.succeeded();
      } catch (Throwable failure) {
        pause = retryPause;
        if (!closed) {
          onFailure.run();
          log.failed(failure);
        }
      }
    }
    threads.remove(Thread.currentThread());
  }

  /** Waits for the pause to pass; returns whether {@link #hurry} was called. */
  private boolean await(String name, Duration pause) {
    lock.lock();
    try {
      long nanos = pause.toNanos();
      while (!closed && nanos > 0 && !hurried.contains(name)) {
        try {
          nanos = changed.awaitNanos(nanos);
        } catch (InterruptedException e) {
          continue; // Only close() ends a task.
        }
      }
      return hurried.remove(name);
    } finally {
      lock.unlock();
    }
  }

  /** Runs a task now, or once more if it is running. */
  public void hurry(String name) {
    lock.lock();
    try {
      hurried.add(name);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Whether there are tasks and the scheduler is not closed. */
  public boolean isRunning() {
    return !closed && !threads.isEmpty();
  }

  /** Whether {@link #close} was called; a long task should then return early. */
  public boolean isClosed() {
    return closed;
  }

  /** Stops all tasks and waits for the runs in progress. */
  @Override
  public void close() {
    stop();
    threads.forEach(Scheduler::join);
  }

  /** Like {@link #close}, but interrupts the runs in progress. */
  public void closeNow() {
    stop();
    threads.forEach(Thread::interrupt);
    close();
  }

  private void stop() {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a thread to end, even if the caller is interrupted. */
  public static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
