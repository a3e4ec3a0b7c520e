package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import org.jspecify.annotations.Nullable;

/**
 * A position in a replicated log: the content of a PLACE record.
 *
 * @param logId of the shared log; 0 before any
 * @param index of the entry that it ends in
 * @param ordinal 0 for the first that ends in this entry
 */
public record SharedPlace(long logId, long index, int ordinal) {
  /** Before everything. */
  public static final SharedPlace NONE = new SharedPlace(0, 0, 0);

  /** Whether it comes later; what stands in another log always does. */
  public boolean isAfter(SharedPlace other) {
    return logId != other.logId
        || index > other.index
        || (index == other.index && ordinal > other.ordinal);
  }

  /**
   * Its log record.
   *
   * @param previous the place of the group before it, by which a restore joins the logs of several
   *     replicas; null in a database without shards
   */
  public LogRecord toRecord(@Nullable SharedPlace previous) {
    ByteWriter out = new ByteWriter(48);
    write(out);
    if (previous != null) {
      previous.write(out);
    }
    return new LogRecord(LogRecordType.PLACE, 0, 0, 0, out.toByteArray());
  }

  private void write(ByteWriter out) {
    out.putLong(logId);
    out.putVarLong(index);
    out.putVarLong(ordinal);
  }

  /** The content of a record. */
  public static SharedPlace of(LogRecord content) {
    return read(reader(content));
  }

  /** The place of the group before a record; null if the record does not name it. */
  public static @Nullable SharedPlace before(LogRecord content) {
    ByteReader in = reader(content);
    read(in);
    return in.remaining() == 0 ? null : read(in);
  }

  private static ByteReader reader(LogRecord content) {
    return new ByteReader(content.payload(), "a PLACE record of the log");
  }

  private static SharedPlace read(ByteReader in) {
    return new SharedPlace(in.getLong(), in.getVarLong(), (int) in.getVarLong());
  }
}
