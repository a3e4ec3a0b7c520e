package io.phenixdb.executor.operator.sort;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TopBound;
import io.phenixdb.storage.kernel.LongKernels;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first k rows of a stream in sort order. Candidates are collected; whenever there are enough
 * they are sorted and cut to k, and the last of these becomes the bar that later rows must be
 * below. Amortised O(rows + candidates * log k).
 */
final class TopRows {
  private final RowComparator comparator;
  private final List<DataType> types;
  private final int wanted;
  private final Buffer buffer;
  private final TopBound bound;
  private final int cutAt;
  private final List<Batch> candidates = new ArrayList<>();
  private int candidateCount;
  private long candidateBytes;
  private ColumnVector @Nullable [] bar;
  private int barRow;

  TopRows(
      RowComparator comparator, List<DataType> types, int wanted, Buffer buffer, TopBound bound) {
    this.bound = bound;
    this.comparator = comparator;
    this.types = types;
    this.wanted = wanted;
    this.buffer = buffer;
    this.cutAt = Math.max(2 * Batch.TARGET_ROWS, wanted * 2);
  }

  /** Adds rows; says whether the candidates still fit the work memory. */
  boolean add(Batch batch) {
    Batch below = belowBar(batch);
    if (below.size() == 0) {
      return true;
    }
    Batch rows = Columns.dense(below);
    candidateBytes += Columns.sizeBytes(rows);
    candidates.add(rows);
    candidateCount += rows.size();
    if (candidateCount >= cutAt
        || (bar == null && candidateCount >= 2L * wanted)
        || (candidateCount >= 2L * wanted && candidateBytes > Batch.TARGET_BYTES)) {
      cut();
    }
    return buffer.tryResize(candidateBytes);
  }

  /** The rows that may be among the first, in the order in which they came. */
  List<Batch> candidates() {
    return candidates;
  }

  private Batch belowBar(Batch batch) {
    ColumnVector[] limit = bar;
    if (limit == null) {
      return batch;
    }
    int size = batch.size();
    ColumnVector[] keys = comparator.keys(batch);
    long[] mask = NullBits.all(size);
    int near = nearBar(keys[0], limit[0], size, mask);
    if (near == 0) {
      return Batch.of(0);
    }
    int[] positions = new int[near];
    int count = 0;
    for (int word = 0; word < mask.length; word++) {
      for (long rest = mask[word]; rest != 0; rest &= rest - 1) {
        int row = (word << 6) + Long.numberOfTrailingZeros(rest);
        if (comparator.compare(keys, row, limit, barRow, 0) < 0) {
          positions[count++] = row;
        }
      }
    }
    return count == size ? batch : batch.select(positions, count);
  }

  /** Takes rows out of a mask that are behind the bar by a number alone; returns how many stay. */
  private int nearBar(ColumnVector key, ColumnVector limit, int size, long[] mask) {
    if (!(key instanceof LongColumn numbers)
        || !(limit instanceof LongColumn last)
        || numbers.mayHaveNulls()
        || last.isNull(barRow)) {
      return size;
    }
    long least = comparator.descending(0) ? last.get(barRow) : Long.MIN_VALUE;
    long most = comparator.descending(0) ? Long.MAX_VALUE : last.get(barRow);
    return LongKernels.best().between(numbers.values(), size, least, most, mask);
  }

  private void cut() {
    Batch best = Columns.dense(sorted());
    candidates.clear();
    candidates.add(best);
    candidateCount = best.size();
    candidateBytes = Columns.sizeBytes(best);
    if (best.size() == wanted) {
      ColumnVector[] keys = comparator.keys(best);
      bar = keys;
      barRow = wanted - 1;
      if (keys[0] instanceof LongColumn values && !values.isNull(barRow)) {
        bound.tighten(values.get(barRow));
      }
    }
  }

  /** The best rows so far, sorted. */
  Batch sorted() {
    Batch rows = Columns.concat(candidates, types);
    int[] positions = RowSorter.first(RowSorter.sort(rows, comparator), wanted);
    return rows.select(positions, positions.length);
  }
}
