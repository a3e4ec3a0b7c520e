package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a file that does not change, by ranges. Thread-safe. */
public interface FileContent extends AutoCloseable {
  /** How many there are. */
  long sizeBytes();

  /**
   * Some of them, not to be changed.
   *
   * @throws java.io.EOFException when the file is shorter
   * @throws DamagedFileException when they are not what was written
   */
  ByteBuffer range(long offsetBytes, int lengthBytes) throws IOException;

  /** Ends the mapping behind it, if there is one. Its ranges must not be read afterwards. */
  @Override
  default void close() {}
}
