package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.ModifyPlan.Check.Rule;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** INSERT, with or without ON CONFLICT. */
public final class InsertModification extends Modification {
  private final List<Integer> identityColumns;
  private final @Nullable ConflictRule conflict;
  private final @Nullable ParameterRows parameterRows;

  /** Whether it writes once, and computes nothing afterwards that can fail. */
  private final boolean endsWithItsWrite;

  /**
   * An insertion; input: one column a table column.
   *
   * @param conflict the ON CONFLICT clause, or null
   * @param streams whether the input reads nothing that the statement writes
   * @param parameterRows how many sets of parameters become rows at once, or null when they cannot
   */
  public InsertModification(
      ModifyPlan.Insert plan,
      ModificationInput input,
      RowEvaluators evaluators,
      @Nullable ConflictRule conflict,
      boolean streams,
      @Nullable ParameterRows parameterRows) {
    super(plan, input, evaluators, streams);
    this.identityColumns = plan.identityColumns();
    this.conflict = conflict;
    this.parameterRows = parameterRows;
    this.endsWithItsWrite =
        conflict == null
            && isOneRow(plan.input())
            && evaluators.checks().stream().noneMatch(check -> check.rule() == Rule.CHECK_OPTION)
            && plan.returning().stream().allMatch(Expression.Column.class::isInstance);
  }

  private static boolean isOneRow(PhysicalPlan input) {
    return input instanceof PhysicalPlan.Project project
        ? isOneRow(project.input())
        : input instanceof PhysicalPlan.Values values && values.rows().size() == 1;
  }

  @Override
  public ModifyResult runLast(ExecutionContext context) {
    return runWith(
        context,
        triggers ->
            new DirectWriter(
                context,
                triggers,
                endsWithItsWrite && !readsAfterWrites() && !isTriggered(triggers)));
  }

  @Override
  public boolean takesParameterRows(Catalog catalog) {
    return parameterRows != null
        && catalog.triggersOf(evaluators.table().id()).isEmpty()
        && HistoryTable.ownerOf(evaluators.table(), catalog) == null;
  }

  @Override
  public List<Batch> runAll(ExecutionContext context, Batch parameters) {
    return runAll(
        context,
        parameters,
        rows -> new DirectWriter(context, Triggers.NONE).insert(evaluators.table(), rows));
  }

  /** The same with another place for the rows. */
  List<Batch> runAll(ExecutionContext context, Batch parameters, Consumer<Batch> insert) {
    ParameterRows source = Objects.requireNonNull(parameterRows, "one execution at a time");
    Transaction transaction = context.transaction();
    int position = transaction.position();
    boolean done = false;
    try {
      Batch rows = source.rows(parameters, context);
      advanceSequences(rows, context);
      evaluators.check(rows, Rule.INSERT_POLICY, context);
      insert.accept(rows);
      RowEvaluators.Output output = evaluators.output(context);
      output.add(output.inserted(rows));
      transaction.completeStatement(position);
      done = true;
      return output.batches();
    } finally {
      if (!done) {
        transaction.rollbackTo(position);
      }
    }
  }

  @Override
  Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
    ConflictRun resolver =
        conflict == null ? null : new ConflictRun(conflict, this, context, output, writer);
    return new Run() {
      private long count;

      @Override
      public void add(Batch proposed) {
        Triggers.Change change = changes().getFirst();
        Batch rows = writer.triggers().beforeInsert(change, proposed).rows();
        if (rows.size() == 0) {
          return;
        }
        advanceSequences(rows, context);
        if (resolver != null) {
          count += resolver.add(rows);
          return;
        }
        evaluators.checkConstraints(rows, Rule.INSERT_POLICY, context);
        writer.insert(evaluators.table(), rows);
        evaluators.checkOptions(rows, context);
        writer.triggers().inserted(change, rows);
        output.add(output.inserted(rows));
        count += rows.size();
      }

      @Override
      public long updateCount() {
        return count;
      }
    };
  }

  private void advanceSequences(Batch rows, ExecutionContext context) {
    for (int ordinal : identityColumns) {
      LongColumn column = (LongColumn) rows.column(ordinal);
      long max = Long.MIN_VALUE;
      boolean any = false;
      for (int i = 0; i < rows.size(); i++) {
        if (!column.isNull(i)) {
          max = Math.max(max, column.get(i));
          any = true;
        }
      }
      if (any) {
        long sequence = evaluators.table().columns().get(ordinal).sequenceId();
        context.transaction().advanceSequence(sequence, max);
      }
    }
  }
}
