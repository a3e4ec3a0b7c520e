package io.phenixdb.storage.log;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The frame of a record in a log file, {@value #HEADER_BYTES} bytes before its payload, little
 * endian:
 *
 * <pre>
 *  0 u32 magic "PXLG"     4 u16 format version   6 u8 record type   7 u8 flags: see below
 *  8 u32 shard id        12 u32 payload length  16 u64 epoch       24 u64 index
 * 32 u64 transaction id  40 u64 commit timestamp                   48 u64 schema version
 * 56 u64 synced index: the last index that was durable before this record was written
 * 64 u32 CRC32C of bytes 0..63 and the payload   68 u32 zero
 * </pre>
 *
 * <p>Flags: 1, the file grew by whole steps; 2, the payload is sealed.
 *
 * @param syncedIndex proof that all records up to it were once durable, which tells a torn tail
 *     from damage
 */
record Envelope(LogPosition position, long syncedIndex, LogRecord content) {
  static final int MAGIC = 0x474C5850;
  static final int FORMAT_VERSION = 1;
  static final int HEADER_BYTES = 72;

  /** Files grow by this many bytes; each step is durable before a record is written into it. */
  static final int ROOM_BYTES = 1 << 20;

  private static final int FLAGS_OFFSET = 7;
  private static final byte WHOLE_ROOM = 1;
  private static final byte SEALED = 2;
  private static final int CRC_OFFSET = 64;

  /** Bytes of the whole frame. */
  static int sizeBytes(LogRecord content) {
    return Math.addExact(HEADER_BYTES, content.payload().length);
  }

  /** Writes the frame at the buffer's position. */
  void write(ByteBuffer out) {
    int start = out.position();
    out.order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(MAGIC)
        .putShort((short) FORMAT_VERSION)
        .put((byte) content.type().code())
        .put((byte) (WHOLE_ROOM | (content.sealed() ? SEALED : 0)))
        .putInt(0)
        .putInt(content.payload().length)
        .putLong(position.epoch())
        .putLong(position.index())
        .putLong(content.transactionId())
        .putLong(content.commitTimestamp())
        .putLong(content.schemaVersion())
        .putLong(syncedIndex);
    CRC32C crc = new CRC32C();
    crc.update(out.array(), out.arrayOffset() + start, CRC_OFFSET);
    crc.update(content.payload());
    out.putInt((int) crc.getValue()).putInt(0).put(content.payload());
  }

  /**
   * Whether the writer of the frame at an offset let its file grow by whole {@link #ROOM_BYTES}
   * only; also true where the file ends before it could say so.
   */
  static boolean inWholeRoom(ByteBuffer file, int offset) {
    int at = offset + FLAGS_OFFSET;
    return at >= file.limit() || (file.get(at) & WHOLE_ROOM) != 0;
  }

  /**
   * Whether a header stands at an offset whose writer knew that the record with an earlier index
   * was durable. The payload behind it may be damaged.
   */
  static boolean provesDurable(ByteBuffer file, int offset, long index) {
    return file.getInt(offset) == MAGIC
        && file.getShort(offset + 4) == FORMAT_VERSION
        && LogRecordType.of(file.get(offset + 6)) != null
        && file.getInt(offset + 8) == 0
        && file.getInt(offset + 68) == 0
        && file.getLong(offset + 24) > index
        && file.getLong(offset + 56) >= index
        && file.getLong(offset + 56) < file.getLong(offset + 24);
  }

  /**
   * The frame at an offset, or null when there is none: no magic, cut off, or a wrong checksum.
   *
   * @param file the bytes of a log file, little endian
   */
  static @Nullable Envelope read(ByteBuffer file, int offset) {
    if (offset + HEADER_BYTES > file.limit() || file.getInt(offset) != MAGIC) {
      return null;
    }
    int length = file.getInt(offset + 12);
    LogRecordType type = LogRecordType.of(file.get(offset + 6));
    if (file.getShort(offset + 4) != FORMAT_VERSION
        || type == null
        || length < 0
        || length > file.limit() - offset - HEADER_BYTES
        || file.getInt(offset + 68) != 0) {
      return null;
    }
    byte[] payload = new byte[length];
    file.get(offset + HEADER_BYTES, payload);
    CRC32C crc = new CRC32C();
    crc.update(file.slice(offset, CRC_OFFSET));
    crc.update(payload);
    if ((int) crc.getValue() != file.getInt(offset + CRC_OFFSET)) {
      return null;
    }
    return new Envelope(
        new LogPosition(file.getLong(offset + 16), file.getLong(offset + 24)),
        file.getLong(offset + 56),
        new LogRecord(
            type,
            file.getLong(offset + 32),
            file.getLong(offset + 40),
            file.getLong(offset + 48),
            payload,
            (file.get(offset + FLAGS_OFFSET) & SEALED) != 0,
            ""));
  }
}
