package io.phenixdb.cluster.balance;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps that take leaders off drained nodes and level them. */
record LeaderRules(Occupancy occupancy) implements Role {
  @Override
  public Step.Action move() {
    return Step.Action.MOVE_LEADER;
  }

  @Override
  public String loadName() {
    return "traffic";
  }

  @Override
  public List<String> holders(ShardState shard) {
    return shard.leader() instanceof String leader ? List.of(leader) : List.of();
  }

  @Override
  public boolean mayMove(ShardState shard, String from, String to) {
    return successors(shard).contains(to);
  }

  @Override
  public List<String> intermediaries(ShardState shard) {
    return successors(shard);
  }

  /** Moves the leadership away from a drained node. */
  Optional<Step> drain(ShardState shard) {
    String leader = shard.leader();
    if (leader == null || occupancy.isAvailable(leader)) {
      return Optional.empty();
    }
    return successors(shard).stream()
        .findFirst()
        .map(to ->
            new Step(
                Step.Action.MOVE_LEADER,
                shard.shard(),
                leader,
                to,
                "node " + leader + " is drained"));
  }

  /** The voters that could lead a shard, those with the fewest leaders first. */
  private List<String> successors(ShardState shard) {
    return shard.voters().stream()
        .filter(node -> occupancy.isAvailable(node) && occupancy.serves(shard, node))
        .sorted(Comparator.comparingInt(occupancy::leaders))
        .toList();
  }

  /**
   * Finds the shortest chain of transfers from a node to one with at least two leaders fewer, and
   * returns its last link. Single transfers alone would get stuck, as two nodes may share no shard.
   */
  Optional<Step> level(List<ShardState> shards) {
    Map<String, List<ShardState>> byLeader =
        shards.stream()
            .collect(
                Collectors.groupingBy(
                    shard -> requireNonNull(shard.leader()), TreeMap::new, Collectors.toList()));
    Set<String> reached = new HashSet<>();
    for (String busy :
        byLeader.keySet().stream()
            .sorted(Comparator.comparingInt(occupancy::leaders).reversed())
            .toList()) {
      if (reached.add(busy) && search(busy, byLeader, reached) instanceof Step step) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }

  private @Nullable Step search(
      String busy, Map<String, List<ShardState>> byLeader, Set<String> reached) {
    Deque<String> queue = new ArrayDeque<>(List.of(busy));
    while (!queue.isEmpty()) {
      String from = queue.remove();
      for (ShardState shard : byLeader.getOrDefault(from, List.of())) {
        for (String to : successors(shard)) {
          if (occupancy.leaders(busy) - occupancy.leaders(to) >= 2) {
            return new Step(
                Step.Action.MOVE_LEADER,
                shard.shard(),
                from,
                to,
                "node %s leads %s shards and node %s leads %s"
                    .formatted(busy, occupancy.leaders(busy), to, occupancy.leaders(to)));
          } else if (reached.add(to)) {
            queue.add(to);
          }
        }
      }
    }
    return null;
  }
}
