package io.phenixdb.storage.transaction;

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
}
