package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Combines the short requests of many sessions to another node. One batch for each route is in
 * flight, and the requests that arrive meanwhile form the next. A request stays without an answer
 * after any failure or delay, so its session needs a slower way that can wait. Thread-safe.
 *
 * @param <R> what the requests of one batch have in common
 * @param <Q> a request
 * @param <A> an answer
 */
final class RequestBatches<R, Q, A> {

  private static final int MAX_REQUESTS = 256;

  /** A request cannot be cancelled, so it is not waited for long. */
  private static final long WAIT_MILLIS = 500;

  private final Executor threads;
  private final BiFunction<R, List<Q>, List<@Nullable A>> sender;

  /** Has an entry while a sender runs. Guarded by itself. */
  private final Map<R, List<Waiter<Q, A>>> waiting = new HashMap<>();

  private record Waiter<Q, A>(Q request, CompletableFuture<@Nullable A> answer) {}

  /**
   * Batches that a function sends.
   *
   * @param sender returns an answer or null for each request
   */
  RequestBatches(Executor threads, BiFunction<R, List<Q>, List<@Nullable A>> sender) {
    this.threads = threads;
    this.sender = sender;
  }

  /** Sends a request with the next batch on a route. */
  CompletableFuture<@Nullable A> submit(R route, Q request) {
    Waiter<Q, A> waiter = new Waiter<>(request, new CompletableFuture<>());
    boolean isFirst;
    synchronized (waiting) {
      isFirst = !waiting.containsKey(route);
      List<Waiter<Q, A>> next = waiting.computeIfAbsent(route, _ -> new ArrayList<>());
      if (next.size() == MAX_REQUESTS) {
        return CompletableFuture.completedFuture(null);
      }
      next.add(waiter);
    }
    if (isFirst) {
      threads.execute(() -> sendAll(route));
    }
    return waiter.answer;
  }

  /** The answer to a request that was submitted, or null. */
  static <A> @Nullable A await(CompletableFuture<@Nullable A> answer) {
    try {
      return answer.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  @SuppressWarnings("ThreadPriorityCheck")
  private void sendAll(R route) {
    for (List<Waiter<Q, A>> batch = take(route); !batch.isEmpty(); batch = take(route)) {
      try {
        List<@Nullable A> answers =
            sender.apply(route, batch.stream().map(Waiter::request).toList());
        for (int i = 0; i < batch.size(); i++) {
          batch.get(i).answer.complete(answers.get(i));
        }
      } catch (RuntimeException | OutOfMemoryError e) {
        batch.forEach(waiter -> waiter.answer.complete(null));
      }
      if (batch.size() > 1) {
        // On a busy machine the sessions run first, and their requests join the next batch.
        Thread.yield();
      }
    }
  }

  private List<Waiter<Q, A>> take(R route) {
    synchronized (waiting) {
      List<Waiter<Q, A>> taken = requireNonNull(waiting.remove(route));
      if (!taken.isEmpty()) {
        waiting.put(route, new ArrayList<>());
      }
      return taken;
    }
  }
}
