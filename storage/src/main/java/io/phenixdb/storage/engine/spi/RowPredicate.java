package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.catalog.IndexPredicate;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** An {@link IndexPredicate}, prepared for testing rows. Immutable. */
public final class RowPredicate {
  private final List<Integer> columns;
  private final List<Values> values;

  private RowPredicate(IndexPredicate predicate) {
    this.columns = IndexPredicate.columns(predicate);
    this.values = predicate.terms().stream().map(term -> new Values(term.ranges())).toList();
  }

  /** Null for an index of all rows. */
  public static @Nullable RowPredicate of(@Nullable IndexPredicate predicate) {
    return predicate == null ? null : new RowPredicate(predicate);
  }

  /** The ordinals of the columns that it reads. */
  public List<Integer> columns() {
    return columns;
  }

  /**
   * Finds the rows that satisfy it.
   *
   * @param keys has its {@link #columns}, in their order
   * @param positions receives the positions of those rows
   * @return their number
   */
  public int select(Batch keys, int[] positions) {
    return select(keys::column, keys.size(), positions);
  }

  /** The same for rows with every column of the table. */
  public int selectWhole(Batch rows, int[] positions) {
    return select(term -> rows.column(columns.get(term)), rows.size(), positions);
  }

  private int select(IntFunction<ColumnVector> keys, int size, int[] positions) {
    int count = size;
    for (int row = 0; row < size; row++) {
      positions[row] = row;
    }
    for (int term = 0; term < values.size() && count > 0; term++) {
      count = values.get(term).keep(keys.apply(term), positions, count);
    }
    return count;
  }

  /**
   * Gives a receiver those of some whole rows that satisfy a predicate, if there are any.
   *
   * @param predicate null for all rows
   */
  public static void pass(
      @Nullable RowPredicate predicate,
      long[] rowIds,
      Batch rows,
      BiConsumer<long[], Batch> receiver) {
    if (predicate == null) {
      receiver.accept(rowIds, rows);
      return;
    }
    int[] positions = new int[rows.size()];
    int count = predicate.selectWhole(rows, positions);
    if (count > 0) {
      long[] selected = new long[count];
      Arrays.setAll(selected, i -> rowIds[positions[i]]);
      receiver.accept(selected, rows.select(positions, count));
    }
  }

  /** The values of one term. */
  private static final class Values {
    private final List<KeyRange> ranges;

    /** No value of layout LONG outside of these is in a range, which spares encoding most rows. */
    private final long least;

    private final long greatest;

    Values(List<KeyRange> ranges) {
      this.ranges = ranges;
      this.least = ranges.isEmpty() ? 0 : firstAtOrAfter(ranges.getFirst().bounds()[0]);
      this.greatest = ranges.isEmpty() ? -1 : firstAtOrAfter(ranges.getLast().bounds()[1]);
    }

    /** The smallest number whose key is not before a bound, or the largest of all. */
    private static long firstAtOrAfter(byte[] bound) {
      long low = Long.MIN_VALUE;
      long high = Long.MAX_VALUE;
      while (low < high) {
        long middle = low + ((high - low) >>> 1);
        if (Arrays.compareUnsigned(new KeyEncoder().appendLong(middle).before(), bound) >= 0) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      return low;
    }

    int keep(ColumnVector column, int[] positions, int count) {
      KeyEncoder encoder = null;
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int row = positions[i];
        if (column instanceof LongColumn longs
            && (longs.get(row) < least || longs.get(row) > greatest)
            && !longs.isNull(row)) {
          continue;
        }
        encoder = encoder == null ? new KeyEncoder() : encoder.clear();
        if (KeyRange.contains(ranges, encoder.append(column.type(), column, row))) {
          positions[kept++] = row;
        }
      }
      return kept;
    }
  }
}
