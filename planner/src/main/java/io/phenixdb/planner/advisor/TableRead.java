package io.phenixdb.planner.advisor;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a plan wants of one table. All expressions read its columns by their ordinals.
 *
 * @param conjuncts the conditions on its rows
 * @param keys the values by which its rows are joined or sorted
 */
record TableRead(TableDefinition table, List<Expression> conjuncts, List<Expression> keys) {
  /** The read behind a plan, with keys over the plan's output; null unless it is one table's. */
  static @Nullable TableRead of(PhysicalPlan plan, List<Expression> keys) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan ->
          of(scan.table(), scan.tableColumns(), scan.filter(), keys);
      case PhysicalPlan.IndexScan index -> of(index.scan(), keys);
      case PhysicalPlan.KeyLookup lookup when lookup.index() instanceof LookupIndex index ->
          of(lookup.table(), lookup.tableColumns(), lookup.filter(), keys)
              .fixing(index.columns(), lookup.keyValues());
      case ShardGather gather -> of(gather.input(), keys);
      case PhysicalPlan.Project project ->
          of(
              project.input(),
              keys.stream()
                  .map(key ->
                      ColumnPositions.replaced(
                          key, column -> project.expressions().get(column.index())))
                  .toList());
      default -> null;
    };
  }

  private static TableRead of(
      TableDefinition table,
      List<Integer> ordinals,
      @Nullable Expression filter,
      List<Expression> keys) {
    return new TableRead(
        table,
        ColumnPositions.moved(Operands.terms(LogicOperator.AND, filter), ordinals::get),
        ColumnPositions.moved(keys, ordinals::get));
  }

  private TableRead fixing(List<Integer> columns, List<Expression> values) {
    List<Expression> all = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      Expression column =
          new Expression.Column(columns.get(i), table.columns().get(columns.get(i)).type());
      all.add(
          new Expression.Call(
              LogicOperator.EQUAL, List.of(column, values.get(i)), DataType.BOOLEAN));
    }
    all.addAll(conjuncts);
    return new TableRead(table, all, keys);
  }
}
