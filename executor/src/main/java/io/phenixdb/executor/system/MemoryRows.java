package io.phenixdb.executor.system;

import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;

/** The rows of {@code sys.memory}. Stateless. */
final class MemoryRows {
  private MemoryRows() {}

  static void of(MemoryPool pool, RowSink sink) {
    long free = pool.limitBytes();
    for (MemoryUse use : MemoryUse.values()) {
      long bytes = pool.usedBytes(use);
      sink.add(use.title(), bytes, use.relief());
      free -= bytes;
    }
    sink.add("free", Math.max(0, free), null);
  }
}
