package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.operator.WriteCounts;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The frame of a modification: reads the input to its end before the first write, unless the
 * statement cannot meet its own rows, and undoes everything when it fails. Each row of a {@link
 * RowByRowOperator} is written before the next is computed.
 */
public abstract sealed class Modification implements CompiledModification
    permits InsertModification,
        InsteadOfModification,
        UpdateModification,
        DeleteModification,
        MergeModification,
        LockModification {
  private final ModifyPlan.OfTable plan;
  final ModificationInput input;
  final RowEvaluators evaluators;
  private final boolean streams;

  /**
   * A modification.
   *
   * @param streams whether what the statement writes cannot change what the input reads
   */
  Modification(
      ModifyPlan.OfTable plan, ModificationInput input, RowEvaluators evaluators, boolean streams) {
    this.plan = plan;
    this.input = input;
    this.evaluators = evaluators;
    this.streams = streams;
  }

  /** What one run has done so far. */
  interface Run {
    void add(Batch batch);

    /** Whether more input would change nothing. */
    default boolean isDone() {
      return false;
    }

    /** All input has been added. */
    default void finish() {}

    long updateCount();
  }

  /** Begins a run whose changes go to a writer. */
  abstract Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer);

  /**
   * Whether rows of the input may be in conflict with each other, so that they must come together
   * where the first ones cannot be found yet.
   */
  boolean comparesRows() {
    return false;
  }

  @Override
  public final ModifyPlan plan() {
    return plan;
  }

  @Override
  public final ModifyResult run(ExecutionContext context) {
    return runWith(context, triggers -> new DirectWriter(context, triggers));
  }

  @Override
  public final ModifyResult runInShard(ExecutionContext context, WriteCounts counts) {
    RowEvaluators.Output output = evaluators.output(context);
    Run run =
        start(
            context, output, new DirectWriter(context.transaction(), counts, Triggers.NONE, false));
    feed(run, input.rows(false), context, streams);
    return new ModifyResult(run.updateCount(), output.batches());
  }

  /** Runs as a statement of its own whose changes go to a writer. */
  final ModifyResult runWith(ExecutionContext context, Function<Triggers, RowWriter> writer) {
    Transaction transaction = context.transaction();
    int position = transaction.position();
    OperatorProfile profile = context.profile(plan);
    long started = profile == null ? 0 : System.nanoTime();
    boolean done = false;
    try (TriggerScope scope = new TriggerScope(context)) {
      Triggers triggers = scope.triggers();
      boolean triggered = begin(triggers);
      RowEvaluators.Output output = evaluators.output(context);
      Run run =
          HistoryTable.ownerOf(plan.table(), transaction.catalog()) instanceof TableDefinition owner
              ? new HistoryRun(plan, owner, transaction, new DirectWriter(context, triggers))
              : start(context, output, writer.apply(triggers));
      Operator rows = input.rows(triggered);
      feed(
          triggered ? new TriggeredRun(run, triggers, changes(plan)) : run,
          rows,
          context,
          isWrittenByRow(rows) || (streams && !triggered));
      scope.complete(transaction, position);
      done = true;
      return measured(run, output, profile, started);
    } finally {
      if (!done) {
        transaction.rollbackTo(position);
      }
    }
  }

  /** Runs as a part of a statement, which makes the changes and undoes them when it fails. */
  final ModifyResult run(ExecutionContext context, DeferredWriter writer) {
    OperatorProfile profile = context.profile(plan);
    long started = profile == null ? 0 : System.nanoTime();
    RowEvaluators.Output output = evaluators.output(context);
    Operator rows = input.rows(begin(writer.triggers()));
    Run run = start(context, output, writer);
    if (plan instanceof ModifyPlan.Lock) {
      feed(run, rows, context, true); // It reads no further than its limit.
      return measured(run, output, profile, started);
    }
    if (isWrittenByRow(rows)) {
      boolean early = isWrittenByRow(input.rows(false));
      try (BatchCursor cursor = rows.open(context)) {
        for (Batch row = cursor.next(); row != null; row = cursor.next()) {
          writer.memory().add(row);
          run.add(row);
          if (early) {
            writer.apply();
          }
        }
      }
      run.finish();
      return measured(run, output, profile, started);
    }
    List<Batch> batches = Cursors.drain(rows, context, writer.memory());
    if (comparesRows() && batches.size() > 1) {
      List<DataType> types = plan.input().columns().stream().map(PlanColumn::type).toList();
      batches = List.of(Columns.concat(batches, types));
    }
    for (Batch batch : batches) {
      context.checkCancelled();
      run.add(batch);
    }
    run.finish();
    return measured(run, output, profile, started);
  }

  private static boolean isWrittenByRow(Operator rows) {
    return rows instanceof RowByRowOperator;
  }

  private static ModifyResult measured(
      Run run, RowEvaluators.Output output, @Nullable OperatorProfile profile, long started) {
    measure(profile, started, run.updateCount());
    return new ModifyResult(run.updateCount(), output.batches());
  }

  /** Notes one run in a profile, if there is one. */
  static void measure(@Nullable OperatorProfile profile, long started, long rows) {
    if (profile != null) {
      profile.addOpen();
      profile.addBatch((int) Math.min(Integer.MAX_VALUE, rows));
      profile.addNanos(System.nanoTime() - started);
    }
  }

  /** Fires the triggers that come before the statement; tells whether the table has any for it. */
  private boolean begin(Triggers triggers) {
    if (!triggers.concern(plan.table())) {
      return false;
    }
    List<Triggers.Change> changes = changes(plan);
    changes.forEach(change -> triggers.begin(change.through(plan.partitionId())));
    return !changes.isEmpty();
  }

  /** The kinds of changes that a plan makes. */
  static List<Triggers.Change> changes(ModifyPlan.OfTable plan) {
    TableDefinition table = plan.table();
    return switch (plan) {
      case ModifyPlan.Insert insert
          when insert.onConflict() instanceof ModifyPlan.OnConflict conflict
              && conflict.update() != null ->
          List.of(
              Triggers.Change.of(table, Event.INSERT),
              new Triggers.Change(table, Event.UPDATE, conflict.assigned()));
      case ModifyPlan.Insert _ -> List.of(Triggers.Change.of(table, Event.INSERT));
      case ModifyPlan.Update update ->
          List.of(new Triggers.Change(table, Event.UPDATE, update.assigned()));
      case ModifyPlan.Delete _ -> List.of(Triggers.Change.of(table, Event.DELETE));
      case ModifyPlan.Merge merge ->
          merge.events().stream()
              .map(event -> new Triggers.Change(table, event, merge.assigned()))
              .toList();
      case ModifyPlan.Lock _ -> List.of();
    };
  }

  private void feed(Run run, Operator source, ExecutionContext context, boolean streaming) {
    if (streaming) {
      try (BatchCursor cursor = source.open(context)) {
        for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
          context.checkCancelled();
          run.add(batch);
          if (run.isDone()) {
            break;
          }
        }
      }
      run.finish();
      return;
    }
    List<DataType> types = plan.input().columns().stream().map(PlanColumn::type).toList();
    try (MaterializedRows rows = new MaterializedRows(plan, types, context)) {
      rows.addAll(source);
      BatchCursor cursor = rows.read();
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        run.add(batch);
      }
    }
    run.finish();
  }

  /** Some columns of a batch. */
  static Batch columns(Batch batch, int from, int count) {
    ColumnVector[] columns = new ColumnVector[count];
    for (int i = 0; i < count; i++) {
      columns[i] = batch.column(from + i);
    }
    return Batch.of(batch.size(), columns);
  }

  /** The rows that the triggers have let through, with what RETURNING reads of other tables. */
  static Batch returned(Batch rows, Triggers.Passed passed) {
    return passed.positions() instanceof int[] left
        ? withValues(rows.select(left, left.length), passed.rows())
        : rows;
  }

  /** Rows with other values in their first columns. */
  private static Batch withValues(Batch rows, Batch values) {
    ColumnVector[] columns = new ColumnVector[rows.width()];
    Arrays.setAll(columns, i -> i < values.width() ? values.column(i) : rows.column(i));
    return Batch.of(rows.size(), columns);
  }

  /** Row ids in an array of their own. */
  static long[] rowIds(LongColumn column) {
    return Arrays.copyOf(column.values(), column.size());
  }

  /** Those of some rows that have the given ids, which are in the order of the rows. */
  static Batch withIds(Batch rows, int idColumn, long[] rowIds) {
    if (rowIds.length == rows.size()) {
      return rows;
    }
    LongColumn ids = (LongColumn) rows.column(idColumn);
    int[] positions = new int[rowIds.length];
    for (int row = 0, found = 0; found < positions.length; row++) {
      if (ids.get(row) == rowIds[found]) {
        positions[found++] = row;
      }
    }
    return rows.select(positions, positions.length);
  }
}
