package io.phenixdb.storage.engine;

import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.catalog.Catalog;

/** A part of a query that runs where the rows of a shard are. It only reads. */
public interface ShardTask {
  /**
   * Starts the task. The caller closes the cursor.
   *
   * @param branch sees the shard's rows and its copies of replicated tables, with the shard's own
   *     row ids; it must not be ended
   */
  BatchCursor open(Transaction branch, int shard);

  /** The task as bytes, for the {@link Decoder} of another node. */
  byte[] encode(Catalog catalog);

  /** Turns bytes back into a task. Thread-safe. */
  @FunctionalInterface
  interface Decoder {
    /** Decodes a task; the catalog is equal to the one that it was encoded with. */
    ShardTask decode(byte[] encoded, Catalog catalog);
  }
}
