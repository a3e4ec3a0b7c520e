package io.phenixdb.storage.engine;

import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.engine.report.ShardReplica;
import java.util.List;
import java.util.concurrent.Executor;

/** Keeps each shard from 1 on in a replication group of its own on some nodes. Thread-safe. */
public interface ShardHosting extends ShardNodes, AutoCloseable {
  /** Names the engines of this node. Called once, before the log of shard 0 is started. */
  void attach(ReplicaEngines engines);

  /**
   * Creates the groups of new shards in place of earlier attempts, and waits for their leaders.
   * Called on the leader of shard 0.
   *
   * @param seed for {@link ReplicaEngines#create}
   * @param current throws once the catalog is newer than the seed, because the nodes then delete
   *     the groups
   * @throws io.phenixdb.storage.error.DatabaseException 55000 if a group gets no leader
   */
  void create(int firstShard, int lastShard, byte[] seed, Runnable current);

  /** The number of nodes that can be voters of shards. */
  int votingNodes();

  /** The nodes that were last known to have a replica of a shard. It does not block. */
  List<String> replicas(int shard);

  /** Asks the nodes for the state of all replicas, from shard 0 on. */
  List<ShardReplica> survey();

  /** Moves a replica or a leadership as {@link ShardControl#place} does. */
  void move(PlacementChange.Move move, Runnable alive);

  /** The latest changes of placement that this node was told since it was started. */
  List<ShardDecision> decisions();

  /** Closes this node's replicas of the shards from 1 on. */
  @Override
  void close();

  /**
   * Creates this node's end of the calls between nodes.
   *
   * @param services the interfaces that nodes call on each other
   * @param threads run the calls that arrive
   */
  NodeCalls newCalls(List<Class<?>> services, NodeCalls.MessageClock clock, Executor threads);

  /** Whether this node's replica of a group is out of service because of an error. */
  boolean hasFailed(int group);
}
