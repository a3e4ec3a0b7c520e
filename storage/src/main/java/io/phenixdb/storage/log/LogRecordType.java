package io.phenixdb.storage.log;

import org.jspecify.annotations.Nullable;

/** The type of a log record. The codes are part of the format; a constant never changes its own. */
public enum LogRecordType {
  /** A part of the effects of a commit that is too large for one record; its COMMIT follows. */
  PART(1),
  /** The effects of one transaction, or the last part of them: with it the transaction exists. */
  COMMIT(2),
  /** A new ceiling of a sequence. */
  SEQUENCE(3),
  /** The participants of a commit across shards. The records of this shard's part follow. */
  PREPARE(16),
  /** What came before it belongs to no commit; in shared logs alone. */
  ABORT(17),
  /** The next rows of all tables begin new chunks; in databases on several machines alone. */
  ALIGN(18),
  /** Where the records up to the next COMMIT, SEQUENCE or ALIGN stand in the shared log. */
  PLACE(19),
  /** A commit across shards of a cluster, whose part follows; in shared logs alone. */
  INTENT(20),
  /** Whether an intent is committed or aborted; in shared logs alone. */
  DECISION(21),
  /** The timestamp above which later leaders commit; in shared logs alone. */
  CEILING(22);

  private final int code;

  LogRecordType(int code) {
    this.code = code;
  }

  /** The number that stands in the envelope. */
  public int code() {
    return code;
  }

  /** The type with a code, or null. */
  public static @Nullable LogRecordType of(int code) {
    for (LogRecordType type : values()) {
      if (type.code == code) {
        return type;
      }
    }
    return null;
  }

  /** Whether it is the last of the records that are applied together. */
  public boolean endsGroup() {
    return this != PLACE && this != PREPARE && this != PART;
  }
}
