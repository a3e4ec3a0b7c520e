package io.phenixdb.executor.operator.window;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Slices;
import io.phenixdb.executor.operator.sort.ExternalSorter;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.window.RankFunctions.Before;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rows that were sorted in temporary files, with window functions: as many whole partitions at a
 * time as a batch ends. Confined to one thread.
 *
 * <p>Where functions only number rows, a partition may also be cut between two groups of peers; the
 * next piece continues counting.
 */
final class PartitionCursor implements BatchCursor {
  private final WindowOperator window;
  private final ExternalSorter sorter;
  private final Buffer buffer;
  private final ExecutionContext context;
  private final RowComparator partitions;
  private final RowComparator peers;
  private final BatchCursor sorted;
  private final List<Batch> held = new ArrayList<>();
  private @Nullable Slices result;
  private @Nullable Batch last;
  private Before before = Before.NOTHING;

  /**
   * A cursor that owns the sorter.
   *
   * @param sorter has all rows
   */
  PartitionCursor(WindowOperator window, ExternalSorter sorter, ExecutionContext context) {
    this.window = window;
    this.sorter = sorter;
    this.buffer = new Buffer(context.memory());
    this.context = context;
    this.partitions = window.partitionOrder();
    this.peers = window.peerOrder();
    this.sorted = sorter.finish();
  }

  @Override
  public @Nullable Batch next() {
    while (true) {
      Batch batch = result == null ? null : result.next();
      if (batch != null) {
        return batch;
      }
      result = null;
      Batch rows = nextPartitions(sorted);
      if (rows == null) {
        return null;
      }
      buffer.resize(2 * Columns.sizeBytes(rows));
      before = earlier(rows);
      result = new Slices(window.compute(rows, before, buffer, context), null);
      last = rows;
    }
  }

  /** Rows up to the end of a partition, or null when there are no more. */
  private @Nullable Batch nextPartitions(BatchCursor cursor) {
    while (true) {
      context.checkCancelled();
      Batch batch = cursor.next();
      if (batch == null) {
        Batch rest = held.isEmpty() ? null : Columns.concat(held, window.inputTypes());
        held.clear();
        return rest;
      }
      int end = lastBeginning(batch, held.isEmpty() ? null : held.getLast());
      if (end < 0 || (end == 0 && held.isEmpty())) {
        held.add(batch);
        buffer.add(batch);
        continue;
      }
      if (end > 0) {
        held.add(LimitOperator.range(batch, 0, end));
      }
      Batch rows = Columns.concat(held, window.inputTypes());
      held.clear();
      held.add(LimitOperator.range(batch, end, batch.size() - end));
      return rows;
    }
  }

  /** The last row that begins a piece by itself, or -1 when all continue with the rows before. */
  private int lastBeginning(Batch batch, @Nullable Batch previous) {
    for (int i = batch.size() - 1; i > 0; i--) {
      if (begins(batch, i - 1, batch, i)) {
        return i;
      }
    }
    return previous == null || begins(previous, previous.size() - 1, batch, 0) ? 0 : -1;
  }

  private boolean begins(Batch left, int i, Batch right, int j) {
    return !same(partitions, left, i, right, j)
        || (window.numbersRows() && !same(peers, left, i, right, j));
  }

  private static boolean same(RowComparator order, Batch left, int i, Batch right, int j) {
    return order.compare(order.keys(left), i, order.keys(right), j, 0) == 0;
  }

  /** What the last piece had of the partition that the next one begins with. */
  private Before earlier(Batch next) {
    Batch piece = last;
    if (piece == null || !same(partitions, piece, piece.size() - 1, next, 0)) {
      return Before.NOTHING;
    }
    int row = piece.size() - 1;
    long groups = 1;
    while (row > 0 && same(partitions, piece, row - 1, piece, row)) {
      groups += same(peers, piece, row - 1, piece, row) ? 0 : 1;
      row--;
    }
    long rows = piece.size() - row;
    return row > 0
        ? new Before(rows, groups)
        : new Before(before.rows() + rows, before.groups() + groups);
  }

  @Override
  public void close() {
    result = null;
    held.clear();
    buffer.close();
    sorter.close();
  }
}
