package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Joins left rows with the table rows that a lookup has found for them, and fetches at most one
 * batch of those at a time.
 *
 * @param columns of the table
 * @param condition over the left columns and then those of the table
 */
record FetchJoin(
    JoinKind kind,
    TableReader table,
    int[] columns,
    @Nullable Evaluator condition,
    ScanStatistics statistics,
    ExecutionContext context) {
  /**
   * The joined rows, in the order of the left ones. It may change the arrays.
   *
   * @param lefts ascending: row {@code rowIds[i]} was found for this left row
   */
  BatchCursor join(Batch left, int[] lefts, long[] rowIds, int count) {
    if (count == 0 && kind != JoinKind.LEFT && kind != JoinKind.ANTI) {
      return Cursors.empty();
    }
    List<long[]> batches = table.batches(rowIds, count, columns, statistics);
    if (batches.size() == 1) {
      return Cursors.of(joined(left, lefts, fetch(batches.getFirst()), condition));
    }
    // The candidates of a left row may be in several batches, so all are tested first.
    int matches = condition == null ? count : keepMatches(left, lefts, rowIds, batches, condition);
    if (kind == JoinKind.SEMI || kind == JoinKind.ANTI) {
      return Cursors.of(joined(left, lefts, Batch.of(matches), null));
    }
    return inBatches(left, lefts, table.batches(rowIds, matches, columns, statistics), matches);
  }

  /** Moves the candidates that pass a condition to the front of both arrays, and counts them. */
  private int keepMatches(
      Batch left, int[] lefts, long[] rowIds, List<long[]> batches, Evaluator test) {
    int kept = 0;
    int first = 0;
    for (long[] some : batches) {
      int[] positions = Arrays.copyOfRange(lefts, first, first + some.length);
      int[] passed = new int[some.length];
      int count =
          Selection.pairPositions(
              test, left.select(positions, some.length).beside(fetch(some)), passed, context);
      for (int i = 0; i < count; i++, kept++) {
        lefts[kept] = positions[passed[i]];
        rowIds[kept] = some[passed[i]];
      }
      first += some.length;
    }
    return kept;
  }

  /** Each batch of matches is joined with its left rows, and the unmatched ones before them. */
  private BatchCursor inBatches(Batch left, int[] lefts, List<long[]> batches, int matches) {
    List<Supplier<Batch>> parts = new ArrayList<>();
    int first = 0;
    for (long[] some : batches) {
      int end = first + some.length;
      int from = first == 0 ? 0 : Math.min(lefts[first], lefts[first - 1] + 1);
      int to = end == matches ? left.size() : lefts[end - 1] + 1;
      int[] positions = Arrays.stream(lefts, first, end).map(row -> row - from).toArray();
      parts.add(
          () -> joined(LimitOperator.range(left, from, to - from), positions, fetch(some), null));
      first = end;
    }
    return Cursors.mapping(parts, Supplier::get);
  }

  private Batch fetch(long[] rowIds) {
    context.checkCancelled();
    return table.fetch(rowIds, rowIds.length, columns, statistics);
  }

  private Batch joined(Batch left, int[] lefts, Batch right, @Nullable Evaluator test) {
    return JoinedRows.join(kind, left, lefts, right, test, context) instanceof Batch rows
        ? rows
        : Batch.of(0);
  }
}
