package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.engine.ShardHosting;
import io.phenixdb.storage.engine.ShardNodes;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.report.ShardDemand;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.shard.ShardCoordinator;
import io.phenixdb.storage.table.state.HybridClock;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.PointLookup;
import io.phenixdb.storage.transaction.SequenceUse;
import io.phenixdb.storage.transaction.ShardAccess;
import io.phenixdb.storage.transaction.ShardDirectory;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node's part in the transactions of a cluster with shards. It coordinates those of its own
 * sessions, and hosts branches on the shards that it leads. Thread-safe.
 */
public final class ClusterNode implements ShardDirectory, AutoCloseable {

  private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  private static final long TRUSTED_SKEW_MILLIS = 250;

  private final ShardNodes nodes;
  private final LocalReplica.Source replicas;
  private final HybridClock clock;

  /** Its threads end when they are idle, so that work in progress can finish after the closing. */
  private final Executor threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("phenix-shard-call-", 0).factory());

  private final Map<Integer, ShardParticipant> participants = new ConcurrentHashMap<>();
  private final ClusterSnapshots snapshots = new ClusterSnapshots(this);
  private final SnapshotHorizon horizon = new SnapshotHorizon(this);
  private final RemoteLookups lookups = new RemoteLookups(this);
  private final SnapshotReads reads = new SnapshotReads(this);
  private final FollowerReads followerReads = new FollowerReads(this);
  private final ShortTasks shortTasks = new ShortTasks(this);
  private final DemandCounts demand = new DemandCounts(this);
  private final KeyProbes probes = new KeyProbes(this);
  private final RemoteSequences sequences = new RemoteSequences(this);
  private final ClusterExports exports = new ClusterExports(this);
  private final IntentRecovery recovery = new IntentRecovery(this);
  private final DeadlockDetector deadlocks = new DeadlockDetector(this);
  private final CallerNames callers = new CallerNames(() -> clock().now() + "@" + nodes().self());
  private final PeerService answers = new PeerService.Local(this);
  private final ShardParticipant first;
  private final NodeCalls rpc;
  private final Peers peers;
  private volatile @Nullable Long observedAtNanos;
  private final Broadcasts broadcasts = new Broadcasts(this);
  private final ShardCoordinator coordinator;
  private final CompletableFuture<ShardTask.Decoder> tasks = new CompletableFuture<>();

  /**
   * A node that does nothing until it is started.
   *
   * @param services further interfaces that nodes call on each other
   */
  public ClusterNode(
      ShardHosting nodes, LocalReplica.Source replicas, Clock wall, List<Class<?>> services) {
    this.nodes = nodes;
    this.replicas = replicas;
    this.clock = new HybridClock(wall);
    this.first = participantOf(0, requireNonNull(replicas.replica(0)));
    this.rpc =
        nodes.newCalls(
            Stream.concat(Stream.of(BranchService.class, PeerService.class), services.stream())
                .toList(),
            clock,
            threads);
    this.peers = new Peers(nodes, rpc, answers, threads, this::isRemoved);
    this.coordinator = new ShardCoordinator(this);
  }

  private boolean isRemoved(int group) {
    ShardLayout layout = catalog().sharding().layout();
    return group > layout.groupCount() && layout.feedStart() != 0;
  }

  /** Answers other nodes, and coordinates shard 0's transactions once the database has shards. */
  public void start(Scheduler background) {
    home().coordinateShardsBy(coordinator);
    rpc.offer(BranchService.class, conversation -> HostedBranch.serving(this, conversation));
    rpc.offer(PeerService.class, _ -> answers);
    rpc.listen();
    background.repeat("shard-heartbeats", NodeCalls.HEARTBEAT_MILLIS, rpc::beat);
    recovery.start(background);
    background.repeat("shard-horizon", SnapshotHorizon.INTERVAL_MILLIS, this::advanceHorizon);
    background.repeat(
        "shard-stale-reads", ClusterSnapshots.REFRESH_MILLIS, snapshots::refreshShared);
  }

  /** Asks all nodes for their oldest snapshots, so that older row versions can be dropped. */
  public void advanceHorizon() {
    if (catalog().sharding().hasShards()) {
      horizon.advance();
    }
  }

  /** Names the decoder of the plan fragments that other nodes send. */
  public void decodeTasksBy(ShardTask.Decoder decoder) {
    tasks.complete(decoder);
  }

  /**
   * Raises the clock above every commit acknowledged over {@code staleMillis} ago; 55000 without
   * all shards.
   */
  public void observeAllShards(long staleMillis) {
    long start = System.nanoTime();
    if (observedAtNanos instanceof Long last
        && start - last < TimeUnit.MILLISECONDS.toNanos(staleMillis)
        && staleMillis > 0) {
      return;
    }
    List<Integer> shards =
        IntStream.rangeClosed(0, catalog().sharding().groupCount()).boxed().toList();
    peers
        .inParallel(
            shards, shard -> peers.askPatiently(shard, leader -> leader.confirmedClock(shard)))
        .forEach(clock::observe);
    observedAtNanos = start;
  }

  /**
   * Raises the clock above a timestamp that a client has from another node. A client is trusted
   * only up to a small distance from the wall clock. Beyond that the nodes are asked.
   */
  public void observeClient(long timestamp) {
    if (!clock.observeWithin(timestamp, TRUSTED_SKEW_MILLIS)) {
      exchangeClocks();
    }
  }

  /** Asks all nodes something, because each request and each reply carries its sender's clock. */
  public void exchangeClocks() {
    peers.askAll(PeerService::oldestSnapshot);
  }

  /**
   * Waits until this node's replica of a shard has all commits that will ever be at or before a
   * timestamp.
   */
  public void awaitComplete(int shard, long timestamp) {
    clock.observe(timestamp);
    if (!(participant(shard) instanceof ShardParticipant replica)) {
      throw Peers.noLeader(shard);
    }
    followerReads.await(replica, timestamp);
  }

  /** Sends a message to the other nodes, and waits briefly until they have it. */
  public void broadcast(byte[] message) {
    broadcasts.send(message);
  }

  /** Names who takes the messages that other nodes broadcast. */
  public void onBroadcast(Consumer<byte[]> receiver) {
    broadcasts.receiveWith(receiver);
  }

  Broadcasts broadcasts() {
    return broadcasts;
  }

  /** Begins the transactions. */
  public ShardCoordinator coordinator() {
    return coordinator;
  }

  /** The exported snapshots of all nodes. */
  public ClusterExports exports() {
    return exports;
  }

  /** The node's clock. */
  public HybridClock clock() {
    return clock;
  }

  /** Finds and calls the other nodes. */
  public Peers peers() {
    return peers;
  }

  /** The calls between nodes. */
  public NodeCalls rpc() {
    return rpc;
  }

  @Override
  public TransactionSystem home() {
    return first.system();
  }

  @Override
  public ShardAccess access() {
    return new ClusterAccess(this);
  }

  @Override
  public boolean servesNewest(int shard) {
    demand.countRequest(shard);
    return tryServeNewest(shard);
  }

  /** As {@link #servesNewest}, for a session on any node. */
  boolean tryServeNewest(int shard) {
    if (participant(shard) instanceof ShardParticipant leader && leader.servesNewest()) {
      leader.system().countBranchRead();
      return true;
    }
    return false;
  }

  @Override
  public PointLookup.@Nullable Found lookUpRemotely(
      int shard, PointLookup lookup, ColumnVector[] key) {
    return home().recorder() == null ? lookups.lookUp(shard, lookup, key) : null;
  }

  @Override
  public KeyProbes probing() {
    return probes;
  }

  @Override
  public @Nullable Long useSequence(SequenceUse use) {
    return sequences.use(use);
  }

  RemoteSequences sequences() {
    return sequences;
  }

  RemoteLookups lookups() {
    return lookups;
  }

  /** An abort discards nothing else in a Raft log, so there is nothing to wait for. */
  @Override
  public void awaitHomeDecided() {}

  /**
   * Waits until this node has the lease of shard 0's leader in a term; 40001 if the term is over.
   */
  public void confirmLeaderTerm(long term) {
    first().awaitCeiling(clock.now(), term);
  }

  ShardNodes nodes() {
    return nodes;
  }

  Executor threads() {
    return threads;
  }

  ClusterSnapshots snapshots() {
    return snapshots;
  }

  IntentRecovery recovery() {
    return recovery;
  }

  DeadlockDetector deadlocks() {
    return deadlocks;
  }

  CallerNames callers() {
    return callers;
  }

  /** The task of another node, which is cancelled when a future completes. */
  ShardTask decode(byte[] task, Catalog catalog, CompletableFuture<Void> unwanted) {
    ShardTask decoded =
        QuorumWait.await(tasks, "node " + nodes.self() + " to start").decode(task, catalog);
    var _ =
        unwanted.handle((_, _) -> {
          decoded.cancel();
          return true;
        });
    return decoded;
  }

  DemandCounts demand() {
    return demand;
  }

  ShortTasks shortTasks() {
    return shortTasks;
  }

  FollowerReads followerReads() {
    return followerReads;
  }

  SnapshotReads reads() {
    return reads;
  }

  /** This node's replica of shard 0. */
  ShardParticipant first() {
    return first;
  }

  @Nullable ShardParticipant participant(int shard) {
    if (shard == 0) {
      return first;
    }
    ShardParticipant known = participants.get(shard);
    return isOf(replicas.replica(shard), known)
        ? known
        : participants.compute(shard, this::renewed);
  }

  private static boolean isOf(@Nullable LocalReplica replica, @Nullable ShardParticipant known) {
    return known == null ? replica == null : replica != null && known.system() == replica.system();
  }

  private @Nullable ShardParticipant renewed(int shard, @Nullable ShardParticipant known) {
    LocalReplica replica = replicas.replica(shard);
    if (replica == null) {
      return null;
    }
    return isOf(replica, known) ? known : participantOf(shard, replica);
  }

  private ShardParticipant participantOf(int shard, LocalReplica replica) {
    replica.commits().onElection(recovery::hurry);
    return new ShardParticipant(shard, replica, clock);
  }

  List<ShardParticipant> participants() {
    // Asking for a replica that was closed releases its participant.
    return Stream.concat(replicas.openShards().stream(), participants.keySet().stream())
        .distinct()
        .map(this::participant)
        .filter(Objects::nonNull)
        .toList();
  }

  /** This node's copy of the catalog. */
  CatalogVersion catalog() {
    return first.state().published().catalog();
  }

  /** This node's copy of the catalog, after a brief wait for it to reach a version. */
  CatalogVersion awaitCatalog(long version) {
    poll(() -> catalog().version() >= version, Peers.BRIEF_MILLIS);
    return catalog();
  }

  static boolean poll(BooleanSupplier condition, long millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end >= 0) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  @Override
  public void close() {
    rpc.close();
    if (home().isCoordinated()) {
      first.commits().abandon();
    }
  }

  /** Whether the leader of a shard has a long transaction open, or does not answer soon. */
  public boolean mayHaveLongTransactions(int shard) {
    return !Boolean.FALSE.equals(
        peers.askLeaderBriefly(shard, leader -> leader.hasLongBranches(shard)));
  }

  /** As {@link OpenBranches#pause}, at the leader of a shard. */
  public boolean pause(int shard, boolean insists) {
    return Boolean.TRUE.equals(
        peers.askLeaderBriefly(shard, leader -> leader.pause(shard, insists)));
  }

  /** Counts a statement that a driver has sent to this node because of its key. */
  public void countRouted(int shard) {
    demand.countRouted(shard);
  }

  /** The demand of all nodes that answer soon, by node and group. */
  public Map<String, Map<Integer, ShardDemand>> demandOfAll() {
    return peers.askAll(PeerService::demand);
  }

  /** The locks on all nodes that answer soon. */
  public List<LockInfo> locks(boolean onlyWaiting) {
    return peers().askAll(peer -> peer.locks(onlyWaiting)).values().stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }
}
