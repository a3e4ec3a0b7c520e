package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Inserts the rows of a file, a batch at once where the INSERT allows it. When a batch fails its
 * rows are tried one by one, so that the error names the place of the one at fault. Confined to one
 * thread.
 */
final class BatchInserter {
  private final CompiledModification modification;
  private final List<DataType> types;
  private final CommandContext context;
  private final Triggers triggers;

  /** The position of the transaction at which all rows of the COPY read. */
  private final int start;

  private long inserted;

  /** An inserter into some columns of a table. */
  BatchInserter(
      PlanRunner runner,
      Command.CopyFrom copy,
      List<Integer> columns,
      CommandContext context,
      Triggers triggers,
      int start) {
    this.triggers = triggers;
    this.start = start;
    var insert =
        (PlannedStatement.Modification) context.planAsWritten(copy.insert().apply(columns));
    this.modification = runner.compile(insert.plan());
    this.types = insert.parameters();
    this.context = context;
  }

  /** The types of the columns, as the INSERT takes them. */
  List<DataType> types() {
    return types;
  }

  /** Rows inserted so far. */
  long inserted() {
    return inserted;
  }

  /**
   * Inserts the rows of a batch.
   *
   * @param places tells where a row stands, for messages
   */
  void insert(Batch rows, IntFunction<String> places) {
    if (rows.size() > 1
        && modification.takesParameterRows(context.transaction().catalog())
        && insertAll(rows)) {
      return;
    }
    for (int row = 0; row < rows.size(); row++) {
      insert(rows, row, places);
    }
  }

  private boolean insertAll(Batch rows) {
    try {
      modification.runAll(context.execution(new @Nullable Object[0], null), rows);
    } catch (DatabaseException failure) {
      if (failure.state() == SqlState.QUERY_CANCELED) {
        throw failure;
      }
      return false;
    }
    inserted += rows.size();
    return true;
  }

  private void insert(Batch rows, int row, IntFunction<String> places) {
    @Nullable Object[] values = new @Nullable Object[types.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = BoxedValues.get(rows.column(i), row);
    }
    try (var _ =
        modification.readsAfterWrites() ? CommandScope.at(context.transaction(), start) : null) {
      inserted +=
          modification.run(context.execution(values, null).withTriggers(triggers)).updateCount();
    } catch (DatabaseException failure) {
      if (failure.state() == SqlState.QUERY_CANCELED) {
        throw failure;
      }
      throw new DatabaseException(
          failure.state(), places.apply(row) + ": " + failure.getMessage(), failure);
    }
  }
}
