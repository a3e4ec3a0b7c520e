package io.phenixdb.executor.command.routine;

import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.engine.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * One firing of a trigger.
 *
 * @param oldRow the values of all columns, or null where there is no such row
 * @param newRow the same
 */
@SuppressWarnings("ArrayRecordComponent")
public record TriggerCall(
    TriggerDefinition trigger,
    TableDefinition table,
    TriggerDefinition.Event event,
    @Nullable Object @Nullable [] oldRow,
    @Nullable Object @Nullable [] newRow) {
  /** Whether it waits for the commit. */
  public boolean isDeferred(Transaction transaction) {
    return trigger.traits().deferrable()
        && transaction.constraintModes().defers(table, trigger.name(), trigger.traits().deferred());
  }

  /** The variable of the row that determines the partition. */
  String rowVariable() {
    return oldRow == null ? TriggerFunctions.NEW : TriggerFunctions.OLD;
  }
}
