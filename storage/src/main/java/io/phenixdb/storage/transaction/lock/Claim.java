package io.phenixdb.storage.transaction.lock;

import com.dynatrace.hash4j.hashing.Hashing;
import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.LockInfo;

/**
 * A lockable resource: a committed row of a table, a unique key in it, the whole table, an object
 * of the catalog, or the number of an advisory lock.
 */
public record Claim(long tableId, long rowId) {
  /** No row has this id. */
  private static final long WHOLE_TABLE = 0;

  /** No table has this id. */
  private static final long CATALOG = 0;

  private static final long ADVISORY = -1;
  private static final long ADVISORY_PAIR = -2;

  /** The bits of a table id from here on name the shard, since row ids repeat in each. */
  public static final int SHARD_SHIFT = 48;

  /** Bits that no row id has. They name the further locks of a row. */
  private static final long KEY_REMOVAL = 1L << 62;

  private static final long KEY_RESERVATION = 1L << 61;

  /**
   * A unique key, whether or not a row has it.
   *
   * @param hash of the key's number and values; two keys with one hash only wait for each other
   */
  public static Claim ofKey(long tableId, long hash) {
    return new Claim(tableId, hash | Long.MIN_VALUE);
  }

  /** The lock of a transaction that deletes this row or changes its keys. */
  public Claim keyRemoval() {
    return new Claim(tableId, rowId | KEY_REMOVAL);
  }

  /** The lock that FOR UPDATE takes besides that of this row, to keep key sharers away. */
  public Claim keyReservation() {
    return new Claim(tableId, rowId | KEY_RESERVATION);
  }

  /** Whether it is one of the locks of a row. */
  public boolean isRow() {
    return rowId > 0 && tableId > CATALOG;
  }

  /** Whether it is a unique key of a table. */
  public boolean isKey() {
    return rowId < 0 && tableId > CATALOG;
  }

  /** The whole of a table. */
  public static Claim ofTable(long tableId) {
    return new Claim(tableId, WHOLE_TABLE);
  }

  /** Whether it is a whole table. */
  public boolean isTable() {
    return rowId == WHOLE_TABLE && !isAdvisory();
  }

  /** An object of the catalog, by its id. */
  public static Claim ofObject(long objectId) {
    return new Claim(CATALOG, objectId);
  }

  /** What the writers of a table must know: its columns, constraints, triggers and aggregates. */
  public static Claim ofWriteRules(long tableId) {
    return ofKey(CATALOG, tableId);
  }

  /**
   * A name in the catalog, whether or not an object has it. Two names with one hash only wait for
   * each other.
   */
  public static Claim ofName(String namespace, Object name) {
    return ofKey(CATALOG, Hashing.xxh3_64().hashCharsToLong(namespace + " " + name));
  }

  /** Whether it is an object or a name of the catalog. */
  public boolean isOfCatalog() {
    return tableId == CATALOG;
  }

  /** The number of an advisory lock. */
  public static Claim ofAdvisory(AdvisoryLocks.Request request) {
    return new Claim(request.pair() ? ADVISORY_PAIR : ADVISORY, request.number());
  }

  boolean isAdvisory() {
    return tableId < 0;
  }

  LockInfo.Kind kind() {
    if (isAdvisory()) {
      return tableId == ADVISORY ? LockInfo.Kind.ADVISORY : LockInfo.Kind.ADVISORY_PAIR;
    } else if (isOfCatalog()) {
      return rowId < 0 ? LockInfo.Kind.NAME : LockInfo.Kind.OBJECT;
    }
    return isTable() ? LockInfo.Kind.TABLE : isRow() ? LockInfo.Kind.ROW : LockInfo.Kind.KEY;
  }

  /** As {@link LockInfo#id}. */
  long listedId() {
    return tableId > CATALOG ? tableId & ((1L << SHARD_SHIFT) - 1) : rowId;
  }

  /** The time before which a continuous aggregate's buckets are final, by its stale table. */
  public static Claim ofFinalBuckets(long staleTableId) {
    return ofName("final buckets", staleTableId);
  }

  /** The position of a sequence, which a restart changes at its commit. */
  public static Claim ofSequence(long sequenceId) {
    return ofKey(CATALOG, sequenceId);
  }
}
