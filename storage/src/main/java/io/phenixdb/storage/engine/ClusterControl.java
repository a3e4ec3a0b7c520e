package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Replication and cluster membership, as seen from one node. Thread-safe. */
public interface ClusterControl {
  /**
   * Returns once transactions that begin now see every commit that was acknowledged anywhere before
   * this call.
   *
   * @param staleMillis commits that were acknowledged so short a time before may be missing
   * @throws DatabaseException 55000 when this machine cannot ask the others
   */
  void catchUp(long staleMillis);

  /**
   * Whether the cluster has a leader and this node has applied every commit that is older than five
   * seconds; true without a cluster. Waits up to two seconds for the other nodes.
   */
  boolean isCurrent();

  /**
   * Whether a quorum confirms the term that this node knows; true without a cluster. A deposed
   * leader gets no confirmation before it has stepped down. Waits up to two seconds.
   */
  boolean reachesQuorum();

  /** Whether this machine follows its cluster, and what it took to keep it so. */
  NodeRecovery.Health health();

  /**
   * The outcome of a transaction on any node; null if it is no longer retained.
   *
   * @param id as {@link Transaction#name} told it
   * @throws io.phenixdb.storage.error.DatabaseException 25006 where only the leader can tell, 55000
   *     when this machine cannot ask the others
   */
  @Nullable TransactionOutcome outcome(long id);

  /** The machines that keep the database, by their order; none when this is the only one. */
  List<SharedLog.Member> members();

  /** Opens a channel to the leader of the cluster; null while no other machine is known to lead. */
  @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver);

  /** Names who answers the channels that other machines of the cluster open. */
  void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer);

  /** How far each other machine is; none where this one does not lead. */
  List<SharedLog.Progress> progress();

  /**
   * Changes the list of machines that keep the database.
   *
   * @param alive called now and then while nothing has been changed yet; what it throws ends that
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 on a machine of its own, 25006 where
   *     another one leads, else as {@link SharedLog#change}
   */
  void changeNodes(NodeChange change, Runnable alive);

  /**
   * Runs an action soon after this machine has begun to lead others, each time.
   *
   * @param action takes the catalog as it was before this node accepted writes
   */
  void whenLeading(Consumer<Catalog> action);

  /** Whether all nodes are known to have a revision of the protocol; true without a cluster. */
  boolean allNodesHave(int revision);

  /** The Raft term in which this node leads shard 0; 0 on a follower and without a cluster. */
  long leaderTerm();

  /**
   * With shards, waits until a quorum has recently confirmed a {@link #leaderTerm}; 40001 if that
   * term is over. Without shards it does nothing, because every commit needs that quorum.
   */
  void confirmLeaderTerm(long term);

  /**
   * With shards in a cluster, a timestamp above all that this node has committed or read; else 0.
   */
  long clock();

  /**
   * Makes this node's next snapshots contain what another node had when it returned a {@link
   * #clock}.
   */
  void observeClock(long timestamp);

  /** Names the decoder of the tasks that other nodes send to the shards of this one. */
  void decodeTasksBy(ShardTask.Decoder decoder);

  /**
   * With shards in a cluster, sends a message to the other nodes that respond; else does nothing.
   */
  void broadcast(Supplier<byte[]> message);

  /** Names who takes the messages that other nodes broadcast. An empty one stands for lost ones. */
  void onBroadcast(Consumer<byte[]> receiver);

  /** Names this node's exported snapshots, for which other nodes may ask. */
  void offerSnapshots(ExportedSnapshot.Source snapshots);

  /**
   * With shards in a cluster, tells this node's clock to the nodes that answer soon. Their later
   * commits are then in no snapshot that this node has taken so far.
   */
  void exchangeClocks();

  /**
   * With shards in a cluster, the snapshot that a node has exported under an identifier; else null.
   */
  @Nullable ExportedSnapshot findSnapshot(String node, String id);
}
