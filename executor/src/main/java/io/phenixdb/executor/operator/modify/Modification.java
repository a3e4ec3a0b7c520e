package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.operator.WriteCounts;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A compiled change of one table. A {@link ModificationRun} reads its input, and a subclass writes
 * the rows. Everything is undone when it fails.
 */
public abstract sealed class Modification implements CompiledModification
    permits InsertModification,
        InsteadOfModification,
        UpdateModification,
        DeleteModification,
        MergeModification {
  private final ModifyPlan.OfTable plan;
  private final List<Triggers.Change> changes;
  private final boolean readsAfterWrites;
  final ModificationInput input;
  final RowEvaluators evaluators;
  final boolean streams;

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
    this.changes = changes(plan);
    this.readsAfterWrites =
        Effects.callsRoutine(plan, FunctionDefinition::mayReadTables)
            || SubqueryPlans.withRules(plan)
                .filter(Objects::nonNull)
                .anyMatch(Operands::hasSubquery);
  }

  /** What one run has done so far. */
  interface Run {
    void add(Batch batch);

    /** All input has been added. */
    default void finish() {}

    long updateCount();
  }

  /** Begins a run whose changes go to a writer. */
  abstract Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer);

  @Override
  public final ModifyPlan.OfTable plan() {
    return plan;
  }

  @Override
  public final boolean readsAfterWrites() {
    return readsAfterWrites;
  }

  @Override
  public final ModifyResult run(ExecutionContext context) {
    return runWith(context, triggers -> new DirectWriter(context, triggers));
  }

  @Override
  public final ModifyResult runInShard(ExecutionContext context, WriteCounts counts) {
    RowWriter writer = new DirectWriter(context.transaction(), counts, Triggers.NONE, null, false);
    try (ModificationRun run = new ModificationRun(this, context, writer, false)) {
      return run.toEnd();
    }
  }

  /** Runs as a statement of its own whose changes go to a writer. */
  final ModifyResult runWith(ExecutionContext context, Function<Triggers, RowWriter> writer) {
    Transaction transaction = context.transaction();
    int position = transaction.position();
    boolean done = false;
    try (TriggerScope scope = new TriggerScope(context)) {
      ModifyResult result;
      try (var _ = hidesOwnWrites(scope.triggers()) ? CommandScope.ofStatement(transaction) : null;
          ModificationRun run =
              new ModificationRun(this, context, writer.apply(scope.triggers()), false)) {
        result = run.toEnd();
      }
      scope.complete(transaction, position);
      done = true;
      return result;
    } finally {
      if (!done) {
        transaction.rollbackTo(position);
      }
    }
  }

  /** Whether it may read a table after it or one of its triggers has written. */
  private boolean hidesOwnWrites(Triggers triggers) {
    return readsAfterWrites
        || (isTriggered(triggers) && (changes.size() > 1 || Effects.readsTables(plan.input())));
  }

  final boolean isTriggered(Triggers triggers) {
    return !changes.isEmpty() && triggers.concern(changes.getFirst());
  }

  /** The kinds of changes that it makes, in the order of their BEFORE triggers. */
  final List<Triggers.Change> changes() {
    return changes;
  }

  /** One kind of change of the table. */
  final Triggers.Change change(Event event) {
    return change(plan, event);
  }

  private static List<Triggers.Change> changes(ModifyPlan.OfTable plan) {
    List<Event> events =
        switch (plan) {
          case ModifyPlan.Insert insert ->
              insert.onConflict() instanceof ModifyPlan.OnConflict conflict
                      && conflict.update() != null
                  ? List.of(Event.INSERT, Event.UPDATE)
                  : List.of(Event.INSERT);
          case ModifyPlan.Update _ -> List.of(Event.UPDATE);
          case ModifyPlan.Delete _ -> List.of(Event.DELETE);
          case ModifyPlan.Merge merge ->
              Stream.of(Event.INSERT, Event.UPDATE, Event.DELETE)
                  .filter(merge.events()::contains)
                  .toList();
        };
    return events.stream().map(event -> change(plan, event)).toList();
  }

  private static Triggers.Change change(ModifyPlan.OfTable plan, Event event) {
    List<Integer> assigned =
        switch (event == Event.UPDATE ? plan : null) {
          case ModifyPlan.Insert insert
              when insert.onConflict() instanceof ModifyPlan.OnConflict conflict ->
              conflict.assigned();
          case ModifyPlan.Update update -> update.assigned();
          case ModifyPlan.Merge merge -> merge.assigned();
          case null, default -> List.of();
        };
    return new Triggers.Change(plan.table(), event, assigned, plan.partitionId());
  }

  /** Notes one run in a profile, if there is one. */
  static void measure(@Nullable OperatorProfile profile, long started, long rows) {
    if (profile != null) {
      profile.addOpen();
      profile.addBatch((int) Math.min(Integer.MAX_VALUE, rows));
      profile.addNanos(System.nanoTime() - started);
    }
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
