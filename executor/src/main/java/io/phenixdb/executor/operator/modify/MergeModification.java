package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.ModifyPlan.Check.Rule;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/** MERGE. A target row that would be changed twice raises 21000. */
public final class MergeModification extends Modification {
  private static final long INSERT = 1;
  private static final long UPDATE = 2;
  private static final long DELETE = 3;
  private static final long REFUSED = 4;
  private static final long REMAINDER = 5;

  /**
   * A merge; input: action, row id, values of all columns, and what RETURNING reads of the source.
   */
  public MergeModification(
      ModifyPlan.Merge plan, ModificationInput input, RowEvaluators evaluators) {
    super(plan, input, evaluators, false);
  }

  @Override
  Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
    return new MergeRun(context, output, writer);
  }

  /** The change that the first row of the input asks for, or null for none. */
  static TriggerDefinition.@Nullable Event eventOf(Batch input) {
    long action = ((LongColumn) input.column(0)).get(0);
    return action == INSERT
        ? TriggerDefinition.Event.INSERT
        : action == UPDATE
            ? TriggerDefinition.Event.UPDATE
            : action == DELETE ? TriggerDefinition.Event.DELETE : null;
  }

  private final class MergeRun implements Run {
    private final ExecutionContext context;
    private final RowEvaluators.Output output;
    private final RowWriter writer;
    private final RowIdTracker touched;
    private long count;

    MergeRun(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
      this.writer = writer;
      this.touched = writer.touched(evaluators.table());
      this.context = context;
      this.output = output;
    }

    @Override
    public void add(Batch batch) {
      if (rows(batch, REFUSED).size() > 0) {
        throw evaluators.refused();
      }
      delete(rows(batch, DELETE));
      update(rows(batch, UPDATE));
      count += insert(rows(batch, INSERT), true);
      // They come behind the rows that they are left of, whose place in time they take.
      long unused = insert(rows(batch, REMAINDER), false);
    }

    private Batch rows(Batch batch, long action) {
      LongColumn actions = (LongColumn) batch.column(0);
      int[] positions = new int[batch.size()];
      int selected = 0;
      for (int i = 0; i < batch.size(); i++) {
        if (!actions.isNull(i) && actions.get(i) == action) {
          positions[selected++] = i;
        }
      }
      return batch.select(positions, selected);
    }

    private Batch values(Batch rows) {
      return columns(rows, 2, evaluators.table().columns().size());
    }

    /** The values with what RETURNING reads of the source. */
    private Batch carried(Batch rows) {
      return columns(rows, 2, rows.width() - 2);
    }

    private long[] targets(Batch rows) {
      long[] rowIds = rowIds((LongColumn) rows.column(1));
      if (!touched.addAll(rowIds, rowIds.length)) {
        throw new DatabaseException(
            SqlState.CARDINALITY_VIOLATION,
            "MERGE would change a row of "
                + evaluators.table().name()
                + " a second time; let each target row match one source row");
      }
      return rowIds;
    }

    private void delete(Batch rows) {
      if (rows.size() > 0) {
        long[] rowIds =
            writer.triggers().delete(change(TriggerDefinition.Event.DELETE), targets(rows));
        writer.delete(evaluators.table(), rowIds);
        output.add(output.deleted(carried(withIds(rows, 1, rowIds))));
        count += rowIds.length;
      }
    }

    private void update(Batch rows) {
      if (rows.size() > 0) {
        long[] rowIds = targets(rows);
        Triggers.Passed passed =
            writer.beforeUpdate(change(TriggerDefinition.Event.UPDATE), rowIds, values(rows));
        evaluators.checkConstraints(passed.rows(), Rule.UPDATE_POLICY, context);
        Batch returned = output.updated(returned(carried(rows), passed), passed.of(rowIds));
        writer.replace(evaluators.table(), passed.of(rowIds), passed, null);
        evaluators.checkOptions(passed.rows(), context);
        output.add(returned);
        count += passed.rows().size();
      }
    }

    private long insert(Batch rows, boolean returned) {
      Triggers.Change change = change(TriggerDefinition.Event.INSERT);
      Triggers.Passed passed = writer.triggers().beforeInsert(change, values(rows));
      Batch values = passed.rows();
      if (values.size() > 0) {
        evaluators.checkConstraints(values, Rule.INSERT_POLICY, context);
        writer.insert(evaluators.table(), values);
        evaluators.checkOptions(values, context);
        writer.triggers().inserted(change, values);
        if (returned) {
          output.add(output.inserted(returned(carried(rows), passed)));
        }
      }
      return values.size();
    }

    @Override
    public long updateCount() {
      return count;
    }
  }
}
