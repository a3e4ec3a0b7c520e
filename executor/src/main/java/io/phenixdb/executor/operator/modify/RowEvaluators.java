package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ProjectOperator;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.ModifyPlan.Check.Rule;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.NotNullCheck;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.error.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The expressions that a modification evaluates over whole rows of its table.
 *
 * @param checks CHECK constraints that must not be false
 * @param returning RETURNING, empty for none
 * @param returnsVersions whether it reads OLD or NEW
 */
public record RowEvaluators(
    TableDefinition table, List<Check> checks, List<Evaluator> returning, boolean returnsVersions) {
  public RowEvaluators {
    checks = List.copyOf(checks);
    returning = List.copyOf(returning);
  }

  /** A condition over the table's columns. */
  public record Check(String name, Evaluator condition, Rule rule, boolean runsQuery) {}

  /**
   * Checks rows that are about to be written: raises 42501 when a row policy is not true, then
   * 23514 or 23502 when a constraint is false for one of them.
   *
   * @param policies the policies that concern the rows
   */
  void check(Batch rows, Rule policies, ExecutionContext context) {
    checkConstraints(rows, policies, context);
    checkOptions(rows, context);
  }

  /** The checks of a proposed row, which hold even if it meets a conflict. */
  void checkConstraints(Batch rows, Rule policies, ExecutionContext context) {
    checkPolicies(rows, policies, context);
    for (Check check : checks) {
      switch (check.rule()) {
        case DOMAIN -> {
          var _ = check.condition().evaluate(rows, context);
        }
        case PARTITION -> check(check, rows, false, context);
        case NOT_NULL, CONSTRAINT -> check(check, rows, true, context);
        default -> {}
      }
    }
  }

  /** Raises 44000 for a written row that a view with CHECK OPTION would not show. */
  void checkOptions(Batch rows, ExecutionContext context) {
    for (Check check : checks) {
      if (check.rule() == Rule.CHECK_OPTION) {
        check(check, rows, false, context);
      }
    }
  }

  /**
   * Raises 23502 for a NULL in a column that allows none. Storage does so for rows that it stores.
   */
  void checkNotNull(Batch rows) {
    for (int i = 0; i < table.columns().size(); i++) {
      NotNullCheck.check(table, table.columns().get(i), rows.column(i), rows);
    }
  }

  private void check(Check check, Batch rows, boolean nullPasses, ExecutionContext context) {
    LongColumn result = (LongColumn) check.condition().evaluate(rows, context);
    for (int i = 0; i < result.size(); i++) {
      if (result.isNull(i) ? !nullPasses : result.get(i) == 0) {
        throw CheckErrors.of(table, check, rows, i);
      }
    }
  }

  /** The rows that {@code returning} computes of some rows, checked as new rows of the table. */
  public Batch completed(Batch rows, ExecutionContext context) {
    Batch completed = ProjectOperator.project(rows, returning, context);
    check(completed, Rule.UPDATE_POLICY, context);
    return completed;
  }

  /** Raises 42501 when a row policy is not true for one of the rows. */
  private void checkPolicies(Batch rows, Rule policies, ExecutionContext context) {
    for (Check check : checks) {
      if (check.rule() == policies) {
        // The plan of a query over the row relies on the columns that are NOT NULL.
        if (check.runsQuery()) {
          checkNotNull(rows);
        }
        require(check.condition(), rows, context);
      }
    }
  }

  /** Raises 42501 when a condition of row policies is not true for one of the rows. */
  void require(Evaluator condition, Batch rows, ExecutionContext context) {
    LongColumn result = (LongColumn) condition.evaluate(rows, context);
    for (int i = 0; i < result.size(); i++) {
      if (result.isNull(i) || result.get(i) == 0) {
        throw refused();
      }
    }
  }

  DatabaseException refused() {
    return new DatabaseException(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "permission denied: a row violates the row level security policies of table "
                + table.name().name())
        .worded(
            Violation.of(
                "new row violates row-level security policy for table \""
                    + table.name().name()
                    + '"'));
  }

  /** The RETURNING rows of a statement. */
  final class Output {
    private final ExecutionContext context;
    private final List<Batch> batches = new ArrayList<>();

    Output(ExecutionContext context) {
      this.context = context;
    }

    /** What {@link #add} takes for inserted rows. */
    Batch inserted(Batch rows) {
      return returnsVersions ? withVersions(rows, null, true) : rows;
    }

    /** The same for the new values of rows that are about to be updated. */
    Batch updated(Batch rows, long[] rowIds) {
      if (!returnsVersions || rowIds.length == 0) {
        return inserted(rows);
      }
      int[] all = IntStream.range(0, table.columns().size()).toArray();
      return withVersions(
          rows,
          context.transaction().read(table).fetch(rowIds, rowIds.length, all, new ScanStatistics()),
          true);
    }

    /** The same for deleted rows. */
    Batch deleted(Batch rows) {
      return returnsVersions ? withVersions(rows, rows, false) : rows;
    }

    private Batch withVersions(Batch rows, @Nullable Batch old, boolean hasNew) {
      List<ColumnVector> columns = new ArrayList<>();
      for (int i = 0; i < rows.width(); i++) {
        columns.add(rows.column(i));
      }
      for (int i = 0; i < table.columns().size(); i++) {
        columns.add(
            old == null
                ? Columns.nulls(table.columns().get(i).type(), rows.size())
                : old.column(i));
      }
      for (boolean present : new boolean[] {old != null, hasNew}) {
        columns.add(BoxedValues.repeat(DataType.BOOLEAN, present ? 1L : null, rows.size()));
      }
      return Batch.of(rows.size(), columns.toArray(ColumnVector[]::new));
    }

    void add(Batch rows) {
      if (!returning.isEmpty() && rows.size() > 0) {
        batches.add(ProjectOperator.project(rows, returning, context));
      }
    }

    List<Batch> batches() {
      return batches;
    }
  }

  Output output(ExecutionContext context) {
    return new Output(context);
  }
}
