package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.ExportedSnapshot;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.TransactionOutcome;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.shard.distributed.ClusterNode;
import io.phenixdb.storage.shard.replication.ReplicatedLog;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The cluster operations of an open database. Thread-safe. */
final class ClusterParticipation {
  private static final long CATCH_UP_MILLIS = 10_000;

  /** A node is current when it has every commit that is older than this. */
  private static final long CURRENT_MILLIS = 5_000;

  /** Less than the timeout of a health probe. */
  private static final long PROBE_MILLIS = 2_000;

  private final @Nullable SharedLog shared;
  private final CommitLog log;
  private final CommitSequencer sequencer;
  private final Checkpointer checkpointer;
  private final TransactionSystem transactions;

  /** A moment of {@link System#nanoTime} up to which every acknowledged commit is here. */
  private final AtomicReference<@Nullable Long> completeAtNanos = new AtomicReference<>();

  private volatile @Nullable ClusterNode node;

  ClusterParticipation(StorageDatabase.Parts parts) {
    this.shared = parts.options().shared();
    this.log = parts.log();
    this.checkpointer = parts.checkpointer();
    this.sequencer = parts.sequencer();
    this.transactions = parts.transactions();
  }

  /** Each machine would make a data key of its own, and none could read what another one sends. */
  static DatabaseException notEncrypted() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "a cluster is encrypted from its beginning or not at all, and this one is not; go on"
            + " without encryption_key, or restore a backup and begin a new cluster with it");
  }

  /** Names this node's part in transactions across shards. */
  void setNode(ClusterNode part) {
    node = part;
  }

  private @Nullable ClusterNode shardedNode() {
    return transactions.isCoordinated() ? node : null;
  }

  long leaderTerm() {
    return log instanceof ReplicatedLog replicated ? replicated.distributed().leadingTerm() : 0;
  }

  void confirmLeaderTerm(long term) {
    if (shardedNode() instanceof ClusterNode part) {
      part.confirmLeaderTerm(term);
    }
  }

  long clock() {
    return shardedNode() instanceof ClusterNode part ? part.clock().now() : 0;
  }

  void observeClock(long timestamp) {
    if (shardedNode() instanceof ClusterNode part) {
      part.observeClient(timestamp);
    }
  }

  void broadcast(Supplier<byte[]> message) {
    if (shardedNode() instanceof ClusterNode part) {
      part.broadcast(message.get());
    }
  }

  void onBroadcast(Consumer<byte[]> receiver) {
    if (node instanceof ClusterNode part) {
      part.onBroadcast(receiver);
    }
  }

  void offerSnapshots(ExportedSnapshot.Source snapshots) {
    if (node instanceof ClusterNode part) {
      part.exports().offer(snapshots);
    }
  }

  void exchangeClocks() {
    if (shardedNode() instanceof ClusterNode part) {
      part.exchangeClocks();
    }
  }

  @Nullable ExportedSnapshot findSnapshot(String exporter, String id) {
    return shardedNode() instanceof ClusterNode part ? part.exports().find(exporter, id) : null;
  }

  List<LockInfo> locks(boolean onlyWaiting) {
    return shardedNode() instanceof ClusterNode part
        ? part.locks(onlyWaiting)
        : transactions.locks().list(onlyWaiting);
  }

  /** Ends the calls between nodes, for which background tasks may be waiting. */
  void stopTransactions() {
    if (node instanceof ClusterNode part) {
      part.close();
    }
  }

  void decodeTasksBy(ShardTask.Decoder decoder) {
    if (node instanceof ClusterNode part) {
      part.decodeTasksBy(decoder);
    }
  }

  /** Asks the others, unless they were asked lately: no clocks of two machines are compared. */
  void catchUp(long staleMillis) {
    if (!catchUp(staleMillis, CATCH_UP_MILLIS)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "this node does not reach most of the others, so it cannot tell the latest state; it tells"
              + " what it has with read_consistency = local and max_staleness = 0");
    }
    if (shardedNode() instanceof ClusterNode part) {
      part.observeAllShards(staleMillis / 2);
    }
    if (shared != null && staleMillis == 0) {
      checkpointer.awaitMoves();
    }
  }

  /** Whether the cluster has a leader, and this node has caught up with it. */
  boolean isCurrent() {
    return (shared == null || !shared.leader().isEmpty()) && catchUp(CURRENT_MILLIS, PROBE_MILLIS);
  }

  boolean reachesQuorum() {
    return catchUp(0, PROBE_MILLIS);
  }

  private boolean catchUp(long staleMillis, long timeoutMillis) {
    long now = System.nanoTime();
    Long complete = completeAtNanos.get();
    if (shared == null
        || (complete != null && now - complete < TimeUnit.MILLISECONDS.toNanos(staleMillis))) {
      return true;
    }
    try {
      shared.catchUp().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).join();
    } catch (CompletionException e) {
      return false;
    }
    completeAtNanos.updateAndGet(was -> was != null && was - now > 0 ? was : Long.valueOf(now));
    return true;
  }

  @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver) {
    return shared == null ? null : shared.callLeader(receiver);
  }

  void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer) {
    if (shared != null) {
      shared.answerCalls(answerer);
    }
  }

  List<SharedLog.Member> members() {
    return shared == null ? List.of() : shared.members();
  }

  List<SharedLog.Progress> progress() {
    return shared == null ? List.of() : shared.progress();
  }

  NodeRecovery.Health health() {
    NodeRecovery recovery = shared == null ? null : shared.recovery();
    return recovery == null ? NodeRecovery.Health.WELL : recovery.health();
  }

  @Nullable TransactionOutcome outcome(long id) {
    TransactionOutcome known = transactions.outcome(id);
    if (known == TransactionOutcome.COMMITTED) {
      return known;
    }
    requireLeader(); // It may still come from there.
    catchUp(0);
    return transactions.outcome(id);
  }

  void changeNodes(NodeChange change, Runnable alive) {
    if (shared == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "this database is in no cluster; start the server with --node-id and --cluster-peers");
    }
    requireLeader();
    shared.change(change, alive);
  }

  /** Raises 25006 unless this node leads. */
  void requireLeader() {
    DatabaseException refused = log.notLeading();
    if (refused != null) {
      throw refused;
    }
  }

  /** Why nothing can be committed until the database is opened again, or null. */
  @Nullable DatabaseException broken() {
    return log.counters().failed()
        ? new DatabaseException(SqlState.IO_ERROR, "a write of its commit log has failed")
        : sequencer.broken();
  }

  /** Stops taking part in replication, as leader and as follower. */
  void leave() {
    log.stopSharing();
  }
}
