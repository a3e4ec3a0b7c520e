package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's access to a table, which determines where the operator can run.
 *
 * @param columns ordinals or pseudo-columns that it reads
 * @param filter over these columns
 * @param keyColumns ordinals of the columns that it looks up; empty for a scan
 */
record TableAccess(
    TableDefinition table,
    List<Integer> columns,
    Set<Tier> tiers,
    @Nullable Expression filter,
    @Nullable LookupIndex index,
    List<Integer> keyColumns,
    List<Expression> keyValues) {

  /** With more values of the distribution key, all shards are asked. */
  private static final int MAX_KEYS = 1024;

  /** The access of an operator that may run in a shard; null if it reads no table. */
  static @Nullable TableAccess of(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan ->
          new TableAccess(
              scan.table(),
              scan.tableColumns(),
              scan.tiers(),
              scan.filter(),
              null,
              List.of(),
              List.of());
      case PhysicalPlan.IndexScan index -> of(index.scan());
      case PhysicalPlan.KeyLookup lookup ->
          new TableAccess(
              lookup.table(),
              lookup.tableColumns(),
              lookup.tiers(),
              lookup.filter(),
              lookup.index(),
              keyColumns(lookup.table(), lookup.key(), lookup.index()),
              lookup.keyValues());
      case PhysicalPlan.KeyLookupJoin join ->
          new TableAccess(
              join.table(),
              join.tableColumns(),
              join.tiers(),
              null,
              join.index(),
              keyColumns(join.table(), join.key(), join.index()),
              join.keyValues());
      case PhysicalPlan.FilteredSearch search -> ofSearch(search, search.tableColumns(), null);
      default -> null;
    };
  }

  /** The access of the filter of a search without input columns. */
  static TableAccess ofFilter(PhysicalPlan.FilteredSearch search) {
    return ofSearch(search, search.filterColumns(), search.filter());
  }

  private static TableAccess ofSearch(
      PhysicalPlan.FilteredSearch search, List<Integer> columns, @Nullable Expression filter) {
    return new TableAccess(
        search.table(), columns, search.tiers(), filter, null, List.of(), List.of());
  }

  /** The route by the values that the filter allows for the distribution key, if there is one. */
  List<ShardGather.Route> routesByKey(Distribution distribution) {
    List<Integer> ordinals = keyOrdinals(distribution);
    List<List<Expression>> keys = keys(ordinals);
    return !keys.isEmpty() && ordinals.stream().map(this::type).allMatch(Distribution::routesScans)
        ? List.of(new ShardGather.ByKey(table, ordinals, keys))
        : List.of();
  }

  private static List<Integer> keyColumns(
      TableDefinition table, int key, @Nullable LookupIndex index) {
    return index == null ? table.key(key).columns() : index.columns();
  }

  /** The table's distribution, or null if the coordinator has to read it. */
  @Nullable Distribution distribution(Catalog catalog) {
    Distribution distribution = catalog.sharding().of(table.id());
    if (distribution == null
        || distribution.moving() != null
        || index instanceof EdgeEnd
        || !table.equals(catalog.table(table.id()))) {
      return null;
    }
    // The copies of a replicated row differ in their ids, tiers and times.
    boolean tellsCopiesApart =
        columns.stream().anyMatch(column -> column < 0) || tiers.size() < Tier.values().length;
    return distribution.isPartitioned() || !tellsCopiesApart ? distribution : null;
  }

  /** The placement of a scan or a lookup with this access. */
  Placement place(PhysicalPlan plan, Catalog catalog) {
    Distribution distribution = distribution(catalog);
    IndexOrder order = plan instanceof PhysicalPlan.IndexScan scan ? scan.order() : null;
    if (distribution == null || startsAtRowId(plan)) {
      return Placement.atCoordinator(plan);
    } else if (!distribution.isPartitioned()) {
      return order == null ? Placement.onAnyShard(plan) : Placement.atCoordinator(plan);
    }
    List<ShardGather.Route> routes = new ArrayList<>(routesByKey(distribution));
    if (routes.isEmpty()
        && !(plan instanceof PhysicalPlan.SegmentScan)
        && !keys(keyOrdinals(distribution)).isEmpty()) {
      return Placement.atCoordinator(plan); // The readers route index accesses of any type.
    }
    for (Expression condition : Operands.terms(LogicOperator.AND, filter)) {
      if (overShardNumber(condition) instanceof Expression route) {
        routes.add(new ShardGather.ByNumber(route));
      }
    }
    return new Placement(
        plan,
        Placement.Site.EACH_SHARD,
        partitioning(distribution, this::values),
        routes,
        order == null || order.withTies() ? null : order.keys(),
        plan instanceof PhysicalPlan.KeyLookup && index == null
            ? Placement.Work.ONE_ROW
            : filter == null ? Placement.Work.READS : Placement.Work.COMPUTES);
  }

  private static boolean startsAtRowId(PhysicalPlan plan) {
    PhysicalPlan rows = plan instanceof PhysicalPlan.IndexScan index ? index.scan() : plan;
    return rows instanceof PhysicalPlan.SegmentScan scan
        && scan.ranges().stream().anyMatch(range -> range.column() < 0);
  }

  /** The ordinals of the columns whose hash places a row; none if rows are placed otherwise. */
  List<Integer> keyOrdinals(Distribution distribution) {
    return distribution.kind() == Distribution.Kind.HASH
        ? Arrays.stream(distribution.ordinals(table)).boxed().toList()
        : List.of();
  }

  private DataType type(int ordinal) {
    return table.columns().get(ordinal).type();
  }

  /**
   * The partitioning of the columns that are read.
   *
   * @param values gives the only values that a column can have; none if it can have any
   */
  Partitioning partitioning(Distribution distribution, IntFunction<List<Expression>> values) {
    List<Partitioning.Part> parts = new ArrayList<>();
    for (int ordinal : keyOrdinals(distribution)) {
      List<Expression> possible = values.apply(ordinal);
      // Equal subqueries may have different values.
      boolean fixed = possible.size() == 1 && !Operands.hasSubquery(possible.getFirst());
      parts.add(
          new Partitioning.Part(
              type(ordinal),
              IntStream.range(0, columns.size())
                  .filter(i -> columns.get(i) == ordinal)
                  .boxed()
                  .collect(Collectors.toSet()),
              fixed ? Set.of(Partitioning.withoutExactCasts(possible.getFirst())) : Set.of()));
    }
    return new Partitioning(parts);
  }

  /** The value that is looked up in a column, or null. */
  @Nullable Expression keyValue(int ordinal) {
    int position = keyColumns.indexOf(ordinal);
    return position >= 0
            && position < keyValues.size()
            && Partitioning.hashAlike(keyValues.get(position).type(), type(ordinal))
        ? keyValues.get(position)
        : null;
  }

  /** All combinations of values that some columns can have; none if there are too many. */
  private List<List<Expression>> keys(List<Integer> ordinals) {
    List<List<Expression>> keys = ordinals.isEmpty() ? List.of() : List.of(List.of());
    for (int ordinal : ordinals) {
      List<Expression> values = values(ordinal);
      if ((long) keys.size() * values.size() > MAX_KEYS) {
        return List.of();
      }
      keys =
          keys.stream()
              .flatMap(key ->
                  values.stream()
                      .map(value -> Stream.concat(key.stream(), Stream.of(value)).toList()))
              .toList();
    }
    return keys;
  }

  /** The only values that a column can have; none if it can have any. */
  List<Expression> values(int ordinal) {
    if (keyValue(ordinal) instanceof Expression value) {
      return List.of(value);
    }
    return Operands.terms(LogicOperator.AND, filter).stream()
        .map(condition -> values(ordinal, condition))
        .filter(values -> !values.isEmpty())
        .min(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private List<Expression> values(int ordinal, Expression condition) {
    List<Expression> values = new ArrayList<>();
    for (Expression term : Operands.terms(LogicOperator.OR, condition)) {
      if (term instanceof Expression.InList list
          && !list.negated()
          && isColumn(list.operand(), ordinal)) {
        values.addAll(list.values());
      } else if (term instanceof Expression.Call call
          && call.function() == LogicOperator.EQUAL
          && call.arguments().stream().anyMatch(side -> isColumn(side, ordinal))) {
        values.add(call.arguments().get(isColumn(call.arguments().getFirst(), ordinal) ? 1 : 0));
      } else {
        return List.of();
      }
    }
    boolean usable =
        values.stream()
            .allMatch(value ->
                ShardSafety.isConstant(value)
                    && Partitioning.hashAlike(value.type(), type(ordinal)));
    return usable ? values : List.of();
  }

  private boolean isColumn(Expression expression, int ordinal) {
    return Partitioning.withoutExactCasts(expression) instanceof Expression.Column column
        && columns.get(column.index()) == ordinal;
  }

  /** A condition on SHARD_OF alone as one over the number of the shard; null for any other. */
  @Nullable Expression overShardNumber(Expression condition) {
    Expression number = new Expression.Column(0, DataType.INTEGER);
    Expression any = new Expression.Constant(0L, DataType.INTEGER);
    return columns.contains(ScanRequest.ROW_ID)
            && !ShardSafety.isConstant(condition)
            && ShardSafety.isConstant(withShard(condition, any))
        ? withShard(condition, number)
        : null;
  }

  private Expression withShard(Expression expression, Expression number) {
    return expression instanceof Expression.Call call
            && (call.function() == ShardFunction.SHARD_OF
                || call.function() == ShardFunction.SHARD_OF_KEY)
            && isColumn(call.arguments().getFirst(), ScanRequest.ROW_ID)
        ? number
        : Operands.replaced(expression, operand -> withShard(operand, number));
  }
}
