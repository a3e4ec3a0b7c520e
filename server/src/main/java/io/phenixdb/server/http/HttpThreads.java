package io.phenixdb.server.http;

import io.phenixdb.server.limit.RequestSlots;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * The threads of the HTTP port: one for each slot, one for each request that waits without a slot,
 * and some for other work. Thread-safe.
 */
final class HttpThreads {
  /** Threads that accept, that serve what is reserved, that refuse, and that wait for input. */
  private static final int OTHER_THREADS = RequestSlots.RESERVED + 32 + InputWait.MAX_THREADS;

  private static final int MIN_THREADS = 4;

  private final Supplier<ServerLimits> limits;
  private final RequestSlots slots;
  private final QueuedThreadPool pool;

  HttpThreads(Supplier<ServerLimits> limits) {
    this.limits = limits;
    this.slots =
        new RequestSlots(
            () -> limits.get().requests(), () -> limits.get().connections(), this::resize);
    this.pool = new QueuedThreadPool(limits.get().requests() + OTHER_THREADS, MIN_THREADS);
    pool.setName("phenix-http");
    pool.setDaemon(true);
  }

  QueuedThreadPool pool() {
    return pool;
  }

  RequestSlots slots() {
    return slots;
  }

  /** Adapts the pool to the current limit and to the number of waiting requests. */
  synchronized void resize() {
    pool.setMaxThreads(limits.get().requests() + slots.waiting() + OTHER_THREADS);
    if (pool.getQueueSize() > 0) {
      try {
        pool.execute(() -> {}); // Jetty starts a thread only when a job arrives.
      } catch (RejectedExecutionException stopping) {
        // No further request will be served.
      }
    }
  }
}
