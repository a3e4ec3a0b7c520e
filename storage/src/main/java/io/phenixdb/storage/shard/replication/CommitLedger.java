package io.phenixdb.storage.shard.replication;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Crc32c;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of distributed commits in a shard's Raft log: the intents that other shards may still
 * ask for, and the ceiling of the snapshots that leaders have served. Replaying a part of the log
 * over it gives the same answers. Thread-safe.
 */
public final class CommitLedger {
  private static final int MAGIC = 0x43445850; // "PXDC"
  private static final int VERSION = 1;

  /** Intents that are kept although no shard needs them, for coordinators that ask late. */
  static final int KEPT_INTENTS = 1_024;

  /** Those that are not aborted, by their timestamps. */
  private final NavigableMap<Long, Intent> intents = new TreeMap<>();

  private final TreeSet<Long> undecided = new TreeSet<>();
  private final Map<Integer, Long> decidedByShard = new TreeMap<>();
  private volatile long ceiling;
  private long forgottenThrough;
  private int addedSincePruning;

  /** Whether the log has an intent. */
  public enum Presence {
    LOGGED,
    /** It was not logged, or it was aborted. */
    ABSENT,
    /** Absent, or else committed and known as that to all participants. */
    FORGOTTEN
  }

  synchronized void add(Intent intent) {
    intents.put(intent.timestamp(), intent);
    undecided.add(intent.timestamp());
    intent
        .participants()
        .forEach((shard, through) -> decidedByShard.merge(shard, through, Math::max));
    raiseCeiling(intent.timestamp());
    if (++addedSincePruning == KEPT_INTENTS) {
      addedSincePruning = 0;
      prune();
    }
  }

  private void prune() {
    for (Intent old :
        intents.descendingMap().values().stream()
            .skip(KEPT_INTENTS)
            .filter(this::isDecidedEverywhere)
            .toList()) {
      intents.remove(old.timestamp());
      forgottenThrough = Math.max(forgottenThrough, old.timestamp());
    }
  }

  private boolean isDecidedEverywhere(Intent intent) {
    return !undecided.contains(intent.timestamp())
        && intent.participants().keySet().stream()
            .allMatch(shard -> decidedByShard.getOrDefault(shard, 0L) >= intent.timestamp());
  }

  /** Only the first decision on an intent counts. */
  synchronized void decide(long timestamp, boolean committed) {
    if (undecided.remove(timestamp) && !committed) {
      intents.remove(timestamp);
    }
  }

  synchronized void raiseCeiling(long timestamp) {
    ceiling = Math.max(ceiling, timestamp);
  }

  /** The timestamp above which every later leader commits. */
  public long ceiling() {
    return ceiling;
  }

  /** The intents without a decision in the log, the oldest first. */
  public synchronized List<Intent> undecided() {
    return undecided.stream().map(timestamp -> requireNonNull(intents.get(timestamp))).toList();
  }

  /** The timestamp up to which this shard will never ask others about an intent. */
  public synchronized long decidedThrough() {
    if (!undecided.isEmpty()) {
      return undecided.first() - 1;
    }
    return intents.isEmpty() ? 0 : intents.lastKey();
  }

  /** Whether the log has an intent so far. */
  public synchronized Presence presence(Intent intent) {
    if (intents.get(intent.timestamp()) instanceof Intent logged && logged.id() == intent.id()) {
      return Presence.LOGGED;
    }
    return intent.timestamp() <= forgottenThrough ? Presence.FORGOTTEN : Presence.ABSENT;
  }

  /** The content of its file; docs/formats/shard-protocol.md specifies it. */
  synchronized byte[] encode(long logId) {
    ByteWriter out = new ByteWriter(256);
    out.putInt(MAGIC);
    out.putInt(VERSION);
    out.putLong(logId);
    out.putLong(ceiling);
    out.putLong(forgottenThrough);
    Intent.writeByShard(decidedByShard, out);
    out.putVarLong(intents.size());
    for (Intent intent : intents.values()) {
      out.putLong(intent.id());
      out.putLong(intent.timestamp());
      Intent.writeByShard(intent.participants(), out);
      out.putByte(undecided.contains(intent.timestamp()) ? 0 : 1);
    }
    out.putInt(Crc32c.of(out.array(), out.size()));
    return out.toByteArray();
  }

  /**
   * Reads a file, unless it belongs to another log; XX001 if it is corrupt, 0A000 if it is newer.
   */
  synchronized void load(byte[] bytes, long logId, Object source) {
    ByteReader in = verified(bytes, source);
    if (in.getLong() != logId) {
      return;
    }
    ceiling = in.getLong();
    forgottenThrough = in.getLong();
    decidedByShard.putAll(Intent.readByShard(in));
    for (int left = in.getCount(2 * Long.BYTES); left > 0; left--) {
      Intent intent = new Intent(in.getLong(), in.getLong(), Intent.readByShard(in));
      intents.put(intent.timestamp(), intent);
      if (in.getByte() == 0) {
        undecided.add(intent.timestamp());
      }
    }
  }

  private static ByteReader verified(byte[] bytes, Object source) {
    ByteReader footer = new ByteReader(bytes, source);
    footer.skip(Math.max(0, bytes.length - Integer.BYTES));
    ByteReader in = new ByteReader(bytes, source);
    if (footer.getInt() != Crc32c.of(bytes, bytes.length - Integer.BYTES) || in.getInt() != MAGIC) {
      throw in.corrupt("a wrong checksum or magic number");
    }
    int version = in.getInt();
    if (version != VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          source + " has format version " + version + "; open it with a newer release");
    }
    return in;
  }
}
