package io.phenixdb.cluster.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The load of each node in one {@link Role}, and the swaps that level it.
 *
 * <p>In a swap, a busy node gives a shard to a less busy one and gets a lighter shard back,
 * directly or through a third node. That keeps the numbers of shards level, so the rules that count
 * shards do not undo it. Each swap lowers the variance of the loads, so swapping ends.
 */
final class NodeLoads {
  /** A node within this part of the mean load causes no swap. */
  private static final double TOLERANCE = 0.1;

  /** A swap must narrow a gap by this part of a shard's mean weight, or noise could reverse it. */
  private static final double MIN_GAIN = 0.5;

  private final Role role;
  private final ToDoubleFunction<ShardState> weight;
  private final Map<String, List<ShardState>> shardsByNode = new HashMap<>();
  private final Map<String, Double> loads = new HashMap<>();
  private final List<String> lightestFirst;
  private final double meanLoad;
  private final double minGain;

  private record Move(ShardState shard, String from, String to) {}

  NodeLoads(ClusterState state, Role role, ToDoubleFunction<ShardState> weight) {
    this.role = role;
    this.weight = weight;
    for (ShardState shard : state.shards()) {
      for (String node : role.holders(shard)) {
        shardsByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(shard);
        loads.merge(node, weight.applyAsDouble(shard), Double::sum);
      }
    }
    this.lightestFirst =
        state.nodes().stream()
            .filter(node -> node.votes() && node.isAvailable())
            .map(NodeState::id)
            .sorted(Comparator.comparingDouble(this::load))
            .toList();
    this.meanLoad = lightestFirst.stream().mapToDouble(this::load).average().orElse(0);
    this.minGain = MIN_GAIN * state.shards().stream().mapToDouble(weight).average().orElse(0);
  }

  /**
   * Orders the shards that could move to a node with fewer of them. The first are those whose
   * weight would level the two loads together with the two numbers. Similar weights are tied.
   */
  Comparator<ShardState> fitting(String from, String to) {
    double ideal = (load(from) - load(to)) / (shards(from).size() - shards(to).size());
    return Comparator.comparingLong(
        shard -> Math.round(Math.abs(weight.applyAsDouble(shard) - ideal) / minGain));
  }

  /** The steps of a swap, beginning with the busiest node; none if no swap helps. */
  List<Step> swap(Predicate<ShardState> movable) {
    for (String from : lightestFirst.reversed()) {
      for (String to : lightestFirst) {
        if (load(from) - load(to) <= minGain || (isLevel(from) && isLevel(to))) {
          break;
        }
        Optional<List<Move>> best = bestSwap(from, to, movable);
        if (best.isPresent()) {
          return steps(best.get(), from, to);
        }
      }
    }
    return List.of();
  }

  /**
   * Describes the node whose load is farthest from the mean, if that is more than a part of the
   * mean although the numbers of shards are level.
   */
  Optional<String> outlier(double tolerance) {
    IntSummaryStatistics counts =
        lightestFirst.stream().mapToInt(node -> shards(node).size()).summaryStatistics();
    return lightestFirst.stream()
        .max(Comparator.comparingDouble(this::deviation))
        .filter(node -> deviation(node) > tolerance * meanLoad)
        .filter(_ -> counts.getMax() - counts.getMin() <= 1)
        .map(this::describe);
  }

  /** Whether a step that was planned earlier moves this role of a shard, and is still possible. */
  boolean allows(Step step, ShardState shard) {
    return step.action() == role.move()
        && step.shard() == shard.shard()
        && step.from() instanceof String from
        && step.to() instanceof String to
        && role.holders(shard).contains(from)
        && role.mayMove(shard, from, to);
  }

  /** The shortest swap that helps, and of those the one that helps most. */
  private Optional<List<Move>> bestSwap(String from, String to, Predicate<ShardState> movable) {
    List<Move> offers = moves(from, to);
    List<List<Move>> returns = offers.isEmpty() ? List.of() : returns(to, from);
    return offers.stream()
        .flatMap(offer ->
            returns.stream().map(back -> Stream.concat(Stream.of(offer), back.stream()).toList()))
        .filter(swap -> gain(swap) > minGain && swap.stream().map(Move::shard).allMatch(movable))
        .min(
            Comparator.<List<Move>>comparingInt(List::size)
                .thenComparingDouble(swap -> -gain(swap)));
  }

  /** The ways in which a node that has taken a shard keeps the numbers of shards level. */
  private List<List<Move>> returns(String taker, String giver) {
    List<List<Move>> returns = new ArrayList<>();
    if (shards(taker).size() < shards(giver).size()) {
      returns.add(List.of());
    }
    moves(taker, giver).forEach(direct -> returns.add(List.of(direct)));
    for (ShardState shard : shards(taker)) {
      for (String third : role.intermediaries(shard)) {
        if (!third.equals(taker) && !third.equals(giver)) {
          Move first = new Move(shard, taker, third);
          moves(third, giver).forEach(second -> returns.add(List.of(first, second)));
        }
      }
    }
    return returns;
  }

  private List<Move> moves(String from, String to) {
    return shards(from).stream()
        .filter(shard -> role.mayMove(shard, from, to))
        .map(shard -> new Move(shard, from, to))
        .toList();
  }

  /** By how much a swap narrows the spread of its nodes' loads. */
  private double gain(List<Move> swap) {
    double[] involved = new double[Math.max(2, swap.size())];
    for (int i = 0; i < involved.length; i++) {
      involved[i] = load(i == 0 ? swap.getFirst().from() : swap.get(i - 1).to());
    }
    double before = spread(involved);
    for (int i = 0; i < swap.size(); i++) {
      double moved = weight.applyAsDouble(swap.get(i).shard());
      involved[i] -= moved;
      involved[(i + 1) % involved.length] += moved;
    }
    return before - spread(involved);
  }

  /** Proportional to the standard deviation, and equal to the difference of two values. */
  private static double spread(double[] values) {
    double mean = Arrays.stream(values).sum() / values.length;
    return Math.sqrt(2 * Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum());
  }

  private List<Step> steps(List<Move> swap, String from, String to) {
    String reason = "%s and node %s has %s %%".formatted(describe(from), to, percent(to));
    return swap.stream()
        .map(move ->
            new Step(
                role.move(),
                move.shard().shard(),
                move.from(),
                move.to(),
                move.from().equals(from)
                    ? reason
                    : "swapped for shard " + swap.getFirst().shard().shard()))
        .toList();
  }

  private boolean isLevel(String node) {
    return deviation(node) <= TOLERANCE * meanLoad;
  }

  private double deviation(String node) {
    return Math.abs(load(node) - meanLoad);
  }

  private String describe(String node) {
    return "node %s has %s %% of the mean %s".formatted(node, percent(node), role.loadName());
  }

  private long percent(String node) {
    return Math.round(100 * load(node) / meanLoad);
  }

  private double load(String node) {
    return loads.getOrDefault(node, 0.0);
  }

  private List<ShardState> shards(String node) {
    return shardsByNode.getOrDefault(node, List.of());
  }
}
