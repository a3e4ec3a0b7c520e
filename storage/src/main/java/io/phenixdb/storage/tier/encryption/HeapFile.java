package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import java.io.ByteArrayOutputStream;

/** A file in memory that is written from its start to its end. Confined to one thread. */
final class HeapFile implements DiskFile {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  /** What was written. */
  byte[] content() {
    return bytes.toByteArray();
  }

  @Override
  public void write(long offsetBytes, byte[] from, int start, int count) {
    assert offsetBytes == bytes.size() : offsetBytes + " behind " + bytes.size();
    bytes.write(from, start, count);
  }

  @Override
  public void force() {}

  @Override
  public long sizeBytes() {
    return bytes.size();
  }

  @Override
  public void close() {}
}
