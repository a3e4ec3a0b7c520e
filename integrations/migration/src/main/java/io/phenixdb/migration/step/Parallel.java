package io.phenixdb.migration.step;

import io.phenixdb.migration.model.MigrationException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Works off a list of tasks with one thread for each worker. */
final class Parallel {
  private Parallel() {}

  /** What a worker does with a task. */
  interface Job<W, T> {
    void run(W worker, T task) throws SQLException;
  }

  /**
   * Runs all tasks, and {@code tick} at an interval in the caller's thread. After a failure no
   * further task begins, and the first failure is thrown when the running tasks have ended.
   */
  static <W, T> void run(List<W> workers, List<T> tasks, Job<W, T> job, Runnable tick)
      throws SQLException {
    Queue<T> remaining = new ConcurrentLinkedQueue<>(tasks);
    AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    List<Thread> threads = new ArrayList<>();
    for (W worker : workers) {
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .name("migrate-", threads.size())
              .start(() -> {
                try {
                  for (T task = remaining.poll();
                      task != null && failure.get() == null;
                      task = remaining.poll()) {
                    job.run(worker, task);
                  }
                } catch (SQLException | RuntimeException | Error e) {
                  failure.compareAndSet(null, e);
                }
              }));
    }
    threads.forEach(thread -> await(thread, tick));
    switch (failure.get()) {
      case null -> {}
      case SQLException e -> throw e;
      case Error e -> throw e;
      case Throwable e -> throw (RuntimeException) e;
    }
  }

  private static void await(Thread thread, Runnable tick) {
    try {
      while (!thread.join(Duration.ofSeconds(2))) {
        tick.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MigrationException("interrupted", e);
    }
  }
}
