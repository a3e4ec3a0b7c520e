package io.phenixdb.planner.lowering.distribute;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.NullOrder;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan.FilterAccess;
import io.phenixdb.planner.plan.physical.PhysicalPlan.FilteredSearch;
import io.phenixdb.planner.plan.physical.PhysicalPlan.TextSearch;
import io.phenixdb.planner.plan.physical.PhysicalPlan.VectorSearch;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.physical.TextQueryPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a search for the nearest rows to one vector, or for the best matches of one text query, in
 * the shards, with its filter, and merges their results. Stateless.
 *
 * <pre>
 * VectorSearch k   =&gt;   Project without the distance
 *                         Sort by distance, limit k
 *                           Gather
 *                             VectorSearch k, with the distance
 * </pre>
 *
 * The sort is stable, so pages continue each other as they do in one shard. A source of a top-N
 * stays at the coordinator, where its rounds share their state. So does a search that chooses among
 * partial indexes, or among the shards of a table that is distributed by similarity.
 */
final class SearchFragment {
  private SearchFragment() {}

  /**
   * The merged search, or null if it stays at the coordinator.
   *
   * @param gather makes the gather of a fragment with some routes
   */
  static @Nullable PhysicalPlan of(
      FilteredSearch search,
      Catalog catalog,
      BiFunction<PhysicalPlan, List<ShardGather.Route>, PhysicalPlan> gather) {
    TableAccess filtered = TableAccess.ofFilter(search);
    if (!(filtered.distribution(catalog) instanceof Distribution distribution)
        || !isLimited(search)
        || search.filterColumns().contains(ScanRequest.ROW_ID)) {
      return null;
    }
    FilteredSearch ranked =
        switch (search) {
          case VectorSearch vectors ->
              distribution.kind() == Distribution.Kind.HASH ? inShard(vectors, catalog) : null;
          case TextSearch texts -> distribution.isPartitioned() ? inShard(texts, catalog) : null;
        };
    if (ranked == null
        || !OperatorCopy.expressions(ranked).stream().allMatch(ShardSafety::allows)
        || !readsOnlyItsTable(ranked.filterAccess().lookup())) {
      return null;
    }
    Expression limit = requireNonNull(search.limit());
    int width = ranked.columns().size() - 1;
    PhysicalPlan merged =
        new PhysicalPlan.Sort(
            gather.apply(ranked, filtered.routesByKey(distribution)),
            List.of(new SortKey(width, search instanceof TextSearch, false)),
            search.offset() == null ? limit : FragmentPlanner.sum(limit, search.offset()),
            null,
            ranked.columns(),
            FragmentBuilder.estimateOf(search));
    if (search.columns().size() > width) {
      return merged;
    }
    List<Expression> columns =
        IntStream.range(0, width)
            .<Expression>mapToObj(i -> new Expression.Column(i, search.columns().get(i).type()))
            .toList();
    return new PhysicalPlan.Project(
        merged, columns, search.columns(), FragmentBuilder.estimateOf(search));
  }

  private static @Nullable VectorSearch inShard(VectorSearch search, Catalog catalog) {
    return isOfOneVector(search)
            && catalog.vectorIndexesOf(search.table().id()).stream()
                .allMatch(index -> index.predicate() == null)
        ? withDistance(search)
        : null;
  }

  private static @Nullable TextSearch inShard(TextSearch search, Catalog catalog) {
    return search.combination() == null
            && catalog.textIndexesOf(search.table().id()).stream()
                .allMatch(index -> index.predicate() == null)
        ? ofWholeIndex(search, search.query())
        : null;
  }

  private static VectorSearch withDistance(VectorSearch search) {
    List<PlanColumn> columns = new ArrayList<>(search.columns());
    if (search.ranked() == null) {
      columns.add(new PlanColumn("$distance", DataType.DOUBLE, true));
    }
    return new VectorSearch(
        search.input(),
        search.table(),
        search.index(),
        search.vectorColumn(),
        search.distance(),
        search.query(),
        search.limit(),
        search.offset(),
        search.radius(),
        search.radiusInclusive(),
        search.outer(),
        search.accuracyPercent(),
        search.tiers(),
        search.filterColumns(),
        search.filter(),
        ofWholeIndex(search.filterAccess()),
        search.tableColumns(),
        search.ranked(),
        List.copyOf(columns),
        search.notes());
  }

  /** A search without its tenants, because the coordinator sends the weights of the words. */
  static TextSearch withoutTenants(TextSearch search) {
    TextQueryPlan query = search.query();
    return ofWholeIndex(
        search,
        new TextQueryPlan(query.mode(), query.text(), query.typos(), query.synonyms(), List.of()));
  }

  private static TextSearch ofWholeIndex(TextSearch search, TextQueryPlan query) {
    return new TextSearch(
        search.table(),
        search.index(),
        query,
        null,
        search.limit(),
        search.offset(),
        search.matchesOnly(),
        search.tiers(),
        search.filterColumns(),
        search.filter(),
        ofWholeIndex(search.filterAccess()),
        search.tableColumns(),
        search.columns(),
        search.notes());
  }

  /** Drops what only chooses among partial indexes. */
  private static FilterAccess ofWholeIndex(FilterAccess access) {
    return new FilterAccess(access.ranges(), access.lookup(), List.of());
  }

  private static boolean isOfOneVector(VectorSearch search) {
    return search.input() instanceof PhysicalPlan.Values values
        && values.rows().size() == 1
        && search.inputWidth() == 0
        && search.index() != null
        && search.radius() == null
        && !search.outer()
        && search.ranked() != NullOrder.FIRST;
  }

  private static boolean isLimited(FilteredSearch search) {
    return search.limit() != null
        && Stream.of(search.limit(), search.offset())
            .allMatch(count -> count == null || isKnownBeforehand(count));
  }

  private static boolean isKnownBeforehand(Expression count) {
    return !(count instanceof Expression.Parameter parameter && parameter.index() < 0)
        && !Operands.hasSubquery(count);
  }

  private static boolean readsOnlyItsTable(@Nullable PhysicalPlan lookup) {
    return lookup == null
        || (ShardSafety.allowsKind(lookup)
            && lookup.inputs().stream().allMatch(SearchFragment::readsOnlyItsTable));
  }
}
