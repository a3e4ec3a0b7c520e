package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.log.LogRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Puts log records into entries of limited size. An entry is {@value #HEADER_BYTES} bytes, the
 * format version and the term that it was written in, then a piece of a stream of records, which
 * may be cut anywhere. Each record, little endian:
 *
 * <pre>
 *  0 u8 record type   1 u8 flags: 1, the last one of what belongs together
 *  2 u16 bytes at the beginning of the payload that name the schema of its rows
 *  4 u32 payload length   8 u64 transaction id   16 u64 commit timestamp   24 u64 schema version
 * 32 payload
 * </pre>
 *
 * <p>Confined to one thread.
 */
final class EntryWriter {
  static final byte FORMAT_VERSION = 1;
  static final int HEADER_BYTES = 9;
  static final int RECORD_HEADER_BYTES = 32;
  static final byte LAST = 1;

  private final ByteBuffer entry;
  private final Sink sink;

  /** Takes entries; their bytes change after the call. */
  @FunctionalInterface
  interface Sink {
    void append(ByteBuffer entry);
  }

  EntryWriter(int maxBytes, Sink sink) {
    this.entry = ByteBuffer.allocate(maxBytes).order(ByteOrder.LITTLE_ENDIAN);
    this.sink = sink;
  }

  /** Begins again in a term; what was not flushed is lost. */
  void begin(long term) {
    entry.clear().put(FORMAT_VERSION).putLong(term);
  }

  /** Adds a record; hands entries over as they are full. */
  void write(LogRecord content, boolean last) {
    byte[] schema = content.schema().getBytes(StandardCharsets.UTF_8);
    byte[] header = new byte[RECORD_HEADER_BYTES];
    ByteBuffer.wrap(header)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put((byte) content.type().code())
        .put(last ? LAST : 0)
        .putShort((short) schema.length)
        .putInt(schema.length + content.payload().length)
        .putLong(content.transactionId())
        .putLong(content.commitTimestamp())
        .putLong(content.schemaVersion());
    put(header);
    put(schema);
    put(content.payload());
  }

  private void put(byte[] bytes) {
    int from = 0;
    while (from < bytes.length) {
      if (!entry.hasRemaining()) {
        flush();
      }
      int count = Math.min(entry.remaining(), bytes.length - from);
      entry.put(bytes, from, count);
      from += count;
    }
  }

  /** Whether half of an entry is full. */
  boolean isFilling() {
    return entry.position() > entry.capacity() / 2;
  }

  /** Hands over what is there. */
  void flush() {
    if (entry.position() > HEADER_BYTES) {
      sink.append(entry.flip());
      entry.limit(entry.capacity()).position(HEADER_BYTES);
    }
  }
}
