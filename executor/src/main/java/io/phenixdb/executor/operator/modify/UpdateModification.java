package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.ModifyPlan.Check.Rule;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.BitSet;
import java.util.function.BiConsumer;

/**
 * UPDATE. A row that the input names more than once (a join with several partners) is updated by
 * the first of them.
 */
public final class UpdateModification extends Modification {
  private final BitSet assigned;

  /**
   * An update; input: row id, new values of all columns, and what RETURNING reads of other tables.
   *
   * @param streams whether the input reads the table once, row by row
   */
  public UpdateModification(
      ModifyPlan.Update plan, ModificationInput input, RowEvaluators evaluators, boolean streams) {
    super(plan, input, evaluators, streams);

    assigned = new BitSet();
    plan.assigned().forEach(assigned::set);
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
        long[] rowIds = rowIds((LongColumn) rows.column(0));
        Triggers.Passed passed =
            writer.beforeUpdate(
                changes().getFirst(),
                rowIds,
                columns(rows, 1, evaluators.table().columns().size()));
        Batch values = passed.rows();
        if (values.size() == 0) {
          return;
        }
        evaluators.checkConstraints(values, Rule.UPDATE_POLICY, context);
        Batch returned =
            evaluators.returning().isEmpty()
                ? values
                : output.updated(
                    returned(columns(rows, 1, rows.width() - 1), passed), passed.of(rowIds));
        writer.replace(
            evaluators.table(),
            passed.of(rowIds),
            passed,
            passed.positions() == null ? assigned : null);
        evaluators.checkOptions(values, context);
        output.add(returned);
        count += values.size();
      }

      @Override
      public long updateCount() {
        return count;
      }
    };
  }

  @Override
  public void preview(ExecutionContext context, BiConsumer<long[], Batch> results) {
    try (BatchCursor cursor = input.rows(false).open(context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        Batch rows = columns(batch, 1, evaluators.table().columns().size());
        evaluators.check(rows, Rule.UPDATE_POLICY, context);
        results.accept(rowIds((LongColumn) batch.column(0)), rows);
      }
    }
  }
}
