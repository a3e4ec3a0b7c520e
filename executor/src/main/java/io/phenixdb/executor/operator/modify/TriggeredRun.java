package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;

/**
 * A run of a modification that writes one row at a time if a BEFORE trigger may access tables, so
 * that the trigger for a row sees the rows before it. Other runs keep their batches.
 */
record TriggeredRun(Modification.Run run, Triggers triggers, List<Triggers.Change> changes)
    implements Modification.Run {
  @Override
  public void add(Batch batch) {
    if (batch.size() == 1 || changes.stream().noneMatch(triggers::accessTablesBefore)) {
      run.add(batch);
      return;
    }
    for (int row = 0; row < batch.size(); row++) {
      run.add(batch.select(new int[] {row}, 1));
    }
  }

  @Override
  public void finish() {
    run.finish();
  }

  @Override
  public long updateCount() {
    return run.updateCount();
  }
}
