package io.phenixdb.parser.error;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Runs deeply recursive work on a thread with a large stack. Stateless. */
public final class DeepStack {
  private static final long STACK_BYTES = 64L << 20;

  private DeepStack() {}

  /** Waits for the result of some work, which sees none of the caller's scoped values. */
  public static <T> T run(Supplier<T> work) {
    Thread.Builder threads =
        Thread.ofPlatform().name("phenix-deep-plan").daemon().stackSize(STACK_BYTES);
    try {
      return CompletableFuture.supplyAsync(work, threads::start).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
