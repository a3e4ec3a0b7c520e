package io.phenixdb.planner.lowering.distribute;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The small join inputs of one statement that the coordinator computes and sends to the shards. A
 * fragment reads each as a working table. Confined to one statement.
 */
final class BroadcastInputs {
  private static final double MAX_ROWS = 100_000;

  /** Gathering must move this many times as many rows as the broadcast. */
  private static final double MIN_ADVANTAGE = 2;

  private final Map<String, PhysicalPlan> inputs = new HashMap<>();

  /**
   * Whether sending one input of a join to the shards of the other is better than gathering both.
   */
  static boolean pays(Placement large, Placement small, int shards) {
    double rows = Math.max(1, small.plan().notes().estimatedRows());
    return large.isDivided()
        && rows <= MAX_ROWS
        && MIN_ADVANTAGE * rows * shards <= large.plan().notes().estimatedRows();
  }

  /** The rows of a plan of the coordinator, as every shard reads them. */
  Placement add(PhysicalPlan input) {
    String name = "$broadcast" + (inputs.size() + 1);
    inputs.put(name, input);
    return Placement.onAnyShard(
        new PhysicalPlan.WorkingTable(name, input.columns(), FragmentBuilder.estimateOf(input)));
  }

  /** A gather, behind the computation of the inputs that its fragment reads. */
  PhysicalPlan before(ShardGather gather) {
    List<PhysicalPlan.NamedQuery> queries =
        namesIn(gather)
            .map(name -> new PhysicalPlan.NamedQuery(name, requireNonNull(inputs.get(name))))
            .toList();
    return queries.isEmpty() ? gather : new PhysicalPlan.WithQueries(queries, gather);
  }

  /** The working tables that a fragment reads. */
  static Stream<String> namesIn(PhysicalPlan fragment) {
    return fragment instanceof PhysicalPlan.WorkingTable table
        ? Stream.of(table.name())
        : fragment.inputs().stream().flatMap(BroadcastInputs::namesIn);
  }
}
