package io.phenixdb.storage.runtime.file;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The CRC-32C checksum of bytes that lie in one piece. Stateless. */
public final class Crc32c {
  private Crc32c() {}

  /** The checksum of the first {@code length} bytes. */
  public static int of(byte[] bytes, int length) {
    return of(ByteBuffer.wrap(bytes, 0, length));
  }

  /** The checksum of the remaining bytes, which it consumes. */
  public static int of(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
