package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.RowSizes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Rows with the places where they are stored.
 *
 * @param rowIds may be longer than the other arrays
 * @param blocks the block of each row
 * @param offsets the position of each row in its block
 */
public record LocatedRows(long[] rowIds, RowBlock[] blocks, int[] offsets) {
  /** Locates committed rows. */
  public static LocatedRows of(TableStore store, long[] rowIds) {
    RowBlock[] blocks = new RowBlock[rowIds.length];
    int[] offsets = new int[rowIds.length];
    for (int i = 0; i < rowIds.length; i++) {
      TableStore.Place place = store.place(rowIds[i]);
      blocks[i] = place.block();
      offsets[i] = place.offset();
    }
    return new LocatedRows(rowIds, blocks, offsets);
  }

  /** Reads columns of all rows. */
  public Batch read(ColumnSelection columns) {
    return columns.gather(blocks, offsets, rowIds, blocks.length);
  }

  /** Divides the rows so that these columns of each part fit in a batch. */
  public List<LocatedRows> split(ColumnSelection columns) {
    int[] sizes = sizes(columns);
    List<LocatedRows> parts = new ArrayList<>();
    for (int from = 0; from < sizes.length; ) {
      int to = RowSizes.batchEnd(sizes, from);
      parts.add(range(from, to));
      from = to;
    }
    return parts;
  }

  /** The rows in {@code [from, to)}. */
  public LocatedRows range(int from, int to) {
    return new LocatedRows(
        Arrays.copyOfRange(rowIds, from, to),
        Arrays.copyOfRange(blocks, from, to),
        Arrays.copyOfRange(offsets, from, to));
  }

  /** The approximate size in bytes of these columns in each row. */
  public int[] sizes(ColumnSelection columns) {
    columns.fetchAhead(blocks, blocks.length);
    int[] sizes = new int[blocks.length];
    Arrays.fill(sizes, columns.nominalRowBytes());
    for (int column = 0; column < columns.ids().length; column++) {
      for (int row = 0; row < sizes.length && columns.isMeasured(column); ) {
        RowBlock block = blocks[row];
        IntUnaryOperator values = columns.valueSizes(column, block);
        for (; row < sizes.length && blocks[row] == block; row++) {
          sizes[row] += values.applyAsInt(offsets[row]);
        }
      }
    }
    return sizes;
  }
}
