package io.phenixdb.executor.operator.adaptive;

import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/** Computes the outer rows of a join, and then the join that suits their number. */
public record ParameterizedJoinOperator(
    AdaptivePlan.ParameterizedJoin plan,
    Operator outer,
    List<DataType> outerTypes,
    Operator body,
    Operator fallback)
    implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    MaterializedRows rows = new MaterializedRows(this, outerTypes, context);
    try {
      rows.addAll(outer);
      ExecutionContext inner = context.nested(context.rowGoal());
      inner.setWorkingTable(plan.name(), rows);
      return Cursors.closing(
          rows.size() <= plan.maxOuterRows() && !context.perturbation().oneIn(4, "outer rows")
              ? body.open(inner)
              : Gather.open(fallback, inner),
          rows::close);
    } catch (RuntimeException | Error failure) {
      rows.close();
      throw failure;
    }
  }
}
