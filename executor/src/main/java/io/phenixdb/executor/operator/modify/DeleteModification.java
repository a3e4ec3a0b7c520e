package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;

/** DELETE. A row that the input names more than once is deleted once. */
public final class DeleteModification extends Modification {

  /**
   * A deletion; input: row id, and the old values of all columns when there is RETURNING.
   *
   * @param streams whether the input reads the table once, row by row
   */
  public DeleteModification(
      ModifyPlan.Delete plan, ModificationInput input, RowEvaluators evaluators, boolean streams) {
    super(plan, input, evaluators, streams);
  }

  @Override
  Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
    return new Run() {
      private final RowIdTracker touched = writer.touched(evaluators.table());
      private long count;

      @Override
      public void add(Batch batch) {
        Batch rows = touched.firstOnly(batch, 0);
        if (rows.size() == 0) {
          return;
        }
        long[] rowIds =
            writer.triggers().delete(changes().getFirst(), rowIds((LongColumn) rows.column(0)));
        rows = withIds(rows, 0, rowIds);
        writer.delete(evaluators.table(), rowIds);
        if (!evaluators.returning().isEmpty()) {
          output.add(output.deleted(columns(rows, 1, rows.width() - 1)));
        }
        count += rows.size();
      }

      @Override
      public long updateCount() {
        return count;
      }
    };
  }
}
