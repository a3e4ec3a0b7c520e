package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ColumnVector;
import org.jspecify.annotations.Nullable;

/** The shards of a database, as one node reaches them. Thread-safe. */
public interface ShardDirectory {
  /** Shard 0 on this node. */
  TransactionSystem home();

  /** The access of a new transaction. */
  ShardAccess access();

  /**
   * Whether the newest state of a shard on this node may be read without a snapshot. It may wait.
   */
  boolean servesNewest(int shard);

  /** Waits until what shard 0 has logged so far cannot be discarded with a distributed commit. */
  void awaitHomeDecided();

  /**
   * Has a shard's leader on another node read a key, as {@link #servesNewest} allows; null if it
   * does not.
   */
  default PointLookup.@Nullable Found lookUpRemotely(
      int shard, PointLookup lookup, ColumnVector[] key) {
    return null;
  }

  /** How unique keys are checked on other nodes; null if all shards are in this process. */
  default @Nullable KeyProbing probing() {
    return null;
  }

  /** Has another node use a sequence; null if a transaction on shard 0 has to do it. */
  default @Nullable Long useSequence(SequenceUse use) {
    return null;
  }
}
