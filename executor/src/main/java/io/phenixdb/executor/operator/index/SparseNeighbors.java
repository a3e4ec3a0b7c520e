package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.executor.value.codec.SparseVector;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.text.postings.HighestScores;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.Distance;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that may be among the nearest to a sparse vector, for a sort above the scan.
 *
 * <ol>
 *   <li>{@link SparseBounds} gives rows a lower bound of their distance.
 *   <li>The rows with the least bounds are fetched and filtered, and their distances computed,
 *       until the next bound exceeds the k-th distance.
 *   <li>The candidates are all rows whose bound does not exceed it, so they include its ties.
 * </ol>
 *
 * <p>The table is scanned if that would fetch a large part of it, or if fewer than k rows are
 * certainly nearer than those without a bound. Thread-safe.
 */
final class SparseNeighbors implements Candidates.Finder {
  /** At most one of this many rows is fetched. */
  private static final int ROWS_A_FETCH = 4;

  private static final int FEW_ROWS = 1_024;

  private final LookupIndex index;
  private final Distance metric;
  private final Evaluator query;
  private final Evaluator distance;
  private final Evaluator limit;
  private final @Nullable Evaluator offset;
  private final FetchedRows rows;

  SparseNeighbors(
      LookupIndex index,
      KeyCondition.Nearest nearest,
      FetchedRows rows,
      Function<Expression, Evaluator> compiler) {
    this.index = index;
    this.metric = nearest.metric();
    this.query = compiler.apply(nearest.query());
    this.distance = compiler.apply(nearest.distance());
    this.limit = compiler.apply(nearest.limit());
    this.offset = nearest.offset() == null ? null : compiler.apply(nearest.offset());
    this.rows = rows;
  }

  @Override
  public @Nullable Candidates find(TableReader table, ExecutionContext context) {
    long most = Math.clamp(table.estimatedRows() / ROWS_A_FETCH, FEW_ROWS, 1 << 28);
    long count =
        Math.min(most, RowCount.limit(limit, context, Integer.MAX_VALUE))
            + (offset == null ? 0 : Math.min(most, RowCount.offset(offset, context)));
    if (count == 0 || count >= most || !(query(context) instanceof SparseVector vector)) {
      return null;
    }
    SparseBounds bounds = new SparseBounds(table, index, metric, vector);
    long bytes = 2L * RowSums.ROW_BYTES * table.estimatedRows();
    if (!bounds.hold() || !context.memory().tryReserve(bytes)) {
      return null;
    }
    try {
      return search(table, bounds, (int) count, (int) most, context);
    } finally {
      context.memory().release(bytes);
    }
  }

  /** Null for NULL, and for an error, which the scan raises if it has any row. */
  private @Nullable SparseVector query(ExecutionContext context) {
    try {
      return query.value(context) instanceof byte[] value ? SparseVector.decode(value) : null;
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      return null;
    }
  }

  private @Nullable Candidates search(
      TableReader table, SparseBounds bounds, int count, int most, ExecutionContext context) {
    RowSums least = bounds.compute(context);
    PriorityQueue<Double> nearest = new PriorityQueue<>(Comparator.reverseOrder());
    for (int done = 0, wanted = count + count / 2 + 8;
        done < most;
        wanted = Math.min(most, 4 * wanted)) {
      HighestScores best = new HighestScores(wanted + 1);
      least.forEach((rowId, bound) -> best.offer(-bound, rowId));
      TextMatches ranked = best.drain();
      int end = Math.min(wanted, ranked.count());
      measure(table, Arrays.copyOfRange(ranked.rowIds(), done, end), nearest, count, context);
      double next = end < ranked.count() ? -ranked.scores()[end] : Double.POSITIVE_INFINITY;
      double kth = nearest.size() < count ? Double.NaN : nearest.element();
      if (kth < Math.min(next, bounds.ofOtherRows())) {
        return new Listed(
            IntStream.range(0, end)
                .filter(i -> -ranked.scores()[i] <= kth)
                .mapToLong(i -> ranked.rowIds()[i])
                .sorted()
                .toArray());
      }
      if (end == ranked.count() || next >= bounds.ofOtherRows()) {
        return null;
      }
      done = end;
    }
    return null;
  }

  /** Keeps the least distances of the rows that pass the filter. */
  private void measure(
      TableReader table,
      long[] rowIds,
      PriorityQueue<Double> nearest,
      int count,
      ExecutionContext context) {
    try (BatchCursor passing = rows.fetch(table, rowIds, rowIds.length, null, context)) {
      for (Batch batch = passing.next(); batch != null; batch = passing.next()) {
        DoubleColumn distances = (DoubleColumn) distance.evaluate(batch, context);
        for (int row = 0; row < batch.size(); row++) {
          nearest.add(distances.get(row));
          if (nearest.size() > count) {
            nearest.remove();
          }
        }
      }
    }
  }

  private static final class Listed implements Candidates {
    private final long[] rowIds;

    Listed(long[] rowIds) {
      this.rowIds = rowIds;
    }

    @Override
    public long count() {
      return rowIds.length;
    }

    @Override
    public RowIds open() {
      LongBuffer unread = LongBuffer.wrap(rowIds);
      return (out, most) -> {
        int count = Math.min(most, unread.remaining());
        unread.get(out, 0, count);
        return count;
      };
    }
  }
}
