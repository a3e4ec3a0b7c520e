package io.phenixdb.storage.database;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Threads that repeat a task until they are closed, each with its own pause. A task that fails is
 * reported, counted and repeated, whatever it fails with: nobody would do its work if the thread
 * ended, and memory that was short for one task is there for the next.
 */
final class BackgroundWork implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(BackgroundWork.class);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition waiting = lock.newCondition();
  private final List<Thread> threads = new ArrayList<>();
  private final LongAdder failures = new LongAdder();
  private final Set<String> hurried = new HashSet<>();
  private boolean closed;

  /** Starts a thread. */
  void repeat(String name, long pauseMillis, Runnable task) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("phenix-" + name)
            .start(() -> {
              Reports reports = new Reports(name);
              while (pause(name, pauseMillis)) {
                try {
                  task.run();
                  reports.succeeded();
                } catch (Throwable e) {
                  failures.increment();
                  reports.failed(e);
                }
              }
            });
    threads.add(thread);
  }

  /** Has a task run now, or once more when it is running. */
  void hurry(String name) {
    lock.lock();
    try {
      hurried.add(name);
      waiting.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Starts a thread that ends once its task says that there is nothing more to do. */
  void finish(String name, BooleanSupplier task) {
    threads.add(
        Thread.ofPlatform()
            .daemon()
            .name("phenix-" + name)
            .start(() -> {
              boolean more = true;
              while (more && pause(name, 0)) {
                more = task.getAsBoolean();
              }
            }));
  }

  /** Whether threads were started and are not told to end. */
  boolean isRunning() {
    lock.lock();
    try {
      return !closed && !threads.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** How often tasks have failed. */
  long failures() {
    return failures.sum();
  }

  /** Tells of a task that fails, but not each time when it goes on. Confined to its thread. */
  private static final class Reports {
    private final String name;
    private String last = "";
    private long repeated;

    Reports(String name) {
      this.name = name;
    }

    void failed(Throwable e) {
      try {
        String reason = e.toString();
        repeated = reason.equals(last) ? repeated + 1 : 1;
        last = reason;
        // The 1st, 2nd, 4th, 8th time and so on.
        if (Long.bitCount(repeated) == 1) {
          if (e instanceof Error) {
            LOGGER.error("{} failed {} times and will be tried again", name, repeated, e);
          } else {
            LOGGER.warn("{} failed {} times and will be tried again: {}", name, repeated, reason);
          }
        }
      } catch (Throwable silent) {
        // Without memory for a report there is the count, and the next failure.
        last = "";
      }
    }

    void succeeded() {
      if (repeated > 0) {
        repeated = 0;
        last = "";
        LOGGER.info("{} works again", name);
      }
    }
  }

  /** Waits; false when it is time to end. */
  private boolean pause(String name, long pauseMillis) {
    lock.lock();
    try {
      long nanos = pauseMillis * 1_000_000;
      while (!closed && nanos > 0 && !hurried.contains(name)) {
        try {
          nanos = waiting.awaitNanos(nanos);
        } catch (InterruptedException e) {
          // Only close() ends this thread, by its flag.
          continue;
        }
      }
      hurried.remove(name);
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  /** Lets running tasks finish and ends the threads. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      waiting.signalAll();
    } finally {
      lock.unlock();
    }
    threads.forEach(BackgroundWork::join);
  }

  /** Waits for the end of a thread, whatever interrupts the caller. */
  static void join(Thread thread) {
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
