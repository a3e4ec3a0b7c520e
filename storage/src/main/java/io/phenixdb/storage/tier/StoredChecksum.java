package io.phenixdb.storage.tier;

import java.util.zip.CRC32C;

/** Reads objects whole to see whether they are what they should be. Stateless. */
public final class StoredChecksum {
  /** Small enough for an encrypted object not to need large arrays. */
  private static final int CHUNK_BYTES = 1 << 17;

  private StoredChecksum() {}

  /** The CRC32C of an object of that size. */
  public static long of(ObjectStore store, String name, long sizeBytes) {
    return of(store, name, sizeBytes, CHUNK_BYTES);
  }

  /**
   * The same, asking for this many bytes at once.
   *
   * @param chunkBytes large where each request takes its time
   */
  public static long of(ObjectStore store, String name, long sizeBytes, int chunkBytes) {
    CRC32C crc = new CRC32C();
    for (long at = 0; at < sizeBytes; at += chunkBytes) {
      crc.update(store.getRange(name, at, (int) Math.min(chunkBytes, sizeBytes - at)));
    }
    return crc.getValue();
  }
}
