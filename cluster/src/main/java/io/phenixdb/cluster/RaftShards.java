package io.phenixdb.cluster;

import io.phenixdb.cluster.proxy.StorageProtocol;
import io.phenixdb.cluster.rpc.RpcNode;
import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.PlacementChange;
import io.phenixdb.storage.engine.ReplicaEngines;
import io.phenixdb.storage.engine.ShardHosting;
import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Hosts each shard from 1 on in a Raft group on the server of shard 0. It lasts as long as the log
 * of shard 0, and sends nothing while the database has no shards. Thread-safe.
 */
final class RaftShards implements ShardHosting {
  private static final String FAILOVER = "failover";
  private static final long POLL_MILLIS = 500;
  private static final long WATCH_MILLIS = 50;

  private final RaftLog first;
  private final ServiceChannels channels;
  private final ShardDirectory directory;
  private final Scheduler background = new Scheduler(() -> parts().host().engines().countFailure());
  private volatile @Nullable Attached attached;
  private volatile boolean started;

  /** Confined to the task that watches the groups. */
  private List<GroupState> announced = List.of();

  /** The parts that need the engines. */
  private record Attached(
      ShardHost host,
      HostedReplicas replicas,
      GroupCreation creation,
      ShardService service,
      Balancer balancer) {}

  RaftShards(RaftLog first) {
    this.first = first;
    this.channels = new ServiceChannels(self());
    this.directory = new ShardDirectory(first, channels::endAll);
  }

  @Override
  public void attach(ReplicaEngines engines) {
    ShardHost host = new ShardHost(first, engines, directory);
    HostedReplicas replicas = new HostedReplicas(host);
    ClusterSurvey survey = new ClusterSurvey(host);
    GroupCreation creation = new GroupCreation(host, survey, this::requireOpen);
    attached =
        new Attached(
            host,
            replicas,
            creation,
            new ShardService(host, replicas, channels),
            new Balancer(host, survey, this::requireOpen));
    try {
      if (first.isNew()) {
        creation.adoptExisting();
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot bring the shards into the cluster", e);
    }
  }

  private Attached parts() {
    return Objects.requireNonNull(attached);
  }

  /** Called once the log of shard 0 has started. */
  void start() {
    Attached parts = parts();
    parts.host().server().service().serve(parts.service());
    parts.host().server().replicator().onFailure(parts.host().engines()::countFailure);
    started = true;
    parts.replicas().start();
    Failover failover = new Failover(directory::noteFailure);
    background.schedule(
        FAILOVER, Failover.PAUSE, _ -> failover.check(parts.host().server().service().sources()));
    parts
        .host()
        .server()
        .peers()
        .onDisconnect(() -> {
          background.hurry(FAILOVER);
          first.changes().touch();
        });
    background.poll(
        "shard-polls",
        POLL_MILLIS,
        first.changes(),
        () -> {
          if (isActive()) {
            directory.refresh();
          }
        });
    background.poll(
        "shard-groups", Duration.ofMillis(WATCH_MILLIS), first.changes(), _ -> watchGroups());
    background.schedule("shard-balancer", Balancer.PAUSE, _ -> parts.balancer().balance());
  }

  private void requireOpen() {
    if (background.isClosed()) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database has been closed");
    }
  }

  ReplicaEngines engines() {
    return parts().host().engines();
  }

  boolean hasShards() {
    return engines().groupCount() > 0;
  }

  private boolean isActive() {
    return hasShards() || !parts().replicas().isEmpty() || !channels.isEmpty();
  }

  /** Tells all nodes of new leaders and members at once, so that they need not wait for a poll. */
  private Duration watchGroups() {
    if (!isActive()) {
      return Duration.ofMillis(POLL_MILLIS);
    }
    parts().replicas().adoptWanted();
    List<GroupState> groups = parts().replicas().groups();
    if (!groups.equals(announced)) {
      announced = groups;
      directory.tellAll(new ShardRequest.Announce(self()));
    }
    return Duration.ofMillis(WATCH_MILLIS);
  }

  /** The log of this node's open replica of a shard, or null. */
  @Nullable RaftLog log(int shard) {
    return started ? parts().replicas().log(shard) : null;
  }

  @Override
  public String self() {
    return first.membership().options().nodeId();
  }

  @Override
  public List<String> nodes() {
    return directory.nodes();
  }

  /** A member of the group learns of a new leader first. */
  @Override
  public @Nullable String leader(int shard) {
    GroupState group = directory.group(shard);
    if (log(shard) instanceof RaftLog log
        && log.leaderId() instanceof RaftPeerId leader
        && (group == null
            || (group.has(self())
                && group.generation() <= ShardHost.generation(log.membership())))) {
      return leader.toString();
    }
    return directory.leader(shard);
  }

  @Override
  public boolean hasFailed(int group) {
    // A copy that has failed on a node which never became a member is no replica.
    return started
        && parts().replicas().hasProblem(group)
        && !(directory.group(group) instanceof GroupState known && !known.has(self()));
  }

  @Override
  public NodeChannel call(String node, String service, NodeChannel.Receiver receiver) {
    Node address = started ? first.knownNodes().find(node) : null;
    return channels.call(
        node,
        address == null ? null : first.client().server().peers().to(address),
        service,
        receiver);
  }

  @Override
  public void answer(String service, Function<NodeChannel, NodeChannel.Receiver> answerer) {
    channels.answer(service, answerer);
  }

  @Override
  public void create(int firstShard, int lastShard, byte[] seed, Runnable current) {
    parts().creation().create(firstShard, lastShard, seed, current);
  }

  @Override
  public int votingNodes() {
    return parts().host().first().knownNodes().nodes().size();
  }

  @Override
  public List<String> replicas(int shard) {
    return directory.group(shard) instanceof GroupState group ? group.members() : List.of();
  }

  @Override
  public List<ShardReplica> survey() {
    directory.survey();
    return IntStream.rangeClosed(0, parts().host().engines().groupCount())
        .mapToObj(directory::replicas)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public void move(PlacementChange.Move move, Runnable alive) {
    parts().balancer().move(move, alive);
  }

  void changeNodes(NodeChange change, Runnable alive) {
    parts().balancer().changeNodes(change, alive);
  }

  @Override
  public List<ShardDecision> decisions() {
    return parts().service().decisions();
  }

  @Override
  public void close() {
    background.close();
    channels.close();
    if (attached != null) {
      attached.replicas().close();
    }
  }

  @Override
  public NodeCalls newCalls(
      List<Class<?>> services, NodeCalls.MessageClock clock, Executor threads) {
    return new RpcNode(this, StorageProtocol.with(services), clock, threads);
  }
}
