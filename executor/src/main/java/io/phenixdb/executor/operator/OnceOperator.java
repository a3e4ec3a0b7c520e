package io.phenixdb.executor.operator;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * A subplan that is used in several places. The first use materializes its rows, which are kept
 * until the statement ends.
 *
 * @param first the part's first place, by which the others find it
 * @param types of the output columns
 */
public record OnceOperator(PhysicalPlan first, Operator operator, List<DataType> types)
    implements Operator {
  public OnceOperator {
    types = List.copyOf(types);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return context.once(first, () -> rows(context)).read();
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return operator.splits(context);
  }

  @Override
  public Morsels split(ExecutionContext context, int most) {
    return context.once(first, () -> rows(context)).split(most);
  }

  private MaterializedRows rows(ExecutionContext context) {
    MaterializedRows rows = new MaterializedRows(this, types, context);
    try (BatchCursor cursor = Gather.open(operator, context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        rows.add(batch);
      }
    }
    return rows;
  }
}
