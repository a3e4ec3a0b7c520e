package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;

/** A modification of a view: its INSTEAD OF triggers run for each row and make the change. */
public final class InsteadOfModification extends Modification {

  /** A change whose input is as {@link ModifyPlan.OfTable#isOfView} describes it. */
  public InsteadOfModification(
      ModifyPlan.OfTable plan, ModificationInput input, RowEvaluators evaluators) {
    super(plan, input, evaluators, false);
  }

  @Override
  Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
    return new Run() {
      private long count;

      @Override
      public void add(Batch batch) {
        boolean merges = plan() instanceof ModifyPlan.Merge;
        Event event = merges ? MergeModification.eventOf(batch) : changes().getFirst().event();
        if (event == null) {
          return;
        }
        Triggers.Change change = change(event);
        int width = change.table().columns().size();
        Batch old = event == Event.INSERT ? null : columns(batch, batch.width() - width, width);
        Batch rows =
            event == Event.DELETE ? null : columns(batch, merges ? 2 : old == null ? 0 : 1, width);
        Batch done = writer.triggers().instead(change, old, rows);
        if (done.size() > 0) {
          evaluators.check(done, ModifyPlan.Check.Rule.UPDATE_POLICY, context);
          output.add(output.inserted(done));
          count += done.size();
        }
      }

      @Override
      public long updateCount() {
        return count;
      }
    };
  }
}
