package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A commit across shards of a cluster. Each participant logs it right before its own part, and the
 * transaction is committed once all have done so.
 *
 * @param id random
 * @param timestamp of the commit
 * @param participants for each shard, the timestamp up to which its log holds the decisions on all
 *     its intents
 */
public record Intent(long id, long timestamp, Map<Integer, Long> participants) {
  public Intent {
    participants = Collections.unmodifiableMap(new TreeMap<>(participants));
  }

  /** The INTENT record. */
  public LogRecord toRecord() {
    ByteWriter out = new ByteWriter(32);
    writeByShard(participants, out);
    return new LogRecord(LogRecordType.INTENT, id, timestamp, 0, out.toByteArray());
  }

  static Intent of(LogRecord content) {
    ByteReader in = new ByteReader(content.payload(), "an INTENT record of the log");
    Map<Integer, Long> participants = readByShard(in);
    if (participants.size() < 2 || in.remaining() > 0) {
      throw in.corrupt("the participants " + participants.keySet());
    }
    return new Intent(content.transactionId(), content.commitTimestamp(), participants);
  }

  static void writeByShard(Map<Integer, Long> timestamps, ByteWriter out) {
    out.putVarLong(timestamps.size());
    timestamps.forEach((shard, timestamp) -> {
      out.putInt(shard);
      out.putLong(timestamp);
    });
  }

  static Map<Integer, Long> readByShard(ByteReader in) {
    Map<Integer, Long> timestamps = new TreeMap<>();
    for (int left = in.getCount(Integer.BYTES + Long.BYTES); left > 0; left--) {
      int shard = in.getInt();
      if (shard < 0 || timestamps.put(shard, in.getLong()) != null) {
        throw in.corrupt("shard " + shard + " among " + timestamps.keySet());
      }
    }
    return timestamps;
  }
}
