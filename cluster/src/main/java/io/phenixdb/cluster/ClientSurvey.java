package io.phenixdb.cluster;

import io.phenixdb.cluster.balance.ClientLoad;
import io.phenixdb.storage.engine.ReplicaEngines;
import io.phenixdb.storage.engine.report.ShardDemand;
import java.util.HashMap;
import java.util.Map;

/** Turns the demand that the nodes count into rates. Confined to one thread at a time. */
final class ClientSurvey {
  private static final double NANOS_PER_SECOND = 1e9;

  /** By node and group. */
  private Map<String, Map<Integer, ShardDemand>> counts = Map.of();

  /** The load of each group since the last call, which was some seconds ago. */
  Map<Integer, ClientLoad> measure(ReplicaEngines engines, double seconds) {
    Map<String, Map<Integer, ShardDemand>> earlier = counts;
    counts = engines.demand();
    Map<Integer, ClientLoad> loads = new HashMap<>();
    for (int group = engines.groupCount(); group > 0; group--) {
      loads.put(group, load(group, earlier, seconds));
    }
    return loads;
  }

  private ClientLoad load(
      int group, Map<String, Map<Integer, ShardDemand>> earlier, double seconds) {
    Map<String, Double> requests = new HashMap<>();
    long routed = 0;
    long fragmentNanos = 0;
    for (Map.Entry<String, Map<Integer, ShardDemand>> node : counts.entrySet()) {
      Map<Integer, ShardDemand> before = earlier.getOrDefault(node.getKey(), node.getValue());
      ShardDemand added =
          node.getValue()
              .getOrDefault(group, ShardDemand.NONE)
              .since(before.getOrDefault(group, ShardDemand.NONE));
      requests.put(node.getKey(), added.requests() / seconds);
      routed += added.routed();
      fragmentNanos += added.fragmentNanos();
    }
    return new ClientLoad(requests, routed / seconds, fragmentNanos / NANOS_PER_SECOND / seconds);
  }
}
