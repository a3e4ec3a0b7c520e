package io.phenixdb.executor.operator.window;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Slices;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.window.RankFunctions.Before;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sorted rows in memory, cut into pieces of whole partitions. The functions are computed piece by
 * piece, which keeps the columns in the processor's cache and lets threads share the work.
 */
final class SortedPartitions {
  private static final int PIECE_ROWS = 16_384;

  private SortedPartitions() {}

  /** The pieces in their order; only the keys of a few rows are read to find them. */
  static List<Batch> pieces(Batch rows, RowComparator partitions) {
    if (rows.size() <= PIECE_ROWS) {
      return List.of(rows);
    }
    List<Batch> pieces = new ArrayList<>();
    for (int from = 0, to; from < rows.size(); from = to) {
      to =
          partitionEnd(rows, (int) Math.min(rows.size() - 1, (long) from + PIECE_ROWS), partitions);
      pieces.add(to - from == rows.size() ? rows : LimitOperator.range(rows, from, to - from));
    }
    return pieces;
  }

  /** The position behind the last row of a row's partition, by binary search. */
  private static int partitionEnd(Batch rows, int row, RowComparator partitions) {
    ColumnVector[] wanted = partitions.keys(LimitOperator.range(rows, row, 1));
    int low = row + 1;
    int high = rows.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      ColumnVector[] keys = partitions.keys(LimitOperator.range(rows, middle, 1));
      if (partitions.compare(wanted, 0, keys, 0, 0) == 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The rows of some pieces with the columns of the functions; it owns the cursor. */
  static BatchCursor computed(WindowOperator window, BatchCursor pieces, ExecutionContext context) {
    return new BatchCursor() {
      private final Buffer buffer = new Buffer(context.memory());
      private BatchCursor current = Cursors.empty();

      @Override
      public @Nullable Batch next() {
        Batch batch = current.next();
        while (batch == null) {
          Batch piece = pieces.next();
          if (piece == null) {
            return null;
          }
          buffer.resize(0);
          current = new Slices(window.compute(piece, Before.NOTHING, buffer, context), null);
          batch = current.next();
        }
        return batch;
      }

      @Override
      public void close() {
        buffer.close();
        pieces.close();
      }
    };
  }
}
