package io.phenixdb.storage.shard.replication;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Keeps several full entries in flight, so that a large commit does not take a round trip for each.
 * Its methods throw {@link CompletionException} once an entry has failed. Confined to one thread.
 */
final class EntryPipeline implements EntryWriter.Sink {
  private static final int MAX_IN_FLIGHT = 4;

  private final Function<ByteBuffer, CompletableFuture<?>> log;
  private final Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();

  EntryPipeline(Function<ByteBuffer, CompletableFuture<?>> log) {
    this.log = log;
  }

  @Override
  public void append(ByteBuffer entry) {
    // An entry that was refused must be the last of its term.
    if (inFlight.peekLast() instanceof CompletableFuture<?> last
        && last.isCompletedExceptionally()) {
      drain();
    }
    awaitAllBut(MAX_IN_FLIGHT - 1);
    inFlight.add(log.apply(entry));
  }

  /** Waits until all entries have come back. */
  void drain() {
    awaitAllBut(0);
  }

  private void awaitAllBut(int left) {
    try {
      while (inFlight.size() > left) {
        inFlight.remove().join();
      }
    } catch (CompletionException e) {
      inFlight.clear();
      throw e;
    }
  }
}
