package io.phenixdb.storage.tier.encryption;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * How a sealed file is laid out, little endian:
 *
 * <pre>
 *  0 u32 magic "PXSF"     4 u32 format version    8 u32 number of the data key
 * 12 u32 zero            16 salt, 32 bytes       48 u64 zero   56 u32 zero
 * 60 u32 CRC32C of bytes 0..59
 * 64 chunks: 16,384 bytes of content each, the last one fewer or none
 * </pre>
 *
 * <p>A chunk is its sealed content, a tag of 16 bytes, and a CRC32C of these, of the chunk's number
 * (u64) and of whether it is the last one (u8): the file can be checked for corruption without the
 * key.
 */
final class EncryptedLayout {
  static final int MAGIC = 0x46535850;
  static final int FORMAT_VERSION = 1;
  static final int HEADER_BYTES = 64;

  /** Content of a full chunk. */
  static final int CONTENT_BYTES = 16_384;

  /** What each chunk takes besides its content. */
  static final int EXTRA_BYTES = Sealing.TAG_BYTES + Integer.BYTES;

  /** A full chunk as it is stored. */
  static final int CHUNK_BYTES = CONTENT_BYTES + EXTRA_BYTES;

  private static final int SALT_OFFSET = 16;
  private static final int CRC_OFFSET = 60;

  private EncryptedLayout() {}

  /** What a file says of its key. */
  record Header(int version, int keyId, byte[] salt) {
    /** That of a new file. */
    static Header of(DataKey key) {
      return new Header(FORMAT_VERSION, key.id(), DataKey.randomBytes(DataKey.SALT_BYTES));
    }

    byte[] write() {
      ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      out.putInt(MAGIC).putInt(version).putInt(keyId).put(SALT_OFFSET, salt);
      return out.putInt(CRC_OFFSET, crc(out.array())).array();
    }

    /** The header that bytes begin with; null when they are those of a plain or damaged file. */
    static @Nullable Header read(byte[] bytes) {
      ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
      if (!begins(bytes) || in.getInt(CRC_OFFSET) != crc(bytes)) {
        return null;
      }
      byte[] salt = new byte[DataKey.SALT_BYTES];
      in.get(SALT_OFFSET, salt);
      return new Header(in.getInt(4), in.getInt(8), salt);
    }

    private static int crc(byte[] bytes) {
      CRC32C crc = new CRC32C();
      crc.update(bytes, 0, CRC_OFFSET);
      return (int) crc.getValue();
    }
  }

  /** Whether these are the first bytes of a sealed file, damaged or not. */
  static boolean begins(byte[] bytes) {
    return bytes.length >= HEADER_BYTES
        && ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt() == MAGIC;
  }

  /** How many chunks a file of a size has; 0 when no file has it. */
  static long chunks(long fileBytes) {
    long bytes = fileBytes - HEADER_BYTES;
    long rest = bytes % CHUNK_BYTES;
    return bytes <= 0 || (rest > 0 && rest < EXTRA_BYTES)
        ? 0
        : (bytes + CHUNK_BYTES - 1) / CHUNK_BYTES;
  }

  /** The content of a file of a size that {@link #chunks} knows. */
  static long contentBytes(long fileBytes) {
    return fileBytes - HEADER_BYTES - chunks(fileBytes) * EXTRA_BYTES;
  }

  /** The size of a file with this much content. */
  static long fileBytes(long contentBytes) {
    long chunks = Math.max(1, Math.ceilDiv(contentBytes, CONTENT_BYTES));
    return HEADER_BYTES + contentBytes + chunks * EXTRA_BYTES;
  }

  /** Where a chunk begins in its file. */
  static long offset(long chunk) {
    return HEADER_BYTES + chunk * CHUNK_BYTES;
  }

  /** The checksum of a stored chunk, which stands behind these bytes. */
  static int checksum(long chunk, boolean last, byte[] bytes, int start, int count) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, start, count);
    ByteBuffer place = ByteBuffer.allocate(Long.BYTES + 1).order(ByteOrder.LITTLE_ENDIAN);
    crc.update(place.putLong(chunk).put((byte) (last ? 1 : 0)).flip());
    return (int) crc.getValue();
  }
}
