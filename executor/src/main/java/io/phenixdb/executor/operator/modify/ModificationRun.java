package io.phenixdb.executor.operator.modify;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import org.jspecify.annotations.Nullable;

/**
 * One run of a modification, as a cursor over the rows that it returns. It writes no further than
 * it is read. Confined to the statement's thread.
 *
 * <p>The input is read to its end before the first write, unless the statement cannot meet its own
 * rows. Where a routine can see the writes, each row is written before the next is computed, and a
 * {@link io.phenixdb.executor.operator.CommandScope} hides them from the input.
 */
final class ModificationRun implements BatchCursor {
  private static final int MAX_REPEATED_ROWS = 256;

  private final Modification modification;
  private final ExecutionContext context;
  private final RowWriter writer;
  private final RowEvaluators.Output output;
  private final boolean onDemand;
  private Modification.@Nullable Run run;
  private BatchCursor input = Cursors.empty();
  private boolean triggered;
  private boolean ended;
  private long startedNanos;

  /**
   * A run that has not begun.
   *
   * @param onDemand whether it reads and writes each row only when the one before has been returned
   */
  ModificationRun(
      Modification modification, ExecutionContext context, RowWriter writer, boolean onDemand) {
    this.modification = modification;
    this.context = context;
    this.writer = writer;
    this.output = modification.evaluators.output(context);
    this.onDemand = onDemand;
  }

  @Override
  public @Nullable Batch next() {
    while (output.batches().isEmpty() && !ended) {
      step();
    }
    return output.batches().isEmpty() ? null : output.batches().removeFirst();
  }

  /** Makes the remaining changes. The result has the rows that {@link #next} has not returned. */
  ModifyResult toEnd() {
    while (!ended) {
      step();
    }
    return new ModifyResult(requireNonNull(run).updateCount(), output.batches());
  }

  private void step() {
    Modification.Run current = run == null ? begin() : run;
    Batch batch = input.next();
    context.checkCancelled();
    if (batch == null) {
      end(current);
    } else if (triggered
        && batch.size() > 1
        && modification.changes().stream().anyMatch(this::needsSingleRows)) {
      addSingly(current, batch);
    } else {
      add(current, batch);
    }
  }

  private static void addSingly(Modification.Run current, Batch batch) {
    for (int row = 0; row < batch.size(); row++) {
      current.add(LimitOperator.range(batch, row, 1));
    }
  }

  /**
   * A batch meets each constraint with all of its rows. If one is violated, a short batch is undone
   * and repeated row by row, so that the error is that of the first wrong row.
   */
  private void add(Modification.Run current, Batch batch) {
    if (triggered
        || batch.size() == 1
        || batch.size() > MAX_REPEATED_ROWS
        || !(writer instanceof DirectWriter direct)) {
      current.add(batch);
      return;
    }
    int position = context.transaction().position();
    try {
      current.add(batch);
    } catch (DatabaseException violation) {
      if (violation.state().code().matches("(23|44|21).*")) {
        context.transaction().rollbackTo(position);
        addSingly(modification.start(context, output, direct.anew()), batch);
      }
      throw violation;
    }
  }

  /** Only a plain UPDATE or DELETE queues the triggers of a batch in the order of its rows. */
  private boolean needsSingleRows(Triggers.Change change) {
    return change.event() == Event.INSERT
        || modification.plan() instanceof ModifyPlan.Merge
        || writer.triggers().needSingleRows(change);
  }

  private Modification.Run begin() {
    ModifyPlan.OfTable plan = modification.plan();
    startedNanos = context.profile() == null ? 0 : System.nanoTime();
    triggered = modification.isTriggered(writer.triggers());
    if (triggered) {
      modification.changes().forEach(writer.triggers()::begin);
    }
    Transaction transaction = context.transaction();
    Modification.Run begun =
        HistoryTable.ownerOf(plan.table(), transaction.catalog()) instanceof TableDefinition owner
            ? new HistoryRun(plan, owner, transaction, writer)
            : modification.start(context, output, writer);
    run = begun;
    input = open(modification.input.rows(triggered));
    return begun;
  }

  private BatchCursor open(Operator rows) {
    if (onDemand || rows instanceof RowByRowOperator) {
      context.keepToThread(); // Other threads would not know which writes to hide.
      return new RowByRowOperator(rows).open(context);
    } else if (modification.streams && !triggered) {
      return modification.input.stream(context);
    }
    ModifyPlan.OfTable plan = modification.plan();
    MaterializedRows all =
        new MaterializedRows(plan, PlanColumn.types(plan.input().columns()), context);
    input = Cursors.closing(input, all::close);
    all.addAll(rows);
    return Cursors.closing(all.read(), all::close);
  }

  private void end(Modification.Run current) {
    ended = true;
    close();
    current.finish();
    if (context.sharedTriggers() == null) {
      modification.changes().reversed().forEach(writer.triggers()::end);
    }
    Modification.measure(context.profile(modification.plan()), startedNanos, current.updateCount());
  }

  @Override
  public void close() {
    BatchCursor open = input;
    input = Cursors.empty();
    open.close();
  }
}
