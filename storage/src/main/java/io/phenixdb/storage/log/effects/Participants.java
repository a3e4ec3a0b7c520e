package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import java.util.ArrayList;
import java.util.List;

/**
 * The shards that take part in a distributed commit. Each logs this list as a PREPARE record right
 * before its own part of the commit. The transaction is committed once all parts are durable.
 *
 * @param shards in ascending order
 */
public record Participants(List<Integer> shards) {
  public Participants {
    shards = List.copyOf(shards);
  }

  /** The record that precedes the effects on one shard. */
  public LogRecord toRecord(CommitEffects effects) {
    return toRecord(effects.transactionId(), effects.commitTimestamp(), effects.catalogVersion());
  }

  /** The same for effects that are encoded already, given their COMMIT record. */
  public LogRecord toRecord(LogRecord commit) {
    return toRecord(commit.transactionId(), commit.commitTimestamp(), commit.schemaVersion());
  }

  private LogRecord toRecord(long transactionId, long timestamp, long catalogVersion) {
    ByteWriter out = new ByteWriter(1 + shards.size());
    out.putVarLong(shards.size());
    shards.forEach(out::putVarLong);
    return new LogRecord(
        LogRecordType.PREPARE, transactionId, timestamp, catalogVersion, out.toByteArray());
  }

  /**
   * Decodes a PREPARE record.
   *
   * @throws io.phenixdb.storage.error.DatabaseException XX001 if it is invalid
   */
  public static Participants of(LogRecord prepare) {
    ByteReader in = new ByteReader(prepare.payload(), "a PREPARE record of the log");
    List<Integer> shards = new ArrayList<>();
    for (int left = in.getCount(1); left > 0; left--) {
      long shard = in.getVarLong();
      if (shard <= (shards.isEmpty() ? -1 : shards.getLast()) || shard > ShardMap.MAX_SHARDS) {
        throw in.corrupt("shard " + shard + " after " + shards);
      }
      shards.add((int) shard);
    }
    if (shards.size() < 2 || in.remaining() > 0) {
      throw in.corrupt("the participants " + shards);
    }
    return new Participants(shards);
  }
}
