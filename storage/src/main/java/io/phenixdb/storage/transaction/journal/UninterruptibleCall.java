package io.phenixdb.storage.transaction.journal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs a call on a separate thread while the caller waits, for libraries that close shared
 * resources on an interrupt. Stateless.
 */
public final class UninterruptibleCall {
  private UninterruptibleCall() {}

  /** Returns or throws what the action does. An interrupt of the caller stays with the caller. */
  public static <T> T call(Supplier<T> action) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var unused =
        Thread.ofPlatform()
            .daemon()
            .name("phenix-journal-call")
            .start(() -> {
              try {
                result.complete(action.get());
              } catch (Throwable e) {
                result.completeExceptionally(e);
              }
            });
    try {
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      if (e.getCause() instanceof Error cause) {
        throw cause;
      }
      throw e;
    }
  }

  /** Does something that returns nothing. */
  public static void run(Runnable action) {
    var unused =
        call(() -> {
          action.run();
          return true;
        });
  }
}
