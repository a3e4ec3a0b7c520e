package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.storage.engine.Transaction;

/**
 * The triggers of one run of a modification: its own, or those that a command shares among several
 * runs.
 */
final class TriggerScope implements AutoCloseable {
  private final Triggers triggers;
  private final boolean own;

  TriggerScope(ExecutionContext context) {
    Triggers shared = context.sharedTriggers();
    this.own = shared == null;
    this.triggers = shared == null ? context.routines().triggers() : shared;
  }

  Triggers triggers() {
    return triggers;
  }

  /** All rows are written: checks foreign keys, then fires the AFTER triggers. */
  void complete(Transaction transaction, int position) {
    triggers.completeStatement(transaction, position);
    if (own) {
      triggers.finish();
    }
  }

  @Override
  public void close() {
    if (own) {
      triggers.close();
    }
  }
}
