package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.scan.TierFilter;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the rows that an index proposes, and keeps those that pass the scan's filter. While the
 * filter rejects most rows, the columns that it does not read are fetched only for the others.
 */
final class FetchedRows {
  /** For fewer rows, a second fetch costs more than it saves. */
  private static final int MIN_LATE_ROWS = 128;

  private final PhysicalPlan.IndexScan plan;
  private final int[] columns;
  private final @Nullable Evaluator filter;

  /** The columns, with the row id in the place of each one that the filter does not read. */
  private final int[] filterColumns;

  /** The position of such a row id, or -1 if the filter reads half of the columns or more. */
  private final int rowIdPosition;

  private volatile boolean rejectsMost;

  FetchedRows(PhysicalPlan.IndexScan plan, int[] columns, @Nullable Evaluator filter) {
    this.plan = plan;
    this.columns = columns;
    this.filter = filter;
    this.filterColumns = new int[columns.length];
    Set<Integer> read =
        plan.scan().filter() instanceof Expression condition
            ? ColumnPositions.of(condition)
            : Set.of();
    int unread = -1;
    for (int i = 0; i < columns.length; i++) {
      filterColumns[i] = read.contains(i) ? columns[i] : ScanRequest.ROW_ID;
      unread = read.contains(i) ? unread : i;
    }
    this.rowIdPosition = 2 * read.size() < columns.length ? unread : -1;
  }

  int[] columns() {
    return columns;
  }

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
          if (rejectsMost && some.length >= MIN_LATE_ROWS) {
            return fetchLate(table, some, context);
          }
          Batch rows =
              covered == null || some.length < count
                  ? table.fetch(some, some.length, columns, statistics)
                  : covered.insertInto(
                      table.fetch(some, count, covered.removeFrom(columns), statistics));
          return passing(rows, context);
        });
  }

  private Batch fetchLate(TableReader table, long[] rowIds, ExecutionContext context) {
    Batch candidates = table.fetch(rowIds, rowIds.length, filterColumns, context.statistics(plan));
    Batch passed = passing(candidates, context);
    if (passed.size() == 0) {
      return Batch.of(0);
    }
    long[] ids = ((LongColumn) passed.column(rowIdPosition)).values();
    return table.peek(ids, passed.size(), columns, new ScanStatistics());
  }

  private Batch passing(Batch rows, ExecutionContext context) {
    if (filter == null || rows.size() == 0) {
      return rows;
    }
    Batch passed = Selection.of(rows, filter, context);
    if (rowIdPosition >= 0 && rows.size() >= MIN_LATE_ROWS) {
      rejectsMost = 2 * passed.size() < rows.size();
    }
    return passed;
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
