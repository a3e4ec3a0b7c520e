package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.search.CandidateFilter;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Finds the rows whose distance is NULL: {@code ORDER BY distance LIMIT k} returns {@code k} rows
 * when the table has them, also where the query is NULL or fewer rows hold a vector.
 *
 * @param filter of the search
 * @param withoutVector gives the ids of the rows without a vector, visible or not
 */
record NullDistances(
    PhysicalPlan.VectorSearch plan,
    CandidateFilter filter,
    Supplier<RowIdSet> withoutVector,
    ExecutionContext context) {

  /** So few rows are tested faster than an index finds those of the filter. */
  private static final int FEW_ROWS = 64;

  /** A matcher that puts such rows behind those of another, up to a count. */
  VectorMatcher after(VectorMatcher ranked, int count) {
    return (input, queries) -> {
      long[][] found = ranked.find(input, queries);
      for (int row = 0; row < found.length; row++) {
        if (found[row].length < count) {
          found[row] =
              concat(found[row], find(input, row, queries.isNull(row), count - found[row].length));
        }
      }
      return found;
    };
  }

  /** At most {@code count} rows that pass the filter for an input row. */
  long[] find(Batch input, int row, boolean nullQuery, int count) {
    if (count == 0 || (!nullQuery && !plan.table().columns().get(plan.vectorColumn()).nullable())) {
      return new long[0];
    }
    TableReader table = context.transaction().read(plan.table());
    Passing passing = new Passing(filter.asked(input, row), count);
    if (nullQuery) {
      ScanRequest all = new ScanRequest(new int[] {ScanRequest.ROW_ID}, List.of(), plan.tiers());
      try (BatchCursor cursor = table.scan(all, context.statistics(plan))) {
        while (passing.missing > 0 && cursor.next() instanceof Batch batch) {
          context.checkCancelled();
          passing.add(Arrays.copyOf(((LongColumn) batch.column(0)).values(), batch.size()));
        }
      }
    } else {
      long[] rowIds = candidates().toArray();
      for (int from = 0; passing.missing > 0 && from < rowIds.length; from += Batch.TARGET_ROWS) {
        context.checkCancelled();
        passing.add(
            Arrays.stream(rowIds, from, Math.min(rowIds.length, from + Batch.TARGET_ROWS))
                .filter(table::visible)
                .toArray());
      }
    }
    return passing.found.build().toArray();
  }

  /** The rows without a vector, less those that the filter is known to reject. */
  private RowIdSet candidates() {
    RowIdSet all = withoutVector.get();
    return all.size() > FEW_ROWS && filter.superset() instanceof RowIdSet passing
        ? all.intersection(passing)
        : all;
  }

  static long[] concat(long[] first, long[] second) {
    long[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private static final class Passing {
    private final BatchFilter filter;
    private final LongStream.Builder found = LongStream.builder();
    private int missing;

    Passing(BatchFilter filter, int wanted) {
      this.filter = filter;
      this.missing = wanted;
    }

    void add(long[] rowIds) {
      int[] positions = new int[rowIds.length];
      int count =
          rowIds.length == 0
              ? 0
              : Math.min(missing, filter.accepted(rowIds, rowIds.length, positions));
      for (int i = 0; i < count; i++) {
        found.add(rowIds[positions[i]]);
      }
      missing -= count;
    }
  }
}
