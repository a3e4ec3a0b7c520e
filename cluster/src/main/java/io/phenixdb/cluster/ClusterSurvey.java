package io.phenixdb.cluster;

import io.phenixdb.cluster.balance.ClientLoad;
import io.phenixdb.cluster.balance.ClusterState;
import io.phenixdb.cluster.balance.NodeState;
import io.phenixdb.cluster.balance.ShardState;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.report.ShardUsage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns the reports of the nodes into the state that the balance policy reads. Thread-safe. */
final class ClusterSurvey {
  /** Counters in reports may be a second old, so rates are taken over a longer time. */
  private static final double WINDOW_SECONDS = 5;

  private final ShardHost host;
  private final ShardDirectory directory;
  private Map<String, NodeReport> earlier = Map.of();
  private Map<String, NodeReport> later = Map.of();
  private final ClientSurvey clientSurvey = new ClientSurvey();
  private Map<Integer, ClientLoad> clients = Map.of();
  private long laterNanos = System.nanoTime();
  private double windowSeconds = WINDOW_SECONDS;

  ClusterSurvey(ShardHost host) {
    this.host = host;
    this.directory = host.directory();
  }

  /** The state by the latest reports, without a node that is about to leave. */
  synchronized ClusterState state(@Nullable String leaving) {
    advanceWindow();
    NodeList members = host.first().knownNodes();
    List<NodeState> nodes =
        directory.nodes().stream()
            .filter(id -> !id.equals(leaving))
            .map(id ->
                new NodeState(
                    id,
                    directory.report(id).zone(),
                    members.nodes().stream().anyMatch(node -> node.id().equals(id)),
                    directory.isUp(id),
                    directory.report(id).drained()))
            .toList();
    Sharding sharding = host.engines().sharding();
    ShardMap map = sharding.groups();
    return new ClusterState(
        nodes,
        IntStream.rangeClosed(1, sharding.groupCount())
            .mapToObj(shard -> shard(shard, (double) map.positions(shard) / ShardMap.RING))
            .toList(),
        sharding.settings(),
        sharding.isMoving(),
        clients,
        sharding.hasShards() ? sharding.layout() : null);
  }

  private ShardState shard(int shard, double ringShare) {
    GroupState group = directory.group(shard);
    if (group == null) {
      return new ShardState(
          shard, null, List.of(), List.of(), Set.of(), new ShardState.Load(ringShare, 0, 0, 0));
    }
    return new ShardState(
        shard,
        directory.leader(shard),
        group.voters(),
        group.listeners(),
        group.members().stream()
            .filter(node -> directory.problem(shard, node) != null)
            .collect(Collectors.toSet()),
        new ShardState.Load(
            ringShare,
            directory.report(group.node()).replica(shard).usage().bytes(),
            rate(shard, ShardUsage::reads),
            rate(shard, ShardUsage::writes)));
  }

  private void advanceWindow() {
    long now = System.nanoTime();
    double seconds = (now - laterNanos) / 1e9;
    if (seconds >= WINDOW_SECONDS) {
      earlier = later;
      later =
          directory.nodes().stream()
              .filter(directory::isUp)
              .collect(Collectors.toMap(id -> id, directory::report));
      clients = clientSurvey.measure(host.engines(), seconds);
      laterNanos = now;
      windowSeconds = seconds;
    }
  }

  /** The rate of all replicas together. A counter starts again when its replica is reopened. */
  private double rate(int shard, ToLongFunction<ShardUsage> counter) {
    long sum = 0;
    for (Map.Entry<String, NodeReport> now : later.entrySet()) {
      NodeReport before = earlier.getOrDefault(now.getKey(), now.getValue());
      sum +=
          Math.max(
              0,
              counter.applyAsLong(now.getValue().replica(shard).usage())
                  - counter.applyAsLong(before.replica(shard).usage()));
    }
    return sum / windowSeconds;
  }
}
