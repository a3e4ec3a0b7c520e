package io.phenixdb.storage.runtime.file;

import java.io.EOFException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/** The content of a mapped file; ranges are views of it. */
record MappedContent(MemorySegment mapped) implements FileContent {
  @Override
  public long sizeBytes() {
    return mapped.byteSize();
  }

  @Override
  public ByteBuffer range(long offsetBytes, int lengthBytes) throws EOFException {
    if (offsetBytes < 0 || lengthBytes < 0 || offsetBytes > mapped.byteSize() - lengthBytes) {
      throw new EOFException("there are no " + lengthBytes + " bytes at " + offsetBytes);
    }
    return mapped.asSlice(offsetBytes, lengthBytes).asByteBuffer().asReadOnlyBuffer();
  }
}
