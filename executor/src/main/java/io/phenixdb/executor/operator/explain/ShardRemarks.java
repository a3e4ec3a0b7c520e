package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorCells;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Says for EXPLAIN which shards an operator reads. */
public record ShardRemarks(Sharding sharding) {
  /** For plans that are shown without their catalog. */
  public static final ShardRemarks NONE = new ShardRemarks(Sharding.NONE);

  /** The remark of an operator; empty unless it reads a distributed table. */
  Optional<String> of(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan -> of(scan.table(), fixedColumns(scan));
      case PhysicalPlan.IndexScan scan -> of(scan.scan());
      case PhysicalPlan.KeyLookup lookup ->
          of(lookup.table(), keyColumns(lookup.table(), lookup.key(), lookup.index()));
      case PhysicalPlan.KeyLookupJoin join ->
          of(join.table(), keyColumns(join.table(), join.key(), join.index()));
      case PhysicalPlan.TextSearch search -> of(search.table(), List.of());
      case PhysicalPlan.VectorSearch search ->
          nearestShards(search).or(() -> of(search.table(), List.of()));
      case PhysicalPlan.PathExpand expand
          when expand.graph().tableIds().stream().anyMatch(sharding::isPartitioned) ->
          Optional.of("shards: the edges are gathered from all " + shards().count());
      case ShardGather gather -> Optional.of(of(gather.routes()));
      default -> Optional.empty();
    };
  }

  private ShardMap shards() {
    return sharding.layout().shards();
  }

  private String of(List<ShardGather.Route> routes) {
    int shards = shards().owners().length;
    int most = shards;
    for (ShardGather.Route route : routes) {
      most = route instanceof ShardGather.ByKey byKey ? Math.min(most, byKey.keys().size()) : most;
    }
    if (routes.isEmpty()) {
      return "shards: all " + shards;
    } else if (most > 1 && routes.stream().anyMatch(ShardGather.ByNumber.class::isInstance)) {
      return "shards: those of " + shards + " that SHARD_OF selects";
    }
    return "shards: %s of %s, by the distribution key"
        .formatted(most == 1 ? "1" : "at most " + most, shards);
  }

  private Optional<String> of(TableDefinition table, List<Integer> fixed) {
    Distribution distribution = sharding.of(table.id());
    if (distribution == null) {
      return Optional.empty();
    } else if (!distribution.isPartitioned()) {
      return Optional.of("shards: the copy on shard 0");
    } else if (distribution.moving() != null) {
      return Optional.of("shards: all " + shards().count() + " and shard 0, while rows move");
    }
    boolean routed =
        distribution.kind() == Distribution.Kind.HASH
            && Arrays.stream(distribution.ordinals(table)).allMatch(fixed::contains);
    return Optional.of(
        (routed ? "shards: 1 of %s, by the distribution key" : "shards: all %s")
            .formatted(shards().owners().length));
  }

  private static List<Integer> keyColumns(
      TableDefinition table, int key, @Nullable LookupIndex index) {
    return index == null ? table.key(key).columns() : index.columns();
  }

  private static List<Integer> fixedColumns(PhysicalPlan.SegmentScan scan) {
    return scan.ranges().stream()
        .filter(range -> range.lower() != null && range.lower().equals(range.upper()))
        .map(range -> range.column())
        .filter(column ->
            column >= 0 && Distribution.routesScans(scan.table().columns().get(column).type()))
        .toList();
  }

  private Optional<String> nearestShards(PhysicalPlan.VectorSearch search) {
    int shards = sharding.groups().owners().length;
    VectorIndexDefinition index = search.index();
    if (index != null
        && search.filter() == null
        && search.radius() == null
        && sharding.of(index.tableId()) instanceof Distribution distribution
        && distribution.moving() == null
        && distribution.cells() instanceof VectorCells cells
        && distribution.ordinals(search.table())[0] == index.column()
        && cells.serves(index.distance(), shards)) {
      int accuracy =
          search.accuracyPercent() == 0 ? index.targetAccuracyPercent() : search.accuracyPercent();
      return Optional.of(
              "shards: the nearest %s of %s%s"
                  .formatted(
                      cells.shardsFor(accuracy),
                      shards,
                      sharding.layout().sharesGroups() ? " groups" : ""))
          .filter(_ -> accuracy < 100);
    }
    return Optional.empty();
  }
}
