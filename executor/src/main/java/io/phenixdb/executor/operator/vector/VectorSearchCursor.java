package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.join.JoinedRows;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import org.jspecify.annotations.Nullable;

/** One run of a vector search: input rows side by side with the rows found for each. */
final class VectorSearchCursor implements BatchCursor {
  private final BatchCursor input;
  private final Evaluator query;
  private final VectorMatcher matcher;
  private final ExecutionContext context;
  private final TableReader table;
  private final ScanStatistics statistics;
  private final int[] columns;
  private final boolean outer;
  private @Nullable Batch batch;
  private long[][] found = {};
  private int row;
  private int at;

  VectorSearchCursor(
      PhysicalPlan.VectorSearch plan,
      int[] columns,
      BatchCursor input,
      Evaluator query,
      VectorMatcher matcher,
      ExecutionContext context) {
    this.input = input;
    this.query = query;
    this.matcher = matcher;
    this.context = context;
    this.table = context.transaction().read(plan.table());
    this.statistics = context.statistics(plan);
    this.outer = plan.outer();
    this.columns = columns;
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      Batch current = batch;
      if (current == null) {
        current = input.next();
        if (current == null) {
          return null;
        }
        found = matcher.find(current, (VectorColumn) query.evaluate(current, context));
        batch = current;
        row = 0;
        at = 0;
      }
      Batch result = pairs(current, rowsLeft());
      if (result != null) {
        return result;
      }
      batch = null;
    }
  }

  private @Nullable Batch pairs(Batch current, int most) {
    int firstRow = row;
    int firstMatch = at;
    int[] lefts = new int[most];
    int[] rights = new int[most];
    long[] rowIds = new long[most];
    int count = 0;
    int fetched = 0;
    while (row < found.length && count < rowIds.length) {
      if (at < found[row].length) {
        lefts[count] = row;
        rights[count++] = fetched;
        rowIds[fetched++] = found[row][at++];
      } else {
        if (outer && at == 0) {
          lefts[count] = row;
          rights[count++] = -1;
        }
        row++;
        at = 0;
      }
    }
    if (count == 0) {
      return null;
    }
    context.checkCancelled();
    int fitting = table.batchRows(rowIds, fetched, columns, statistics);
    if (fitting < fetched) {
      row = firstRow;
      at = firstMatch;
      return pairs(current, fitting);
    }
    Batch rows = table.fetch(rowIds, fetched, columns, statistics);
    return JoinedRows.pairs(current, lefts, rows, rights, count);
  }

  /** Rows that are still to come for the input batch, as far as they go into one batch. */
  private int rowsLeft() {
    long rows = -at;
    for (int i = row; i < found.length && rows < Batch.TARGET_ROWS; i++) {
      rows += Math.max(1, found[i].length);
    }
    return (int) Math.min(Batch.TARGET_ROWS, rows);
  }

  @Override
  public void close() {
    input.close();
  }
}
