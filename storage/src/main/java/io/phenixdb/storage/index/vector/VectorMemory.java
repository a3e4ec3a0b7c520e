package io.phenixdb.storage.index.vector;

import java.lang.foreign.MemorySegment;

/** Where an index keeps its full-precision vectors. Thread-safe. */
@FunctionalInterface
public interface VectorMemory {
  /** On the heap. */
  VectorMemory HEAP = floats -> MemorySegment.ofArray(new float[floats]);

  /** Zeros in the machine's byte order; the memory lives as long as somebody refers to it. */
  MemorySegment allocate(int floats);

  /** What helps with the vectors of a store that is being made; the store's index closes it. */
  default Accelerator accelerator(VectorStore store) {
    return Accelerator.NONE;
  }
}
