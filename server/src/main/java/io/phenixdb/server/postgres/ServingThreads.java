package io.phenixdb.server.postgres;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/**
 * Threads for connections that are in use. A connection waits for its client on a virtual thread,
 * which costs next to nothing; statements run on threads of the system, so that a few long ones
 * cannot keep all others from the processors. Thread-safe.
 *
 * <p>As many connections are served at a time as there may be requests, and those beside them whose
 * transaction is open: others may be waiting for its locks.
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

  private final ReentrantLock lock = new ReentrantLock(true);
  private final Condition left = lock.newCondition();
  private final IntSupplier most;
  private int served;
  private volatile int waiting;

  /** Threads for as many requests as {@code most} gives at the time. */
  ServingThreads(IntSupplier most) {
    this.most = most;
  }

  /** What a connection does while it is in use. */
  @FunctionalInterface
  interface Service {
    /** Serves until the client is idle; returns whether the connection stays open. */
    boolean serve() throws Exception;
  }

  /** Whether a connection waits for its turn. */
  boolean isWaited() {
    return waiting > 0;
  }

  /**
   * Serves a connection when it is its turn, and waits for the end.
   *
   * @param atOnce whether it need not wait for its turn
   */
  boolean serve(Service service, boolean atOnce) throws ExecutionException, InterruptedException {
    enter(atOnce);
    try {
      return threads.submit(service::serve).get();
    } finally {
      leave();
    }
  }

  private void enter(boolean atOnce) throws InterruptedException {
    lock.lock();
    try {
      while (!atOnce && served >= most.getAsInt()) {
        waiting++;
        try {
          left.await();
        } finally {
          waiting--;
        }
      }
      served++;
    } finally {
      lock.unlock();
    }
  }

  private void leave() {
    lock.lock();
    try {
      served--;
      left.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
