package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.report.ShardDemand;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.shard.replication.CommitLedger;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.PointLookup;
import io.phenixdb.storage.transaction.SequenceUse;
import io.phenixdb.storage.transaction.SnapshotRead;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The calls between nodes that belong to no transaction branch. Calls about a shard fail unless the
 * node leads it.
 */
@WireName("PeerService")
interface PeerService {
  /** A snapshot for the caller, and for how long its catalog stays current. */
  @MethodId(-799648576)
  ClusterSnapshots.Lease lease();

  /** Waits briefly until the node's copy of the catalog has a version. */
  @MethodId(-919569245)
  long awaitCatalog(long version);

  /** No transaction of the node has an older snapshot, or will take one. */
  @MethodId(-385295649)
  long oldestSnapshot();

  /** The snapshots that the node's transactions have, or may take. */
  @MethodId(2503)
  SnapshotHorizon.Snapshots liveSnapshots();

  /** For each caller that waits for a lock on the node, the callers in its way. */
  @MethodId(1415914713)
  Map<String, Set<String>> lockWaits();

  /** The locks of the node's shards, or only the requests that wait. */
  @MethodId(1210)
  List<LockInfo> locks(boolean onlyWaiting);

  /** As {@link DeadlockDetector#orderWriters}; returns true. */
  @MethodId(1403)
  boolean orderWriters();

  /** As {@link ShardParticipant#inquire}. */
  @MethodId(-459140960)
  CommitLedger.@Nullable Presence inquire(int shard, Intent intent);

  /** The timestamp up to which a follower must have applied commits to serve a snapshot. */
  @MethodId(-20456247)
  long closeSnapshot(int shard, long snapshot);

  /** A timestamp above every acknowledged commit of a shard. */
  @MethodId(-366164968)
  long confirmedClock(int shard);

  /** Takes a broadcast message, and returns true. */
  @MethodId(-1770220319)
  boolean deliver(byte[] message);

  /** Takes consecutive messages of a stream of broadcasts, and returns true. */
  @MethodId(2301)
  boolean deliverInOrder(String stream, long firstNumber, List<byte[]> messages);

  /** Reads the row of each key on its shard, if this node leads that. */
  @MethodId(2302)
  RemoteLookups.Reply lookUp(PointLookup lookup, int[] shards, Batch keys);

  /** As {@link KeyProbes#answer}, for each probe. */
  @MethodId(2303)
  List<Boolean> areKeysFree(List<KeyProbes.Probe> probes);

  /** The result of each use, or null, from the leader of shard 0. */
  @MethodId(2304)
  List<@Nullable Long> useSequences(List<SequenceUse> uses);

  /** The answer to each read, or null. */
  @MethodId(2501)
  List<SnapshotRead.@Nullable Answer> read(List<SnapshotReads.Request> requests);

  /** Runs an encoded task in a read-only branch that ends with it. A future cancels it. */
  @MethodId(2502)
  BatchCursor run(
      int shard, BranchOperations.Start start, byte[] task, CompletableFuture<Void> unwanted);

  /** The rows of each task, or null. */
  @MethodId(2510)
  List<@Nullable List<Batch>> runShort(List<ShortTasks.Request> requests);

  /** Ignores the reads of a node of revision 5 during an upgrade, and returns true. */
  @MethodId(-1210508170)
  boolean learnFrom(List<AccessEvent> reads);

  /** The snapshot that the node has exported under an identifier, or null. */
  @MethodId(221333218)
  ClusterExports.@Nullable Export exportedSnapshot(String id);

  /** As {@link OpenBranches#hasLong}. Only from revision 6 on. */
  @MethodId(2701)
  boolean hasLongBranches(int shard);

  /** As {@link OpenBranches#pause}. Only from revision 6 on. */
  @MethodId(2711)
  boolean pause(int shard, boolean insists);

  /** The node's demand for each group. Only from revision 6 on. */
  @MethodId(2712)
  Map<Integer, ShardDemand> demand();

  /** The answers of this node. */
  record Local(ClusterNode node) implements PeerService {
    @Override
    public boolean hasLongBranches(int shard) {
      return participant(shard).branches().hasLong();
    }

    @Override
    public boolean pause(int shard, boolean insists) {
      return participant(shard).branches().pause(insists);
    }

    @Override
    public Map<Integer, ShardDemand> demand() {
      return node.demand().all();
    }

    private ShardParticipant participant(int shard) {
      ShardParticipant participant = node.participant(shard);
      if (participant == null) {
        throw Peers.noLeader(shard);
      }
      return participant;
    }

    @Override
    public ClusterSnapshots.Lease lease() {
      return node.snapshots().grant(true);
    }

    @Override
    public long awaitCatalog(long version) {
      return node.awaitCatalog(version).version();
    }

    @Override
    public boolean deliver(byte[] message) {
      node.broadcasts().receive(message);
      return true;
    }

    @Override
    public boolean deliverInOrder(String stream, long firstNumber, List<byte[]> messages) {
      node.broadcasts().receive(stream, firstNumber, messages);
      return true;
    }

    @Override
    public RemoteLookups.Reply lookUp(PointLookup lookup, int[] shards, Batch keys) {
      return node.lookups().answer(lookup, shards, keys);
    }

    @Override
    public List<Boolean> areKeysFree(List<KeyProbes.Probe> probes) {
      return probes.stream().map(node.probing()::answer).toList();
    }

    @Override
    public List<@Nullable Long> useSequences(List<SequenceUse> uses) {
      return node.sequences().answer(uses);
    }

    @Override
    public List<SnapshotRead.@Nullable Answer> read(List<SnapshotReads.Request> requests) {
      return node.reads().answer(requests);
    }

    @Override
    public BatchCursor run(
        int shard, BranchOperations.Start start, byte[] task, CompletableFuture<Void> unwanted) {
      ShardParticipant leader = participant(shard);
      LocalBranch branch = new LocalBranch(shard, leader.system(), start, leader.snapshots());
      return branch.runAndEnd(() -> node.decode(task, branch.catalog(), unwanted));
    }

    @Override
    public List<@Nullable List<Batch>> runShort(List<ShortTasks.Request> requests) {
      return node.shortTasks().answer(requests);
    }

    @Override
    public boolean learnFrom(List<AccessEvent> reads) {
      return true;
    }

    @Override
    public ClusterExports.@Nullable Export exportedSnapshot(String id) {
      return node.exports().local(id);
    }

    @Override
    public boolean orderWriters() {
      node.deadlocks().orderWriters();
      return true;
    }

    @Override
    public long oldestSnapshot() {
      return node.snapshots().live().oldest();
    }

    @Override
    public SnapshotHorizon.Snapshots liveSnapshots() {
      return SnapshotHorizon.Snapshots.of(node.snapshots().live());
    }

    @Override
    public Map<String, Set<String>> lockWaits() {
      Map<String, Set<String>> waits = new HashMap<>();
      for (ShardParticipant participant : node.participants()) {
        participant
            .system()
            .locks()
            .forEachWait((waiter, blocker) ->
                waits
                    .computeIfAbsent(waiter.toString(), _ -> new HashSet<>())
                    .add(blocker.toString()));
      }
      return waits;
    }

    @Override
    public List<LockInfo> locks(boolean onlyWaiting) {
      return node.participants().stream()
          .flatMap(shard -> shard.system().locks().list(onlyWaiting).stream())
          .toList();
    }

    @Override
    public CommitLedger.@Nullable Presence inquire(int shard, Intent intent) {
      return participant(shard).inquire(intent);
    }

    @Override
    public long closeSnapshot(int shard, long snapshot) {
      ShardParticipant leader = participant(shard);
      leader.awaitSnapshot(snapshot, leader.term());
      return Math.min(snapshot, leader.state().published().timestamp());
    }

    @Override
    public long confirmedClock(int shard) {
      ShardParticipant leader = participant(shard);
      long term = leader.term();
      leader.confirmLeadership();
      leader.requireTerm(term);
      return node.clock().now();
    }
  }
}
