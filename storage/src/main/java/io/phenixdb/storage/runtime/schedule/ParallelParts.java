package io.phenixdb.storage.runtime.schedule;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the parts of one piece of work on the caller's thread and on the spare cores. The JVM's
 * common pool belongs to the program around an embedded database, so the workers are threads of
 * their own, which end with the work. Calls may nest. Thread-safe.
 */
public final class ParallelParts {
  /** Static, because all databases of a process share its cores. */
  private static final Semaphore SPARE =
      new Semaphore(Runtime.getRuntime().availableProcessors() - 1);

  private final int parts;
  private final IntConsumer part;
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final Semaphore ended = new Semaphore(0);

  private ParallelParts(int parts, IntConsumer part) {
    this.parts = parts;
    this.part = part;
  }

  /** Runs the parts from 0 on. The first failure is thrown once no part is running any more. */
  public static void forEach(int parts, IntConsumer part) {
    new ParallelParts(parts, part).run();
  }

  private void run() {
    int workers = 0;
    do {
      while (next.get() + 1 < parts && workers + 1 < parts && startWorker()) {
        workers++;
      }
    } while (runNext());
    ended.acquireUninterruptibly(workers);
    switch (failure.get()) {
      case null -> {}
      case Error error -> throw error;
      case Throwable exception -> throw (RuntimeException) exception;
    }
  }

  private boolean startWorker() {
    if (failure.get() != null || !SPARE.tryAcquire()) {
      return false;
    }
    try {
      Thread.ofPlatform()
          .name("phenix-part")
          .daemon()
          .inheritInheritableThreadLocals(false)
          .start(this::work);
      return true;
    } catch (OutOfMemoryError noThread) {
      SPARE.release();
      return false;
    }
  }

  private void work() {
    try {
      boolean more = true;
      while (more) {
        more = runNext();
      }
    } finally {
      SPARE.release();
      ended.release();
    }
  }

  /** Returns false if there was no part to run. */
  private boolean runNext() {
    int number = next.getAndIncrement();
    if (number >= parts || failure.get() != null) {
      return false;
    }
    try {
      part.accept(number);
    } catch (RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    }
    return true;
  }
}
