package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next change of placement. It places groups, which are called shards here. The first
 * rule that applies wins:
 *
 * <ol>
 *   <li>Replace a replica whose node has left, or that has stayed out of service.
 *   <li>Give each shard three voters.
 *   <li>Move leaders off drained nodes.
 *   <li>Spread each shard's voters over the zones.
 *   <li>Add and remove listeners by read load.
 *   <li>Move a leader to the node that makes nearly all its requests.
 *   <li>Level the voters, then the leaders, by number and by load.
 *   <li>Regroup or reshard if the nodes have changed.
 *   <li>Split a shard that is large or hot with writes.
 * </ol>
 *
 * <p>The same calls give the same answers. It remembers only recent observations and plans, so a
 * new instance can take over at any time. Confined to one thread.
 */
public final class BalancePolicy {
  private static final long FAILED_SHARD_MILLIS = 5_000;
  private static final long FAILED_TARGET_MILLIS = 30_000;
  private static final long HOLD_MILLIS = 600_000;
  private static final long SPARE_MILLIS = 5_000;

  private final Streaks<Member> outOfService = new Streaks<>();
  private final LoadRules load = new LoadRules();
  private final Following following = new Following();
  private final Leveling leveling = new Leveling();
  private final Map<Integer, Long> pausedUntil = new HashMap<>();
  private final Map<Integer, Long> heldUntil = new HashMap<>();
  private final Map<Integer, Long> leaderHeldUntil = new HashMap<>();
  private final Map<Integer, Long> sparedSince = new HashMap<>();
  private final Map<String, Long> avoidedUntil = new HashMap<>();

  private record Member(int shard, String node) {}

  /**
   * The voters of some new shards, each with its leader first; 54000 if a node would get too many
   * replicas.
   */
  public static List<List<String>> place(ClusterState state, int count) {
    Occupancy occupancy = new Occupancy(state);
    List<List<String>> groups = Stream.generate(occupancy::placeNew).limit(count).toList();
    for (String node : groups.stream().flatMap(List::stream).toList()) {
      if (occupancy.room(node) < 0) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "cannot add %s groups of shards: node %s would hold %s replicas, and the limit is %s; add nodes to its zone first"
                .formatted(count, node, occupancy.replicas(node), ShardMap.MAX_GROUPS_PER_NODE));
      }
    }
    return groups;
  }

  /**
   * The next step that takes a shard off a node, given a state without that node; null if no node
   * can take over.
   */
  public static @Nullable Step evacuate(ClusterState state, ShardState shard, String node) {
    return new ReplicaRules(new Occupancy(state), targets(state, NodeState::votes), Set.of())
        .replace(shard, node, "node " + node + " leaves the cluster")
        .orElse(null);
  }

  /** The step that moves a shard's leadership off a drained node; null if there is none. */
  public static @Nullable Step drain(ClusterState state, ShardState shard) {
    return new LeaderRules(new Occupancy(state)).drain(shard).orElse(null);
  }

  /**
   * The next step, or null if nothing is to be done now. Call it every few seconds, and after each
   * step.
   *
   * @param nowMillis of any clock that does not go back
   */
  public @Nullable Step next(ClusterState state, long nowMillis) {
    Occupancy occupancy = new Occupancy(state);
    observe(state, occupancy, nowMillis);
    if (ShardSetting.SHARD_BALANCING.in(state.settings()) == 0) {
      return null;
    }
    List<ShardState> led =
        state.shards().stream()
            .filter(shard -> shard.leader() != null && !pausedUntil.containsKey(shard.shard()))
            .toList();
    List<ShardState> healthy =
        led.stream()
            .filter(
                shard -> shard.voters().stream().allMatch(node -> occupancy.serves(shard, node)))
            .toList();
    Predicate<NodeState> welcome = node -> !avoidedUntil.containsKey(node.id());
    List<String> readers = targets(state, welcome.and(node -> occupancy.room(node.id()) > 0));
    Set<Integer> staying = new HashSet<>(leaderHeldUntil.keySet());
    staying.addAll(following.shards());
    ReplicaRules replicas =
        new ReplicaRules(occupancy, targets(state, welcome.and(NodeState::votes)), staying);
    List<ShardState> unheld = without(leaderHeldUntil.keySet(), healthy);
    LeaderRules leaders = new LeaderRules(occupancy);
    Leveling.Movable movable =
        new Leveling.Movable(without(staying, led), without(heldUntil.keySet(), healthy));
    int patience = ShardSetting.SHARD_REPLACE_SECONDS.in(state.settings());
    int maxCopies = ShardSetting.MAX_COPIES.in(state.settings());
    return first(
            led, shard -> first(shard.members(), node -> repair(shard, node, replicas, patience)))
        .or(() -> first(led, replicas::complete))
        .or(() -> first(led, leaders::drain))
        .or(() -> first(unheld, replicas::spread))
        .or(() -> first(healthy, shard -> load.copy(shard, maxCopies, occupancy, readers)))
        .or(() -> first(unheld, shard -> following.next(shard, leaders)))
        .or(() -> leveling.next(state, replicas, leaders, movable))
        .or(() ->
            healthy.size() == state.shards().size()
                ? leveling.reshard(state, replicas, leaders).or(() -> load.split(healthy, state))
                : Optional.empty())
        .orElse(null);
  }

  /** Notes that a step has failed, so that other shards and other nodes are tried first. */
  public void failed(Step step, long nowMillis) {
    leveling.failed(step, nowMillis);
    pausedUntil.put(step.shard(), nowMillis + FAILED_SHARD_MILLIS);
    if (step.to() != null && !step.action().movesLeader()) {
      avoidedUntil.put(step.to(), nowMillis + FAILED_TARGET_MILLIS);
    }
  }

  /** Leaves a shard where an administrator has put it for ten minutes, unless it needs repair. */
  public void hold(int shard, long nowMillis) {
    heldUntil.put(shard, nowMillis + HOLD_MILLIS);
    holdLeader(shard, nowMillis);
  }

  /** As {@link #hold}, but its followers may move. */
  public void holdLeader(int shard, long nowMillis) {
    leaderHeldUntil.put(shard, nowMillis + HOLD_MILLIS);
  }

  /**
   * Returns whether a step that would abort a transaction is to be dropped, and if so holds the
   * leader of its shard for some seconds. It is not dropped if it was chosen in spite of a hold, as
   * a repair is, or if the shard has been spared for ten minutes. Following the clients is never
   * worth a transaction.
   */
  public boolean spare(Step step, long nowMillis) {
    int shard = step.shard();
    if (step.action() != Step.Action.FOLLOW_CLIENTS) {
      long since = sparedSince.computeIfAbsent(shard, _ -> nowMillis);
      boolean repairs = leaderHeldUntil.containsKey(shard) && !step.action().movesRows();
      if (repairs || nowMillis - since >= HOLD_MILLIS) {
        return false;
      }
    }
    leaderHeldUntil.merge(shard, nowMillis + SPARE_MILLIS, Math::max);
    return true;
  }

  private void observe(ClusterState state, Occupancy occupancy, long nowMillis) {
    Stream.of(pausedUntil, heldUntil, leaderHeldUntil, avoidedUntil)
        .forEach(ends -> ends.values().removeIf(end -> end <= nowMillis));
    sparedSince.values().removeIf(since -> nowMillis - since >= 2 * HOLD_MILLIS);
    outOfService.observe(
        state.shards().stream()
            .flatMap(shard ->
                shard.members().stream()
                    .filter(node -> !occupancy.serves(shard, node))
                    .map(node -> new Member(shard.shard(), node))),
        nowMillis);
    load.observe(state, nowMillis);
    following.observe(state, nowMillis);
    leveling.observe(state, nowMillis);
  }

  private Optional<Step> repair(
      ShardState shard, String node, ReplicaRules replicas, int patienceSeconds) {
    if (!replicas.occupancy().isMember(node)) {
      return replicas.replace(shard, node, "node " + node + " has left the cluster");
    }
    return outOfService.hasLasted(new Member(shard.shard(), node), patienceSeconds * 1000L)
        ? replicas.replace(
            shard,
            node,
            "the replica on node %s has been out of service for %s s"
                .formatted(node, patienceSeconds))
        : Optional.empty();
  }

  private static List<ShardState> without(Set<Integer> held, List<ShardState> shards) {
    return shards.stream().filter(shard -> !held.contains(shard.shard())).toList();
  }

  private static List<String> targets(ClusterState state, Predicate<NodeState> condition) {
    return state.nodes().stream()
        .filter(condition.and(NodeState::isAvailable))
        .map(NodeState::id)
        .toList();
  }

  private static <T> Optional<Step> first(List<T> items, Function<T, Optional<Step>> rule) {
    return items.stream().map(rule).flatMap(Optional::stream).findFirst();
  }
}
