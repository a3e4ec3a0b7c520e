package io.phenixdb.cluster.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The steps that keep the voters of shards complete, in different zones, and level.
 *
 * @param targets the nodes that may get another voter
 * @param heldLeaders the shards whose leader's replica must not move for the sake of leveling
 */
record ReplicaRules(Occupancy occupancy, List<String> targets, Set<Integer> heldLeaders)
    implements Role {
  @Override
  public Step.Action move() {
    return Step.Action.MOVE_REPLICA;
  }

  @Override
  public String loadName() {
    return "data volume";
  }

  @Override
  public List<String> holders(ShardState shard) {
    return shard.voters();
  }

  @Override
  public boolean mayMove(ShardState shard, String from, String to) {
    return !shard.has(to)
        && crowding(shard, from, to) <= 0
        && targets.contains(to)
        && !(from.equals(shard.leader()) && heldLeaders.contains(shard.shard()));
  }

  /** None: a third copy costs too much, and replicas can move between most nodes directly. */
  @Override
  public List<String> intermediaries(ShardState shard) {
    return List.of();
  }

  /**
   * Replaces or removes a member. There is no step while the shard needs it and no node can take
   * over.
   */
  Optional<Step> replace(ShardState shard, String member, String reason) {
    if (shard.listeners().contains(member) || shard.voters().size() > occupancy.wantedVoters()) {
      return Optional.of(drop(shard, member, reason));
    }
    return target(shard, member).map(to -> give(shard, member, to, reason));
  }

  /** Adds a missing voter, or removes a surplus one. */
  Optional<Step> complete(ShardState shard) {
    int count = shard.voters().size();
    if (count == occupancy.wantedVoters()) {
      return Optional.empty();
    }
    String reason =
        "the shard has %s voters instead of %s".formatted(count, occupancy.wantedVoters());
    if (count < occupancy.wantedVoters()) {
      return target(shard, null).map(to -> give(shard, null, to, reason));
    }
    return shard.voters().stream()
        .max(
            Comparator.comparing((String node) -> !occupancy.serves(shard, node))
                .thenComparing(occupancy.suiting(shard.voters())))
        .map(node -> drop(shard, node, reason));
  }

  /** Moves a voter out of a zone that has several. */
  Optional<Step> spread(ShardState shard) {
    String from = Collections.max(shard.voters(), occupancy.suiting(shard.voters()));
    if (occupancy.neighbours(from, shard.voters()) == 0) {
      return Optional.empty();
    }
    return target(shard, from)
        .filter(to -> crowding(shard, from, to) < 0)
        .map(to ->
            give(
                shard,
                from,
                to,
                "several voters of the shard are in zone " + occupancy.zone(from)));
  }

  /** Moves a voter to the emptiest node from the fullest one that the zones allow. */
  Optional<Step> level(List<ShardState> shards, NodeLoads loads) {
    Map<String, List<ShardState>> byVoter = new TreeMap<>();
    shards.forEach(shard ->
        shard
            .voters()
            .forEach(node -> byVoter.computeIfAbsent(node, _ -> new ArrayList<>()).add(shard)));
    Comparator<String> byCount = Comparator.comparingInt(occupancy::voters);
    List<String> sources = byVoter.keySet().stream().sorted(byCount.reversed()).toList();
    for (String to : targets.stream().sorted(byCount).toList()) {
      for (String from : sources) {
        if (occupancy.voters(from) - occupancy.voters(to) < 2) {
          break;
        }
        Optional<ShardState> best =
            byVoter.getOrDefault(from, List.of()).stream()
                .filter(shard -> mayMove(shard, from, to))
                .min(
                    loads
                        .fitting(from, to)
                        .thenComparing(shard -> from.equals(shard.leader()))
                        .thenComparingLong(shard -> shard.load().bytes()));
        if (best.isPresent()) {
          return Optional.of(
              give(
                  best.get(),
                  from,
                  to,
                  "node %s has %s voting replicas and node %s has %s"
                      .formatted(from, occupancy.voters(from), to, occupancy.voters(to))));
        }
      }
    }
    return Optional.empty();
  }

  /** By how much a move raises the number of pairs of voters that share a zone. */
  private int crowding(ShardState shard, String from, String to) {
    List<String> staying = Occupancy.without(shard.voters(), from);
    return occupancy.neighbours(to, staying) - occupancy.neighbours(from, staying);
  }

  private Optional<String> target(ShardState shard, @Nullable String leaving) {
    return targets.stream()
        .filter(node -> !shard.voters().contains(node))
        .min(
            occupancy
                .suiting(Occupancy.without(shard.voters(), leaving))
                .thenComparing(shard::has));
  }

  /** A listener cannot become a voter in place, so it is dropped first. */
  private static Step give(ShardState shard, @Nullable String from, String to, String reason) {
    return shard.has(to)
        ? drop(shard, to, "the node is needed as a voter: " + reason)
        : new Step(
            from == null ? Step.Action.ADD_VOTER : Step.Action.MOVE_REPLICA,
            shard.shard(),
            from,
            to,
            reason);
  }

  private static Step drop(ShardState shard, String node, String reason) {
    return new Step(Step.Action.DROP_REPLICA, shard.shard(), node, null, reason);
  }
}
