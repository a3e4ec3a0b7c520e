package io.phenixdb.storage.index.vector;

/** Creates the {@link Accelerator} of each index. Thread-safe. */
@FunctionalInterface
public interface Accelerators {
  /** Leaves all work to the processor. */
  Accelerators NONE = _ -> Accelerator.NONE;

  /** The accelerator of a store that is being created; the store's index closes it. */
  Accelerator create(VectorStore store);
}
