package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the data-modifying statements of a WITH clause and the main statement. All of them read the
 * state before the statement, each runs once, and foreign keys are checked at the end.
 *
 * <p>The parts run one after the other, in batches, unless a trigger or a volatile routine could
 * see that. Then they run as in PostgreSQL: a part changes each row when that is read, and what
 * remains of the parts runs after the main statement, the last part first.
 *
 * @param steps the parts of the plan, and then its last statement
 * @param callsVolatile whether any of them calls a volatile routine
 */
public record WithModifications(
    ModifyPlan.WithModifications plan, List<Step> steps, boolean callsVolatile)
    implements CompiledModification {
  public WithModifications {
    steps = List.copyOf(steps);
  }

  /** A part or the last statement. */
  public sealed interface Step {
    /** One that changes a table. */
    record Change(Modification modification) implements Step {}

    /** One that only reads. */
    record Query(Operator rows) implements Step {}
  }

  @Override
  public ModifyResult run(ExecutionContext context) {
    Transaction transaction = context.transaction();
    int position = transaction.position();
    OperatorProfile profile = context.profile(plan);
    long started = profile == null ? 0 : System.nanoTime();
    boolean done = false;
    try (TriggerScope triggers = new TriggerScope(context)) {
      ModifyResult result;
      try (var _ = CommandScope.ofStatement(transaction);
          Run run = new Run(this, context, triggers.triggers())) {
        result = run.all();
      }
      triggers.complete(transaction, position);
      done = true;
      Modification.measure(profile, started, result.updateCount());
      return result;
    } finally {
      if (!done) {
        transaction.rollbackTo(position);
      }
    }
  }

  private boolean isTriggered(Triggers triggers) {
    for (Step step : steps) {
      if (step instanceof Step.Change(Modification change) && change.isTriggered(triggers)) {
        return true;
      }
    }
    return false;
  }

  /** One execution. It owns the cursors and the working tables of the steps. */
  private static final class Run implements AutoCloseable {
    private final WithModifications statement;
    private final ExecutionContext context;
    private final RowWriter writer;
    private final boolean onDemand;
    private final Buffer memory;
    private final List<BatchCursor> cursors = new ArrayList<>();
    private final List<MaterializedRows> tables = new ArrayList<>();

    Run(WithModifications statement, ExecutionContext context, Triggers triggers) {
      this.statement = statement;
      this.context = context;
      this.writer = DirectWriter.ofParts(context, triggers);
      this.memory = new Buffer(context.memory());
      this.onDemand = statement.callsVolatile || statement.isTriggered(triggers);
    }

    ModifyResult all() {
      if (onDemand) {
        context.keepToThread();
      }
      List<PhysicalPlan.NamedQuery> parts = statement.plan.parts();
      parts.forEach(this::define);
      List<Batch> returned = new ArrayList<>();
      drain(
          openNext(),
          batch -> {
            memory.add(batch);
            returned.add(batch);
          });
      long counted = 0;
      for (int i = parts.size() - 1; i >= 0; i--) {
        if (cursors.get(i) instanceof ModificationRun part) {
          long changed = part.toEnd().updateCount();
          counted += statement.plan.counted().contains(parts.get(i).name()) ? changed : 0;
        }
      }
      return new ModifyResult(
          cursors.getLast() instanceof ModificationRun last
              ? counted + last.toEnd().updateCount()
              : returned.stream().mapToLong(Batch::size).sum(),
          returned);
    }

    private void define(PhysicalPlan.NamedQuery part) {
      MaterializedRows rows =
          new MaterializedRows(part, PlanColumn.types(part.plan().columns()), context);
      tables.add(rows);
      if (onDemand) {
        rows.addOnDemand(openNext());
      } else {
        drain(openNext(), rows::add);
      }
      context.setWorkingTable(part.name(), rows);
    }

    private BatchCursor openNext() {
      cursors.add(
          switch (statement.steps.get(cursors.size())) {
            case Step.Change(Modification change) ->
                new ModificationRun(change, context, writer, onDemand);
            case Step.Query(Operator rows) -> Cursors.lazy(() -> Gather.open(rows, context));
          });
      return cursors.getLast();
    }

    private void drain(BatchCursor rows, Consumer<Batch> action) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        action.accept(batch);
      }
    }

    @Override
    public void close() {
      try {
        Cursors.close(cursors.toArray(BatchCursor[]::new));
      } finally {
        tables.forEach(MaterializedRows::close);
        memory.close();
      }
    }
  }
}
