package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads back what {@link EntryWriter} has cut into entries. Confined to one thread. */
final class EntryReader {
  private final ByteBuffer header =
      ByteBuffer.allocate(EntryWriter.RECORD_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);

  /** Grows as bytes come: a damaged length takes no memory. */
  private byte @Nullable [] payload;

  private int length;
  private int filled;
  private boolean last;

  /**
   * Reads the head of an entry.
   *
   * @return the term that it was written in
   */
  static long term(ByteBuffer entry) {
    entry.order(ByteOrder.LITTLE_ENDIAN);
    if (entry.remaining() < EntryWriter.HEADER_BYTES) {
      throw corrupt("an entry of " + entry.remaining() + " bytes");
    }
    byte version = entry.get();
    if (version != EntryWriter.FORMAT_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the shared log holds an entry of format version "
              + version
              + ", this release reads up to "
              + EntryCipher.FORMAT_VERSION
              + "; start this node with a newer release");
    }
    return entry.getLong();
  }

  /** Discards an incomplete record. */
  void clear() {
    header.clear();
    payload = null;
  }

  /** Whether no record is half there. */
  boolean isEmpty() {
    return payload == null && header.position() == 0;
  }

  /** Whether the last record read ends what belongs together. */
  boolean wasLast() {
    return last;
  }

  /** The next record, or null when more entries are needed for it. */
  @Nullable LogRecord next(ByteBuffer entry) {
    byte[] into = payload;
    if (into == null) {
      while (header.hasRemaining() && entry.hasRemaining()) {
        header.put(entry.get());
      }
      if (header.hasRemaining()) {
        return null;
      }
      length = header.getInt(4);
      if (length < 0) {
        throw corrupt("a record of " + length + " bytes");
      }
      into = new byte[Math.min(length, entry.remaining())];
      filled = 0;
    }
    int count = Math.min(entry.remaining(), length - filled);
    if (filled + count > into.length) {
      into = Arrays.copyOf(into, (int) Math.min(length, 2L * (filled + count)));
    }
    payload = into;
    entry.get(into, filled, count);
    filled += count;
    return filled < length
        ? null
        : complete(into.length == length ? into : Arrays.copyOf(into, length));
  }

  private LogRecord complete(byte[] content) {
    LogRecordType type = LogRecordType.of(header.get(0));
    if (type == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the shared log holds a record of type "
              + header.get(0)
              + ", which this release does not know; start this node with a newer release");
    }
    last = (header.get(1) & EntryWriter.LAST) != 0;
    int named = Short.toUnsignedInt(header.getShort(2));
    if (named > content.length) {
      throw corrupt("a name of " + named + " bytes in a record of " + content.length);
    }
    LogRecord whole =
        new LogRecord(
            type,
            header.getLong(8),
            header.getLong(16),
            header.getLong(24),
            named == 0 ? content : Arrays.copyOfRange(content, named, content.length),
            false,
            new String(content, 0, named, StandardCharsets.UTF_8));
    clear();
    return whole;
  }

  static DatabaseException corrupt(String what) {
    return new DatabaseException(SqlState.DATA_CORRUPTED, "the shared log is damaged: " + what);
  }
}
