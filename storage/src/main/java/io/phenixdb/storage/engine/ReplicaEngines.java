package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The storage engines of one node's replicas, as {@link ShardHosting} drives them. Thread-safe, but
 * only one thread at a time creates, opens or closes a given shard.
 */
public interface ReplicaEngines {
  /** The number of shards besides shard 0 in the committed shard map. */
  default int shardCount() {
    return sharding().map().count();
  }

  /** The committed shards and their settings. */
  Sharding sharding();

  /** Splits a shard as {@link ShardControl#split} does, with a reason for the rows that move. */
  void split(int shard, String reason);

  /** Gives all shards equal parts of the hash ring, and adds shards up to a number. */
  void reshard(int count, String reason);

  /** Whether a committed shard map on this node names a shard, so that it may hold rows. */
  boolean isCommitted(int shard);

  /** Replaces the folder of a shard by an engine without rows. */
  void create(int shard, byte[] seed);

  /** Restores another node's copy of a shard into a new folder. */
  void restore(Path backup, Path folder);

  /** Opens the engine in the folder of a shard, and starts its log. */
  void open(int shard, SharedLog log);

  /** Whether the engine of a shard accepts writes. */
  boolean mayWrite(int shard);

  /** Why an open engine cannot commit until it is opened again, or null. */
  @Nullable DatabaseException broken(int shard);

  /** The size and the load of a replica. */
  ShardUsage usage(int shard);

  /** Closes the engine of a shard and its log, if it is open. */
  void close(int shard);

  /** Counts a failed background task in the metric {@code phenix.background.failures}. */
  void countFailure();
}
