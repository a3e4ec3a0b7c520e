package io.phenixdb.executor.command.time;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.planner.plan.command.Command.RefreshContinuous.Revision;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.AggregateInputs;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes or recomputes final rows of a continuous aggregate that the statement has just refreshed.
 * The user's condition runs with the user's privileges. Confined to the statement's thread.
 */
record AggregateRevision(
    PlanRunner runner, TableDefinition view, Revision revision, CommandContext context) {

  /** Returns the number of rows that were deleted, or for a recomputation written. */
  long run(@Nullable Object[] parameters) {
    Transaction transaction = context.transaction();
    ExecutionContext execution = context.execution(parameters, null);
    int position = transaction.position();
    List<Batch> old = runner.rows(plan(revision.old()), execution);
    old.forEach(this::requireAllowed);
    long count = 0;
    for (Batch rows : old) {
      transaction.delete(view, ((LongColumn) rows.column(0)).values(), rows.size());
      count += rows.size();
    }
    if (revision.replacement() instanceof Substatement replacement) {
      count = insert(plan(replacement), execution);
    }
    for (TableDefinition reader : AggregateInputs.readers(view, transaction.catalog())) {
      AggregateRefresh.markAllStale(reader, transaction);
    }
    transaction.completeStatement(position);
    return count;
  }

  private PhysicalPlan plan(Substatement query) {
    return ((PlannedStatement.Query) context.planAsWritten(query)).plan();
  }

  private long insert(PhysicalPlan query, ExecutionContext execution) {
    long count = 0;
    try (BatchCursor rows = runner.open(query, execution)) {
      while (rows.next() instanceof Batch batch) {
        count += context.transaction().insert(view, batch).length;
      }
    }
    return count;
  }

  private void requireAllowed(Batch rows) {
    BytesColumn refused = (BytesColumn) rows.column(1);
    for (int row = 0; row < rows.size(); row++) {
      if (!refused.isNull(row)) {
        String reason =
            revision.replacement() == null
                ? "is not final, so it follows its source; delete the rows there first"
                : "cannot be recomputed, because its source may have lost rows of that time;"
                    + " limit the condition to later buckets, or use DELETE";
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "the bucket " + refused.string(row) + " of " + view.name() + " " + reason);
      }
    }
  }
}
