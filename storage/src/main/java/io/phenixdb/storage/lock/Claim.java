package io.phenixdb.storage.lock;

import com.dynatrace.hash4j.hashing.Hashing;

/**
 * What can be locked: a committed row of a table, a unique key in it, the whole table, or an object
 * of the catalog.
 */
public record Claim(long tableId, long rowId) {
  /** No row has this id. */
  private static final long WHOLE_TABLE = 0;

  /** No table has this id. */
  private static final long CATALOG = 0;

  /**
   * A unique key, whoever has it or will have it.
   *
   * @param hash of the key's number and values; two keys with one hash only wait for each other
   */
  public static Claim ofKey(long tableId, long hash) {
    return new Claim(tableId, hash | Long.MIN_VALUE);
  }

  /** The whole of a table. */
  public static Claim ofTable(long tableId) {
    return new Claim(tableId, WHOLE_TABLE);
  }

  /** Whether it is a whole table. */
  public boolean isTable() {
    return rowId == WHOLE_TABLE;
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
}
