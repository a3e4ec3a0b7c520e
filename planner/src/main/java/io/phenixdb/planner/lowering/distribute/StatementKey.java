package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.LockFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The distribution key of a statement that any node can run, and whose rows are in one shard as far
 * as its plan shows. It is a hint for routing: the result of the statement does not depend on it.
 *
 * @param types of the key's columns
 * @param values a parameter or a constant for each column
 */
public record StatementKey(List<DataType> types, List<Expression> values) {
  private static final Set<SessionFunction> PORTABLE =
      Set.of(
          SessionFunction.CURRENT_USER,
          SessionFunction.SESSION_USER,
          SessionFunction.CURRENT_SCHEMA,
          SessionFunction.CURRENT_CATALOG,
          SessionFunction.CURRENT_SETTING,
          SessionFunction.CURRVAL,
          SessionFunction.LASTVAL,
          SessionFunction.GEN_RANDOM_UUID,
          SessionFunction.UUIDV7);

  /** The key of the first table that a plan confines to one key; null if it is not routed. */
  public static @Nullable StatementKey of(PhysicalPlan plan, Catalog catalog) {
    return runsAnywhere(plan, catalog)
            && !Effects.callsFunction(plan, StatementKey::dependsOnNode)
            && (plan instanceof ModifyPlan || !teachesGraph(plan, catalog))
        ? find(plan, catalog)
        : null;
  }

  /** A graph learns from the order of a session's reads, so they must run on one node. */
  private static boolean teachesGraph(PhysicalPlan plan, Catalog catalog) {
    return (TableAccess.of(plan) instanceof TableAccess access
            && catalog.isLearnedFrom(access.table().id()))
        || plan.inputs().stream().anyMatch(input -> teachesGraph(input, catalog));
  }

  private static boolean dependsOnNode(ScalarFunction function) {
    return switch (function) {
      case SessionFunction session -> !PORTABLE.contains(session);
      case CatalogFunction _, LockFunction _, InterpretedFunction _, RegisteredFunction _ -> true;
      case SearchFunction.EMBED, SearchFunction.EMBED_LATER -> true;
      default -> function.hasEffect();
    };
  }

  private static boolean runsAnywhere(PhysicalPlan plan, Catalog catalog) {
    boolean itself =
        switch (plan) {
          case ModifyPlan.OfTable change ->
              catalog.sharding().of(change.table().id()) != null
                  && !mayFireTrigger(change, catalog);
          case ModifyPlan.Lock lock -> catalog.sharding().of(lock.table().id()) != null;
          case ModifyPlan.WithModifications all -> all.parts().isEmpty();
          case ShardGather _,
              PhysicalPlan.Apply _,
              AdaptivePlan _,
              PhysicalPlan.WorkingTable _,
              PhysicalPlan.WithQueries _,
              PhysicalPlan.SetOperation _ ->
              true;
          default -> ShardSafety.allowsKind(plan);
        };
    return itself
        && Stream.concat(plan.inputs().stream(), SubqueryPlans.of(plan).stream())
            .allMatch(part -> runsAnywhere(part, catalog));
  }

  /** A trigger may notify or take advisory locks, also in a table that a cascade reaches. */
  private static boolean mayFireTrigger(ModifyPlan.OfTable change, Catalog catalog) {
    if (catalog.triggers().isEmpty()) {
      return false;
    }
    List<Long> reached = new ArrayList<>(List.of(change.table().id()));
    for (int i = 0; i < reached.size(); i++) {
      long parent = reached.get(i);
      for (TableDefinition table : catalog.childrenOf(parent)) {
        if (!reached.contains(table.id())) {
          reached.add(table.id());
        }
      }
    }
    return reached.stream().anyMatch(table -> !catalog.triggersOf(table).isEmpty());
  }

  private static @Nullable StatementKey find(PhysicalPlan plan, Catalog catalog) {
    if (plan instanceof ModifyPlan.Insert insert) {
      return keyOf(insert.table(), catalog, ordinal -> output(insert.input(), ordinal));
    }
    if (TableAccess.of(plan) instanceof TableAccess access
        && keyOf(access.table(), catalog, access::values) instanceof StatementKey key) {
      return key;
    }
    for (PhysicalPlan input : plan.inputs()) {
      if (find(input, catalog) instanceof StatementKey key) {
        return key;
      }
    }
    return null;
  }

  /** The expressions from which a column of a plan takes its values; none if they are unknown. */
  private static List<Expression> output(PhysicalPlan plan, int column) {
    if (plan instanceof PhysicalPlan.Project project) {
      Expression value = withoutCasts(project.expressions().get(column));
      return value instanceof Expression.Column input
          ? output(project.input(), input.index())
          : List.of(value);
    }
    return plan instanceof PhysicalPlan.Values values
        ? values.rows().stream().map(row -> row.get(column)).toList()
        : List.of();
  }

  private static Expression withoutCasts(Expression value) {
    return value instanceof Expression.Cast cast ? withoutCasts(cast.operand()) : value;
  }

  private static @Nullable StatementKey keyOf(
      TableDefinition table, Catalog catalog, IntFunction<List<Expression>> possible) {
    Distribution distribution = catalog.sharding().of(table.id());
    if (distribution == null || distribution.kind() != Distribution.Kind.HASH) {
      return null;
    }
    List<DataType> types = new ArrayList<>();
    List<Expression> values = new ArrayList<>();
    for (int ordinal : distribution.ordinals(table)) {
      DataType type = table.columns().get(ordinal).type();
      List<Expression> candidates = possible.apply(ordinal);
      if (candidates.size() != 1) {
        return null;
      }
      Expression value = withoutCasts(candidates.getFirst());
      if (!(value instanceof Expression.Parameter)
          && !(value instanceof Expression.Constant
              && Partitioning.hashAlike(value.type(), type))) {
        return null;
      }
      types.add(type);
      values.add(value);
    }
    return new StatementKey(types, values);
  }
}
