package io.phenixdb.executor.compiler;

import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the columns of long byte strings that an UPDATE only passes from the old row to the new
 * one. Its input need not read them. Stateless.
 */
final class KeptColumns {
  private KeptColumns() {}

  /** Their ordinals. */
  static int[] of(ModifyPlan.Update update) {
    TableDefinition table = update.table();
    if (table.isForeign() || update.returning().stream().anyMatch(Operands::hasSubquery)) {
      return new int[0];
    }
    List<Integer> returned =
        update.returning().stream().flatMap(each -> ColumnPositions.of(each).stream()).toList();
    return IntStream.range(0, table.columns().size())
        .filter(ordinal -> mayBeLong(table.columns().get(ordinal).type()))
        .filter(ordinal -> !returned.contains(ordinal))
        .filter(ordinal -> passes(update.input(), 1 + ordinal, table, ordinal))
        .toArray();
  }

  private static boolean mayBeLong(DataType type) {
    return type.layout() == Layout.BYTES && RowSizes.isUnbounded(type);
  }

  /** Whether a column of a plan is a column of the one table that it reads, as it is stored. */
  private static boolean passes(PhysicalPlan plan, int column, TableDefinition table, int ordinal) {
    return switch (plan) {
      case PhysicalPlan.Project project ->
          project.expressions().get(column) instanceof Expression.Column input
              && passes(project.input(), input.index(), table, ordinal);
      case PhysicalPlan.Filter filter -> passes(filter.input(), column, table, ordinal);
      case PhysicalPlan.SegmentScan scan ->
          scan.table().id() == table.id() && scan.tableColumns().get(column) == ordinal;
      case PhysicalPlan.IndexScan index ->
          index.order() == null
              && index.skip() == null
              && passes(index.scan(), column, table, ordinal);
      case PhysicalPlan.KeyLookup lookup ->
          lookup.table().id() == table.id() && lookup.tableColumns().get(column) == ordinal;
      default -> false;
    };
  }
}
