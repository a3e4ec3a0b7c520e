package io.phenixdb.planner.lowering.distribute;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns an UPDATE, DELETE or upsert of one distribution key into a fragment, so that it takes one
 * request to the leader of that key's shard. Stateless.
 */
final class ModificationFragment {
  private ModificationFragment() {}

  /** Whether a plan keeps rows in their shards, and checks no unique key on another one. */
  static boolean isConfinedToShard(ModifyPlan.OfTable plan, Catalog catalog) {
    TableDefinition table = plan.table();
    Distribution distribution = catalog.sharding().of(table.id());
    if (distribution == null
        || distribution.kind() != Distribution.Kind.HASH
        || distribution.moving() != null
        || plan.isOfView()
        || (!(plan instanceof ModifyPlan.Insert) && catalog.isLearnedFrom(table.id()))
        || !table.equals(catalog.table(table.id()))
        || !OperatorCopy.expressions(plan).stream().allMatch(ShardSafety::allows)) {
      return false;
    }
    List<Integer> shardKey = shardKey(table, catalog);
    List<Integer> spanning =
        table.keys().stream()
            .map(KeyDefinition::columns)
            .filter(columns -> !columns.containsAll(shardKey))
            .flatMap(List::stream)
            .toList();
    return switch (plan) {
      case ModifyPlan.Delete _ -> true;
      case ModifyPlan.Update update ->
          Collections.disjoint(update.assigned(), shardKey)
              && Collections.disjoint(update.assigned(), spanning);
      case ModifyPlan.Insert insert ->
          insert.onConflict() instanceof ModifyPlan.OnConflict conflict
              && Collections.disjoint(conflict.assigned(), shardKey)
              && conflict.shared().isEmpty()
              && spanning.isEmpty()
              && insert.identityColumns().isEmpty();
      case ModifyPlan.Merge _ -> false;
    };
  }

  private static List<Integer> shardKey(TableDefinition table, Catalog catalog) {
    Distribution distribution = requireNonNull(catalog.sharding().of(table.id()));
    return Arrays.stream(distribution.ordinals(table)).boxed().toList();
  }

  /** The fragment of a plan that {@link #isConfinedToShard}; null without a single key. */
  static @Nullable ShardGather of(
      ModifyPlan.OfTable plan, Placement input, PlanningContext context) {
    if (plan instanceof ModifyPlan.Insert) {
      return input.site() == Placement.Site.ANY_SHARD
              && routeOfRow(plan.table(), input.plan(), context.catalog())
                  instanceof ShardGather.Route route
          ? FragmentBuilder.gather(
              OperatorCopy.withInputs(plan, List.of(input.plan())), List.of(route), context)
          : null;
    }
    boolean hasOneKey =
        input.routes().stream()
            .anyMatch(route -> route instanceof ShardGather.ByKey key && key.keys().size() == 1);
    return input.site() == Placement.Site.EACH_SHARD && hasOneKey
        ? FragmentBuilder.gather(
            OperatorCopy.withInputs(plan, List.of(withLocalRowIds(input.plan()))),
            input.routes(),
            context)
        : null;
  }

  /** Expressions see global row ids, but the shard writes by its own. They are the first column. */
  private static PhysicalPlan withLocalRowIds(PhysicalPlan input) {
    List<Expression> output = new ArrayList<>();
    for (PlanColumn column : input.columns()) {
      Expression value = new Expression.Column(output.size(), column.type());
      output.add(
          output.isEmpty()
              ? new Expression.Call(ShardFunction.LOCAL_ROW_ID, List.of(value), column.type())
              : value);
    }
    return new PhysicalPlan.Project(
        input, output, input.columns(), FragmentBuilder.estimateOf(input));
  }

  /** The route of an input that is one row of constants; else null. */
  private static ShardGather.@Nullable Route routeOfRow(
      TableDefinition table, PhysicalPlan input, Catalog catalog) {
    if (!(onlyRow(input) instanceof List<Expression> row)) {
      return null;
    }
    List<Integer> ordinals = shardKey(table, catalog);
    for (int ordinal : ordinals) {
      DataType type = table.columns().get(ordinal).type();
      Expression value = row.get(ordinal);
      if (!Distribution.routesScans(type)
          || !ShardSafety.isConstant(value)
          || !Partitioning.hashAlike(value.type(), type)) {
        return null;
      }
    }
    return new ShardGather.ByKey(
        table, ordinals, List.of(ordinals.stream().map(row::get).toList()));
  }

  private static @Nullable List<Expression> onlyRow(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Project project
        && onlyRow(project.input()) instanceof List<Expression> input) {
      return project.expressions().stream()
          .map(value -> ColumnPositions.replaced(value, column -> input.get(column.index())))
          .toList();
    }
    return plan instanceof PhysicalPlan.Values values && values.rows().size() == 1
        ? values.rows().getFirst()
        : null;
  }
}
