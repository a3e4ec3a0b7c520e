package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How many replicas and leaders each node has, and which node suits another one. Confined to one
 * thread.
 */
final class Occupancy {
  private static final int VOTERS = 3;

  private final Map<String, NodeState> nodes = new LinkedHashMap<>();
  private final Map<String, Integer> voters = new HashMap<>();
  private final Map<String, Integer> listeners = new HashMap<>();
  private final Map<String, Integer> leaders = new HashMap<>();
  private final int wantedVoters;

  Occupancy(ClusterState state) {
    state.nodes().forEach(node -> nodes.put(node.id(), node));
    this.wantedVoters = Math.min(VOTERS, state.votingNodes());
    for (ShardState shard : state.shards()) {
      count(shard.voters(), shard.leader());
      shard.listeners().forEach(node -> listeners.merge(node, 1, Integer::sum));
    }
  }

  /** Whether some new shards would leave their nodes within the limit of replicas. */
  static boolean hasRoom(ClusterState state, int newShards) {
    Occupancy occupancy = new Occupancy(state);
    return Stream.generate(occupancy::placeNew)
        .limit(newShards)
        .flatMap(List::stream)
        .allMatch(node -> occupancy.room(node) >= 0);
  }

  private void count(List<String> group, @Nullable String leader) {
    group.forEach(node -> voters.merge(node, 1, Integer::sum));
    if (leader != null) {
      leaders.merge(leader, 1, Integer::sum);
    }
  }

  Stream<NodeState> nodes() {
    return nodes.values().stream();
  }

  boolean isMember(String node) {
    return nodes.containsKey(node);
  }

  boolean isAvailable(String node) {
    return nodes.get(node) instanceof NodeState state && state.isAvailable();
  }

  /** Whether a member's replica of a shard is in service. */
  boolean serves(ShardState shard, String node) {
    return nodes.get(node) instanceof NodeState state
        && state.up()
        && !shard.failing().contains(node);
  }

  int wantedVoters() {
    return wantedVoters;
  }

  int voters(String node) {
    return voters.getOrDefault(node, 0);
  }

  int replicas(String node) {
    return voters(node) + listeners.getOrDefault(node, 0);
  }

  /** How many more replicas a node may get. Repairs and moves may make it negative. */
  int room(String node) {
    return ShardMap.MAX_GROUPS_PER_NODE - replicas(node);
  }

  int leaders(String node) {
    return leaders.getOrDefault(node, 0);
  }

  /** How many nodes of a group, other than a node itself, share its zone. */
  int neighbours(String node, List<String> group) {
    String zone = zone(node);
    int count = 0;
    for (String other : group) {
      if (!zone.isEmpty() && !other.equals(node) && zone.equals(zone(other))) {
        count++;
      }
    }
    return count;
  }

  String zone(String node) {
    return nodes.get(node) instanceof NodeState state ? state.zone() : "";
  }

  /** Orders nodes by how well they suit as one more voter of a group, the best first. */
  Comparator<String> suiting(List<String> group) {
    return Comparator.<String>comparingInt(node -> neighbours(node, group))
        .thenComparingInt(this::voters);
  }

  /**
   * Chooses and counts the voters of a new shard, its leader first. Nodes that are down come last.
   */
  List<String> placeNew() {
    Comparator<String> available = Comparator.comparing(node -> !isAvailable(node));
    List<String> group = new ArrayList<>();
    while (group.size() < wantedVoters) {
      group.add(
          nodes()
              .filter(node -> node.votes() && !group.contains(node.id()))
              .map(NodeState::id)
              .min(available.thenComparing(suiting(group)).thenComparingInt(this::leaders))
              .orElseThrow());
    }
    group.sort(available.thenComparingInt(this::leaders));
    count(group, group.getFirst());
    return group;
  }

  static List<String> without(List<String> group, @Nullable String node) {
    return group.stream().filter(other -> !other.equals(node)).toList();
  }
}
