package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.report.ShardDemand;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The storage engines of one node's replicas, as {@link ShardHosting} drives them. Thread-safe, but
 * only one thread at a time creates, opens or closes a given shard.
 */
public interface ReplicaEngines {
  /** The number of groups besides group 0 in the committed catalog. */
  default int groupCount() {
    return sharding().groupCount();
  }

  /** The committed shards and their settings. */
  Sharding sharding();

  /** Gives half of a group to a new one, with a reason for the rows that move. */
  void splitGroup(int group, String reason, OpenTransactions open);

  /**
   * Moves a shard that shares its group to another group, which may be the first without shards.
   */
  void moveShard(int shard, int group, String reason);

  /** Spreads the shards over as many groups as the nodes need. */
  void regroup(String reason, OpenTransactions open);

  /**
   * Gives all shards equal parts of the hash ring, adds shards up to a number, and regroups them.
   */
  void reshard(int count, String reason, OpenTransactions open);

  /** Whether the newest catalog on this node names a group, so that it may hold rows. */
  boolean isCommitted(int shard);

  /** Whether an open replica belongs to a group that was removed, or whose creation has failed. */
  boolean isRemoved(int shard);

  /** Completes the log archive of such a replica. */
  void endArchive(int shard);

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

  /** Whether a transaction may be open on a group that is too long for {@link #pause}. */
  boolean mayHaveLongTransactions(int group);

  /**
   * Has the leader of a group admit no transactions for a moment and lets the short ones end, so
   * that it can hand over.
   */
  void pause(int group, OpenTransactions open);

  /** The demand of the nodes that answer soon, by node and group. */
  Map<String, Map<Integer, ShardDemand>> demand();

  /** The size and the load of a replica. */
  ShardUsage usage(int shard);

  /** Closes the engine of a shard and its log, if it is open. */
  void close(int shard);

  /** Counts a failed background task in the metric {@code phenix.background.failures}. */
  void countFailure();
}
