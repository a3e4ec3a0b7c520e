package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.scan.TierFilter;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fetches the rows that an index proposes, and keeps those that pass the scan's filter. */
record FetchedRows(PhysicalPlan.IndexScan plan, int[] columns, @Nullable Evaluator filter) {

  /**
   * The passing rows among the first {@code count} ids, in their order. It may change the ids.
   *
   * @param covered a column of these rows that is known already, or null
   */
  BatchCursor fetch(
      TableReader table,
      long[] rowIds,
      int count,
      @Nullable CoveredColumn covered,
      ExecutionContext context) {
    context.checkCancelled();
    int kept = TierFilter.keep(table, plan.scan().tiers(), rowIds, count);
    ScanStatistics statistics = context.statistics(plan);
    List<long[]> batches = table.batches(rowIds, kept, columns, statistics);
    return Cursors.mapping(
        batches,
        some -> {
          Batch rows =
              covered == null || some.length < count
                  ? table.fetch(some, some.length, columns, statistics)
                  : covered.insertInto(
                      table.fetch(some, count, covered.removeFrom(columns), statistics));
          return filter == null || rows.size() == 0 ? rows : Selection.of(rows, filter, context);
        });
  }

  /** Whether no row can fail the filter. */
  boolean passesAll() {
    return filter == null && TierFilter.all(plan.scan().tiers());
  }

  /** Whether one row passes. It does not count as read. */
  boolean passes(TableReader table, long rowId, ExecutionContext context) {
    long[] one = {rowId};
    return TierFilter.keep(table, plan.scan().tiers(), one, 1) == 1
        && (filter == null
            || Selection.of(table.peek(one, 1, columns, context.statistics(plan)), filter, context)
                    .size()
                == 1);
  }

  /** All passing rows. Each batch is read in the order of the table. */
  BatchCursor all(
      TableReader table, Candidates.RowIds source, long count, ExecutionContext context) {
    return new BatchCursor() {
      private long[] rowIds = new long[Math.clamp(count + 1, 16, Batch.TARGET_ROWS)];
      private BatchCursor fetched = Cursors.empty();

      @Override
      public @Nullable Batch next() {
        Batch rows = fetched.next();
        for (int read; rows == null && (read = source.next(rowIds, rowIds.length)) > 0; ) {
          CoveredColumn covered = source.covered(columns);
          covered = covered == null ? null : covered.sortByRowId(rowIds);
          if (covered == null) {
            sortAsScanned(rowIds, read);
          }
          fetched = fetch(table, rowIds, read, covered, context);
          rows = fetched.next();
          if (read == rowIds.length) { // The transaction's own rows were not counted.
            rowIds = new long[Batch.TARGET_ROWS];
          }
        }
        return rows;
      }
    };
  }

  /**
   * Sorts committed rows by id, and puts the transaction's own behind them as they were written.
   */
  private static void sortAsScanned(long[] rowIds, int count) {
    long firstOwn = 1L << 62;
    for (int i = 0; i < count; i++) {
      rowIds[i] = rowIds[i] < 0 ? firstOwn - rowIds[i] : rowIds[i];
    }
    Arrays.sort(rowIds, 0, count);
    for (int i = count - 1; i >= 0 && rowIds[i] > firstOwn; i--) {
      rowIds[i] = firstOwn - rowIds[i];
    }
  }
}
