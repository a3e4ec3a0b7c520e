package io.phenixdb.storage.table.state;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Waits for work that needs a quorum of nodes, which end when it makes no progress. Stateless. */
public final class QuorumWait {
  /** How long a statement waits for a shard that is unavailable. */
  public static final long LIMIT_MILLIS = 10_000;

  private static final long RECHECK_MILLIS = 1_000;

  private QuorumWait() {}

  /**
   * Waits for a future to complete in any way, and returns whether it has. It defers interrupts.
   */
  public static boolean completes(CompletableFuture<?> future, long millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    boolean interrupted = false;
    while (!future.isDone() && end - System.nanoTime() > 0) {
      try {
        var _ = future.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        interrupted = true;
      } catch (ExecutionException | CancellationException | TimeoutException e) {
        break;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return future.isDone();
  }

  /** The value of a future; 55000 if it has none within the limit. */
  public static <T extends @Nullable Object> T await(CompletableFuture<T> future, String what) {
    if (!completes(future, LIMIT_MILLIS)) {
      throw unavailable(what);
    }
    return join(future);
  }

  /**
   * The value of a future; 55000 if it has none by the end of {@link #completes(CompletableFuture,
   * BooleanSupplier)}.
   */
  public static <T extends @Nullable Object> T await(
      CompletableFuture<T> future, BooleanSupplier progresses, String what) {
    if (!completes(future, progresses)) {
      throw unavailable(what);
    }
    return join(future);
  }

  /** Waits for a future up to the limit, and beyond it for as long as its work makes progress. */
  public static boolean completes(CompletableFuture<?> future, BooleanSupplier progresses) {
    return patiently(millis -> completes(future, millis), progresses);
  }

  /**
   * Repeats a timed wait up to the limit, and beyond it for as long as the work makes progress.
   *
   * @param wait waits for at most some milliseconds, and returns whether the wait is over
   * @return whether the wait is over
   */
  public static boolean patiently(LongPredicate wait, BooleanSupplier progresses) {
    boolean over = wait.test(LIMIT_MILLIS);
    while (!over && progresses.getAsBoolean()) {
      over = wait.test(RECHECK_MILLIS);
    }
    return over;
  }

  /** The value of a future, or its own exception. */
  public static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** The error of a wait that has reached the limit. */
  public static DatabaseException unavailable(String what) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "waited %s s for %s; check that a majority of the replicas of every shard is running, and try again"
            .formatted(LIMIT_MILLIS / 1_000, what));
  }
}
