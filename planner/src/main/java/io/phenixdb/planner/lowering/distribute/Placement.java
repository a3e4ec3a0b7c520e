package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SortKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a plan, and where it can run.
 *
 * @param routes select the shards that can have rows of it
 * @param order null unless the operators above rely on the order of an index. Then the sort keys,
 *     or none if they are not all among the columns.
 */
record Placement(
    PhysicalPlan plan,
    Site site,
    Partitioning partitioning,
    List<ShardGather.Route> routes,
    @Nullable List<SortKey> order,
    Work work) {

  /** Where a plan can run. */
  enum Site {
    /** Only at the coordinator. The fragments below it are cut off already. */
    COORDINATOR,
    /** It gives all its rows on any shard, because it reads only replicated tables. */
    ANY_SHARD,
    /** Each shard gives a disjoint share of its rows. */
    EACH_SHARD
  }

  /** Whether a fragment would be better than the merging readers of storage. */
  enum Work {
    /** No, and no operator with one input changes that: it has at most one row. */
    ONE_ROW,
    /** No: it only passes on what it reads. */
    READS,
    /** Yes. */
    COMPUTES
  }

  static Placement atCoordinator(PhysicalPlan plan) {
    return unpartitioned(plan, Site.COORDINATOR);
  }

  static Placement onAnyShard(PhysicalPlan plan) {
    return unpartitioned(plan, Site.ANY_SHARD);
  }

  private static Placement unpartitioned(PhysicalPlan plan, Site site) {
    return new Placement(plan, site, Partitioning.UNKNOWN, List.of(), null, Work.READS);
  }

  /** Whether the shares of the shards may be combined in any order. */
  boolean isDivided() {
    return site == Site.EACH_SHARD && order == null;
  }

  /** An operator above this one that runs at the same site. */
  Placement below(PhysicalPlan above, Partitioning partitioned, boolean computes) {
    Work more = computes && work == Work.READS ? Work.COMPUTES : work;
    return new Placement(above, site, partitioned, routes, order, more);
  }

  Placement with(@Nullable List<SortKey> newOrder, Work newWork) {
    return new Placement(plan, site, partitioning, routes, newOrder, newWork);
  }
}
