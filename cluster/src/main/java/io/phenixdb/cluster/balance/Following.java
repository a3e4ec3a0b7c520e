package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardSetting;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves the leader of a shard to the node whose sessions make nearly all its requests, and keeps it
 * there while they do. That node spends less on serving a short request than on sending it away.
 * Confined to one thread.
 */
final class Following {
  private static final long ARRIVAL_MILLIS = 10_000;
  private static final long DEPARTURE_MILLIS = 60_000;

  /** The processor time that a request saves if its leader is on the node of its session. */
  private static final double SAVED_SECONDS = 50e-6;

  /** Clients keep a leader with this part of the evidence that attracts it. */
  private static final double KEEPING = 0.5;

  /** The part of the requests that may come from other nodes, or be routed by a driver. */
  private static final double FOREIGN_SHARE = 0.15;

  private final Streaks<Site> attracting = new Streaks<>();
  private final Streaks<Site> deserted = new Streaks<>();

  /** By shard. */
  private final Map<Integer, String> clients = new HashMap<>();

  private record Site(int shard, String node) {}

  void observe(ClusterState state, long nowMillis) {
    int least = ShardSetting.SHARD_FOLLOW_REQUESTS.in(state.settings());
    if (least == 0) {
      clients.clear();
      return;
    }
    attracting.observe(
        state.shards().stream()
            .flatMap(shard -> shard.voters().stream().map(node -> new Site(shard.shard(), node)))
            .filter(site -> !state.rowsAreMoving() && dominates(site, state, least, 1)),
        nowMillis);
    deserted.observe(sites().filter(site -> !dominates(site, state, least, KEEPING)), nowMillis);
    clients
        .entrySet()
        .removeIf(
            each -> deserted.hasLasted(new Site(each.getKey(), each.getValue()), DEPARTURE_MILLIS));
    for (ShardState shard : state.shards()) {
      shard.voters().stream()
          .filter(node -> attracting.hasLasted(new Site(shard.shard(), node), ARRIVAL_MILLIS))
          .forEach(node -> clients.put(shard.shard(), node));
    }
  }

  private Stream<Site> sites() {
    return clients.entrySet().stream().map(each -> new Site(each.getKey(), each.getValue()));
  }

  /** Fragments of queries count against it, since spread leaders run them on several machines. */
  private static boolean dominates(Site site, ClusterState state, int least, double strictness) {
    ClientLoad load = state.clients().getOrDefault(site.shard(), ClientLoad.NONE);
    double own = load.requestsPerSecond().getOrDefault(site.node(), 0.0);
    double all = load.requestsPerSecond().values().stream().mapToDouble(rate -> rate).sum();
    return own >= strictness * least
        && strictness * (all - own + load.routedPerSecond()) <= FOREIGN_SHARE * all
        && strictness * load.fragmentProcessors() <= SAVED_SECONDS * own;
  }

  /** The shards whose leaders must not move for the sake of leveling. */
  Set<Integer> shards() {
    return clients.keySet();
  }

  Optional<Step> next(ShardState shard, LeaderRules leaders) {
    if (shard.leader() instanceof String from
        && clients.get(shard.shard()) instanceof String to
        && !to.equals(from)
        && leaders.mayMove(shard, from, to)) {
      String reason = "nearly all requests come from the sessions of node " + to;
      return Optional.of(new Step(Step.Action.FOLLOW_CLIENTS, shard.shard(), from, to, reason));
    }
    return Optional.empty();
  }
}
