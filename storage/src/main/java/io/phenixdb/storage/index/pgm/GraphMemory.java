package io.phenixdb.storage.index.pgm;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates the arrays of a graph: small ones on the heap, and large ones in mapped files.
 * Thread-safe.
 */
@FunctionalInterface
public interface GraphMemory {
  /** On the heap, all of them. */
  GraphMemory HEAP =
      bytes -> MemorySegment.ofArray(new long[Math.toIntExact(Math.ceilDiv(bytes, Long.BYTES))]);

  /** Zeros in the machine's byte order; the memory lives as long as this segment is referenced. */
  MemorySegment allocate(long bytes);

  /** The first bytes of allocated memory. Unlike a plain slice, this keeps the memory alive. */
  default MemorySegment prefix(MemorySegment memory, long bytes) {
    return memory.asSlice(0, bytes);
  }

  /** In files, but for what is smaller than {@code fileBytes}. */
  static GraphMemory in(ScratchFiles files, long fileBytes) {
    Logger logger = LoggerFactory.getLogger(GraphMemory.class);
    return new GraphMemory() {
      @Override
      public MemorySegment allocate(long bytes) {
        if (bytes >= fileBytes) {
          try {
            return files.zeros(bytes);
          } catch (IOException e) { // A commit that needs it cannot be refused.
            logger.warn("a part of a graph stays on the heap: {} bytes", bytes, e);
          }
        }
        return HEAP.allocate(bytes);
      }

      @Override
      public MemorySegment prefix(MemorySegment memory, long bytes) {
        return files.prefix(memory, bytes);
      }
    };
  }

  /** Bytes of the heap that memory takes. */
  static long heapBytes(MemorySegment memory) {
    return memory.isNative() ? 0 : memory.byteSize();
  }
}
