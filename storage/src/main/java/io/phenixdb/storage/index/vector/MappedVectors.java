package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Vectors in mapped files: the operating system keeps those in memory that are read and writes the
 * others out when it needs the room. Thread-safe.
 */
public final class MappedVectors implements VectorMemory {
  private static final Logger LOGGER = LoggerFactory.getLogger(MappedVectors.class);

  private final ScratchFiles files;

  /** Files in a folder, which is made when it is needed. */
  public MappedVectors(Path folder) {
    this(new ScratchFiles(folder));
  }

  /** Vectors in files. */
  public MappedVectors(ScratchFiles files) {
    this.files = files;
  }

  /** Memory of the heap where the disk has no room: a commit that needs it cannot be refused. */
  @Override
  public MemorySegment allocate(int floats) {
    try {
      return files.zeros((long) floats * Float.BYTES);
    } catch (IOException e) {
      LOGGER.warn("vectors stay on the heap: there is no room for {} more", floats, e);
      return HEAP.allocate(floats);
    }
  }
}
