package io.phenixdb.executor.operator.index;

import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.index.key.IndexCursor;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The first column of an index for a batch of rows, decoded from the keys. The table need not be
 * read for it, which saves two cache misses a row where rows are scattered.
 *
 * @param position among the columns that the scan returns
 */
record CoveredColumn(int position, LongColumn values) {
  /** Enough bits for the position of a row in a batch. */
  private static final int POSITION_BITS =
      Integer.SIZE - Integer.numberOfLeadingZeros(Batch.TARGET_ROWS - 1);

  /**
   * The column for the rows that a cursor has just returned, or null when it has to be fetched or
   * is not wanted.
   *
   * @param columns the ordinals that the scan returns
   */
  static @Nullable CoveredColumn of(
      IndexCursor cursor, LookupIndex index, TableDefinition table, int[] columns) {
    int ordinal = index.columns().getFirst();
    DataType type = table.columns().get(ordinal).type();
    int position = 0;
    while (position < columns.length && columns[position] != ordinal) {
      position++;
    }
    long[] values =
        position < columns.length && type.layout() == Layout.LONG ? cursor.firstKeyColumn() : null;
    return values == null
        ? null
        : new CoveredColumn(position, new LongColumn(type, values, null, values.length));
  }

  /**
   * Sorts the ids of the rows, and returns the column in their new order. Returns null and changes
   * nothing when an id is negative or too large to share a long with its position.
   */
  @Nullable CoveredColumn sortByRowId(long[] rowIds) {
    int count = values.size();
    long[] packed = new long[count];
    long allBits = 0;
    for (int row = 0; row < count; row++) {
      allBits |= rowIds[row];
      packed[row] = rowIds[row] << POSITION_BITS | row;
    }
    if (Long.numberOfLeadingZeros(allBits) <= POSITION_BITS) {
      return null;
    }
    Arrays.sort(packed);
    for (int row = 0; row < count; row++) {
      rowIds[row] = packed[row] >>> POSITION_BITS;
      packed[row] = values.get((int) packed[row] & (1 << POSITION_BITS) - 1);
    }
    return new CoveredColumn(position, new LongColumn(values.type(), packed, null, count));
  }

  /** The columns that still have to be fetched. */
  int[] removeFrom(int[] columns) {
    int[] others = Arrays.copyOf(columns, columns.length - 1);
    System.arraycopy(columns, position + 1, others, position, others.length - position);
    return others;
  }

  /** The fetched columns with this one in its place. */
  Batch insertInto(Batch fetched) {
    ColumnVector[] all = new ColumnVector[fetched.width() + 1];
    for (int i = 0; i < all.length; i++) {
      all[i] = i == position ? values : fetched.column(i < position ? i : i - 1);
    }
    return Batch.of(fetched.size(), all);
  }
}
