package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the data-modifying statements of a WITH clause, and then the main statement.
 *
 * <p>Steps: (1) each part in turn reads, computes its new rows and keeps them; what it returns
 * becomes the working table of its name; (2) so does the last statement; (3) all changes are made,
 * in the same order; (4) foreign keys are checked. So every part reads the state before the
 * statement, and runs once whether it is read or not.
 *
 * <p>One step may call volatile routines that see the changes so far. These are then made before
 * it.
 */
public final class WithModifications implements CompiledModification {
  private final ModifyPlan.WithModifications plan;
  private final List<Part> parts;
  private final Last last;

  /** The position of that step, counting the last statement after the parts; or -1. */
  private final int early;

  /**
   * A modification or query that WITH names.
   *
   * @param types of the columns that it returns
   */
  public record Part(String name, Source source, List<DataType> types) {
    public Part {
      types = List.copyOf(types);
    }

    /** What a modification returns. */
    public static Part of(String name, Modification modification, List<DataType> types) {
      return new Part(
          name,
          (context, writer, rows) -> {
            ModifyResult result = modification.run(context, writer);
            result.returning().forEach(rows::add);
            return result.updateCount();
          },
          types);
    }

    /** The rows of a query. */
    public static Part of(String name, Operator query, List<DataType> types) {
      return new Part(
          name,
          (context, writer, rows) -> {
            rows.addAll(query);
            return 0;
          },
          types);
    }
  }

  private interface Source {
    /** Returns the number of changed rows. */
    long run(ExecutionContext context, DeferredWriter writer, MaterializedRows rows);
  }

  private interface Last {
    ModifyResult run(ExecutionContext context, DeferredWriter writer);
  }

  private WithModifications(
      ModifyPlan.WithModifications plan, List<Part> parts, Last last, int early) {
    this.early = early;
    this.plan = plan;
    this.parts = List.copyOf(parts);
    this.last = last;
  }

  /** Modifications before another one. */
  public static WithModifications before(
      Modification last, ModifyPlan.WithModifications plan, List<Part> parts, int early) {
    return new WithModifications(plan, parts, last::run, early);
  }

  /** Modifications before a query, whose rows the statement returns. */
  public static WithModifications before(
      Operator query, ModifyPlan.WithModifications plan, List<Part> parts, int early) {
    return new WithModifications(
        plan, parts, (context, writer) -> rows(query, context, writer), early);
  }

  private static ModifyResult rows(
      Operator query, ExecutionContext context, DeferredWriter writer) {
    List<Batch> batches = new ArrayList<>();
    long count = 0;
    try (BatchCursor cursor = Gather.open(query, context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        writer.memory().add(batch);
        batches.add(batch);
        count += batch.size();
      }
    }
    return new ModifyResult(count, batches);
  }

  @Override
  public ModifyPlan plan() {
    return plan;
  }

  @Override
  public ModifyResult run(ExecutionContext context) {
    Transaction transaction = context.transaction();
    int position = transaction.position();
    OperatorProfile profile = context.profile(plan);
    long started = profile == null ? 0 : System.nanoTime();
    List<MaterializedRows> returned = new ArrayList<>();
    boolean done = false;
    try (TriggerScope triggers = new TriggerScope(context);
        DeferredWriter writer = new DeferredWriter(context, triggers.triggers())) {
      long counted = 0;
      for (Part part : parts) {
        applyBefore(returned.size(), writer);
        MaterializedRows rows = new MaterializedRows(part, part.types(), context);
        returned.add(rows);
        long changed = part.source().run(context, writer, rows);
        counted += plan.counted().contains(part.name()) ? changed : 0;
        context.setWorkingTable(part.name(), rows);
      }
      applyBefore(parts.size(), writer);
      ModifyResult own = last.run(context, writer);
      ModifyResult result =
          plan.last() instanceof ModifyPlan
              ? new ModifyResult(own.updateCount() + counted, own.returning())
              : own;
      writer.apply();
      triggers.complete(transaction, position);
      done = true;
      Modification.measure(profile, started, result.updateCount());
      return result;
    } finally {
      returned.forEach(MaterializedRows::close);
      if (!done) {
        transaction.rollbackTo(position);
      }
    }
  }

  private void applyBefore(int step, DeferredWriter writer) {
    if (step == early) {
      writer.apply();
    }
  }
}
