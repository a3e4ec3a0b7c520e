package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.ProjectOperator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * Subqueries as evaluators. Uncorrelated ones run on first use, once a statement, and again when
 * one of their {@code workingTables} has been replaced, as in each turn of a recursive query.
 */
final class SubqueryEvaluators {
  private SubqueryEvaluators() {}

  /** The only value of a subquery; 21000 when it has more than one row. */
  record Scalar(CompiledPlan plan, List<String> workingTables, DataType type) implements Evaluator {
    @Override
    public boolean constant() {
      return true;
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      if (input.size() == 0) {
        return Columns.nulls(type, 0);
      }
      ExecutionContext execution = (ExecutionContext) context;
      return Columns.broadcast(
          execution.once(plan, workingTables, () -> run(execution)), input.size());
    }

    private ColumnVector run(ExecutionContext context) {
      try (BatchCursor cursor = plan.open(context)) {
        Batch batch = cursor.next();
        if (batch == null) {
          return Columns.nulls(type, 1);
        }
        if (batch.size() > 1 || cursor.next() != null) {
          throw new DatabaseException(
              SqlState.CARDINALITY_VIOLATION,
              "a subquery used as a value returned more than one row; add LIMIT 1 or an aggregate");
        }
        return batch.column(0).as(type);
      }
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(this);
    }
  }

  /**
   * A subquery that runs once for each row, which it reads as a working table. Each run has a
   * context of its own, because the subqueries inside it may read that row.
   *
   * @param table gives the name of the working table
   */
  record PerRow(Scalar query, Evaluator table, List<Evaluator> columns) implements Evaluator {
    @Override
    public DataType type() {
      return query.type();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      ExecutionContext execution = (ExecutionContext) context;
      String name =
          new String((byte[]) Objects.requireNonNull(table.value(context)), StandardCharsets.UTF_8);
      Batch rows = ProjectOperator.project(input, columns, execution);
      ColumnBuilder values = new ColumnBuilder(type(), input.size());
      for (int row = 0; row < input.size(); row++) {
        execution.checkCancelled();
        try (MaterializedRows one =
            new MaterializedRows(this, columns.stream().map(Evaluator::type).toList(), execution)) {
          one.add(rows.select(new int[] {row}, 1));
          ExecutionContext ofRow = execution.withOuterRow(execution.parameters());
          ofRow.setWorkingTable(name, one);
          values.appendFrom(query.run(ofRow), 0);
        }
      }
      return values.build();
    }
  }

  /** Whether a subquery has a row. */
  record Exists(CompiledPlan plan, List<String> workingTables) implements Evaluator {
    @Override
    public DataType type() {
      return DataType.BOOLEAN;
    }

    @Override
    public boolean constant() {
      return true;
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      if (input.size() == 0) {
        return Columns.nulls(DataType.BOOLEAN, 0);
      }
      ExecutionContext execution = (ExecutionContext) context;
      return Columns.broadcast(
          execution.once(plan, workingTables, () -> run(execution)), input.size());
    }

    private ColumnVector run(ExecutionContext context) {
      try (BatchCursor cursor = plan.open(context)) {
        long found = cursor.next() != null ? 1 : 0;
        return new LongColumn(DataType.BOOLEAN, new long[] {found}, null, 1);
      }
    }
  }
}
