package io.phenixdb.executor.operator.scan;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads a system table.
 *
 * @param keys the values that a filter or a join above wants, by output column
 * @param read the output columns that later operators read
 */
public record SystemScanOperator(
    PhysicalPlan.SystemScan plan,
    Map<Integer, Function<ExecutionContext, ScanKeys>> keys,
    Set<Integer> read)
    implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    int[] columns = plan.tableColumns().stream().mapToInt(Integer::intValue).toArray();
    Map<Integer, ScanKeys> wanted = new HashMap<>();
    keys.forEach((column, values) -> wanted.put(columns[column], values.apply(context)));
    return context
        .systemTables()
        .read(
            plan.schema(),
            plan.table(),
            columns,
            read.stream().map(column -> columns[column]).collect(Collectors.toSet()),
            wanted,
            context);
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    if (!(filter.few() instanceof ScanKeys few)) {
      return this;
    }
    var more = new HashMap<>(keys);
    more.merge(column, _ -> few, (own, _) -> context -> own.apply(context).narrower(few));
    return new SystemScanOperator(plan, more, read);
  }
}
