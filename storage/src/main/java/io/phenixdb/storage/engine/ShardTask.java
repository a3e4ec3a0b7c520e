package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BatchCursor;

/** A part of a statement that runs where the rows of a shard are. */
public interface ShardTask {
  /**
   * Starts the task. The caller closes the cursor.
   *
   * @param branch sees the shard's rows and its copies of replicated tables, with the shard's own
   *     row ids; it must not be ended
   */
  BatchCursor open(Transaction branch, int shard);

  /** Whether it changes at most one row, which it finds by a unique key, and reads no other. */
  default boolean writesOneRow() {
    return false;
  }

  /** Whether it returns few rows, and costs less than a request of its own to another node. */
  default boolean isShort() {
    return false;
  }

  /** At the coordinator, whether the task's statement was cancelled. Any thread may ask. */
  default boolean isCancelled() {
    return false;
  }

  /**
   * Makes a decoded task fail soon, because its result is no longer wanted. Any thread may call it.
   */
  default void cancel() {}

  /** The task as bytes, for the {@link Decoder} of another node. */
  byte[] encode(Catalog catalog);

  /** Turns bytes back into a task. Thread-safe. */
  @FunctionalInterface
  interface Decoder {
    /** Decodes a task; the catalog is equal to the one that it was encoded with. */
    ShardTask decode(byte[] encoded, Catalog catalog);
  }
}
