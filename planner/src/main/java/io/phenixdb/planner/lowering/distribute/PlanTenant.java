package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TenantColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one tenant that a plan works for, as its conditions, policies or inserted values name it.
 *
 * @param tableId of the table that has the tenant column
 * @param value reads no column and no table
 */
public record PlanTenant(long tableId, Expression value) {
  /** The tenant of the first operator that has one; else null. */
  public static @Nullable PlanTenant of(PhysicalPlan plan, Catalog catalog) {
    if (plan instanceof ShardGather gather) {
      return of(gather.input(), catalog) instanceof PlanTenant found
          ? usable(found.tableId, atCoordinator(found.value, gather))
          : null;
    } else if (plan instanceof PhysicalPlan.Apply apply) {
      return of(apply.left(), catalog); // The right side has further parameters.
    } else if (ofOperator(plan, catalog) instanceof PlanTenant own) {
      return own;
    }
    return Stream.concat(plan.inputs().stream(), SubqueryPlans.of(plan).stream())
        .map(input -> of(input, catalog))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static @Nullable PlanTenant ofOperator(PhysicalPlan plan, Catalog catalog) {
    TableAccess access = accessWithCondition(plan);
    TableDefinition table =
        plan instanceof ModifyPlan.Insert insert
            ? insert.table()
            : access == null ? null : access.table();
    if (table == null || !(catalog.tenantColumn(table.id()) instanceof ColumnDefinition column)) {
      return null;
    }
    int ordinal = table.ordinalOf(column.id());
    if (access == null) {
      return usable(table.id(), firstValue(plan.inputs().getFirst(), ordinal));
    }
    List<Expression> values = access.values(ordinal);
    return values.size() == 1 ? usable(table.id(), values.getFirst()) : null;
  }

  private static @Nullable TableAccess accessWithCondition(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.KeyLookupJoin join ->
          behindInput(join, join.table(), join.tableColumns(), join.condition());
      case PhysicalPlan.FilteredSearch search ->
          behindInput(plan, search.table(), search.filterColumns(), search.filter());
      default -> TableAccess.of(plan);
    };
  }

  /** An access whose condition reads the columns of the operator's input before the table's. */
  private static TableAccess behindInput(
      PhysicalPlan plan,
      TableDefinition table,
      List<Integer> read,
      @Nullable Expression condition) {
    List<Integer> columns = new ArrayList<>();
    plan.inputs().forEach(input -> input.columns().forEach(_ -> columns.add(-1)));
    columns.addAll(read);
    return new TableAccess(table, columns, Set.of(), condition, null, List.of(), List.of());
  }

  /** The value of a column in the first row of a plan, if the plan spells it out; else null. */
  private static @Nullable Expression firstValue(PhysicalPlan rows, int column) {
    return switch (rows) {
      case PhysicalPlan.Values values when !values.rows().isEmpty() ->
          values.rows().getFirst().get(column);
      case PhysicalPlan.Project project ->
          Partitioning.withoutExactCasts(project.expressions().get(column))
                  instanceof Expression.Column below
              ? firstValue(project.input(), below.index())
              : project.expressions().get(column);
      default -> null;
    };
  }

  private static Expression atCoordinator(Expression value, ShardGather gather) {
    return value instanceof Expression.Call call
            && call.function() == ShardFunction.GATHER_VALUE
            && call.arguments().getFirst() instanceof Expression.Constant(Long position, _)
        ? gather.values().get(position.intValue() - 1)
        : Operands.replaced(value, operand -> atCoordinator(operand, gather));
  }

  private static @Nullable PlanTenant usable(long tableId, @Nullable Expression value) {
    return value != null
            && TenantColumns.accepts(value.type())
            && ShardSafety.isConstant(value)
            && !Operands.hasSubquery(value)
        ? new PlanTenant(tableId, value)
        : null;
  }
}
