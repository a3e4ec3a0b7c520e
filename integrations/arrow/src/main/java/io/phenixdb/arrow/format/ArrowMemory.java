package io.phenixdb.arrow.format;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.nio.Buffer;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.memory.RootAllocator;

/** The memory outside the heap that Arrow's buffers use. Stateless. */
public final class ArrowMemory {
  private ArrowMemory() {}

  /**
   * An allocator that is limited to half the size of the heap; 0A000 if the JVM lacks Arrow's flag.
   */
  public static BufferAllocator allocator() {
    if (!Buffer.class.getModule().isOpen("java.nio", ArrowMemory.class.getModule())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "Arrow needs the JVM flag --add-opens=java.base/java.nio=ALL-UNNAMED");
    }
    return new RootAllocator(HeapLimit.bytes() / 2);
  }

  /** The error for an allocator that has reached its limit. */
  public static DatabaseException exhausted(OutOfMemoryException cause) {
    return new DatabaseException(
        SqlState.OUT_OF_MEMORY, "other Arrow streams hold the memory that this one needs", cause);
  }
}
