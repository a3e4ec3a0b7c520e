package io.phenixdb.server.postgres;

import io.phenixdb.server.limit.RequestSlots;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Threads for connections that are in use. A connection waits for its client on a virtual thread,
 * which costs next to nothing; statements run on threads of the system, so that a few long ones
 * cannot keep all others from the processors. Thread-safe.
 *
 * <p>Each connection that is served holds one of the {@link RequestSlots}. One whose transaction is
 * open does not queue for it, because others may be waiting for its locks.
 */
final class ServingThreads implements AutoCloseable {
  private static final int KEPT_SECONDS = 10;

  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          KEPT_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("phenix-postgres-", 0).factory());

  private final RequestSlots slots;

  /** Threads for as many requests as the limits allow at the time. */
  ServingThreads(Supplier<PostgresLimits> limits) {
    // Each connection has one request, so their limit bounds those that wait.
    this.slots = new RequestSlots(() -> limits.get().requests(), () -> Integer.MAX_VALUE, () -> {});
  }

  /** What a connection does while it is in use. */
  @FunctionalInterface
  interface Service {
    /** Serves until the client is idle; returns whether the connection stays open. */
    boolean serve() throws Exception;
  }

  /** Whether a connection waits for its turn. */
  boolean isWaited() {
    return slots.hasQueue();
  }

  /**
   * Serves a connection when it is its turn, and waits for the end.
   *
   * @param atOnce whether it need not wait for its turn
   */
  boolean serve(Service service, boolean atOnce) throws ExecutionException, InterruptedException {
    try (RequestSlots.Slot slot = atOnce ? slots.takeAtOnce() : slots.take()) {
      return threads.submit(() -> Waiting.holding(slot, service::serve)).get();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
