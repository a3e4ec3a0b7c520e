package io.phenixdb.storage.index.pgm.analytics;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.SearchGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/** Lends threads, and ends the computation when it has asked so many times. */
final class Watch implements SearchGuard {
  static final int THREADS = 4;

  private static final ExecutorService POOL =
      Executors.newFixedThreadPool(THREADS, Thread.ofPlatform().daemon().factory());

  final long most;
  final AtomicLong checks = new AtomicLong();
  final AtomicLong told = new AtomicLong();

  Watch(long most) {
    this.most = most;
  }

  @Override
  public void check() {
    if (checks.incrementAndGet() > most) {
      throw new DatabaseException(SqlState.QUERY_CANCELED, "enough");
    }
  }

  @Override
  public void hold(long bytes) {}

  @Override
  public void progress(long done, long total) {
    assertTrue(total == -1 || done <= total, done + " of " + total);
    told.incrementAndGet();
  }

  @Override
  public int parallelism() {
    return THREADS;
  }

  @Override
  public void inParallel(int count, IntConsumer task) {
    List<Future<?>> futures = new ArrayList<>();
    for (int i = count - 1; i >= 0; i--) { // another order than one thread's
      int number = i;
      futures.add(
          POOL.submit(() -> {
            check();
            task.accept(number);
          }));
    }
    for (Future<?> future : futures) {
      try {
        future.get();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      } catch (ExecutionException e) {
        throw (RuntimeException) e.getCause();
      }
    }
  }
}
