package io.phenixdb.storage.index.vector;

import org.jspecify.annotations.Nullable;

/**
 * A device that may take large work on one {@link VectorStore} off the processor. It may decline
 * anything at any time by answering null, and has changed nothing then; what it does answer is what
 * the processor would have answered. Thread-safe.
 */
public interface Accelerator extends AutoCloseable {
  /** Declines everything. */
  Accelerator NONE = new Accelerator() {};

  /** In the result of {@link #route}: the caller has to find this vector's leaf. */
  int UNDECIDED = -1;

  /** Called by the store's writer after a slot has got another vector. */
  default void written(int slot) {}

  /** As {@link VectorStore#nearest}, for a {@code k} of at most the store's size. */
  default @Nullable VectorMatches nearest(Ranking ranking, int k, RowFilter filter) {
    return null;
  }

  /** As {@link VectorStore#within}. */
  default @Nullable VectorMatches within(Ranking ranking, double radius, RowFilter filter) {
    return null;
  }

  /** Whether {@link #route} is worth asking about this many vectors. */
  default boolean routes(int count) {
    return false;
  }

  /** For each vector the number of its leaf, or {@link #UNDECIDED}. */
  default int @Nullable [] route(RoutingWork work) {
    return null;
  }

  /** What it does for this store, or why it does nothing, for display. */
  default String status() {
    return "off";
  }

  /** Gives back what it holds on the device; it declines everything from then on. */
  @Override
  default void close() {}
}
