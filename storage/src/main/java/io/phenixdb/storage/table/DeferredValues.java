package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.ValueParts;
import java.util.Arrays;

/**
 * The byte strings of one column in some rows, which are read when their bytes are first needed.
 * That must happen while the snapshot that found the rows is open. None of them is NULL.
 *
 * @param column selects the one column
 */
public record DeferredValues(LocatedRows rows, ColumnSelection column) implements ValueParts {

  /** The values as a column. */
  public BytesColumn asColumn() {
    return BytesColumn.ofParts(column.types()[0], this, null, rows.blocks().length);
  }

  /** Whether a column is made of deferred values. */
  public static boolean areIn(ColumnVector values) {
    return values instanceof BytesColumn bytes && bytes.parts() instanceof DeferredValues;
  }

  /** Whether a column is made of the stored values of the column with an id in some rows. */
  public static boolean areIn(ColumnVector values, int columnId, long[] rowIds) {
    int count = values.size();
    return values instanceof BytesColumn bytes
        && !bytes.mayHaveNulls()
        && bytes.parts() instanceof DeferredValues(LocatedRows rows, ColumnSelection column)
        && column.ids()[0] == columnId
        && Arrays.equals(rows.rowIds(), 0, count, rowIds, 0, count);
  }

  @Override
  public BytesColumn assembled() {
    return (BytesColumn) rows.read(column).column(0);
  }

  /** A negative position gets the first row, which the column's NULL bitmap then hides. */
  @Override
  public ValueParts gather(int[] positions, int count) {
    LocatedRows some = new LocatedRows(new long[count], new RowBlock[count], new int[count]);
    for (int i = 0; i < count; i++) {
      int row = Math.max(0, positions[i]);
      some.rowIds()[i] = rows.rowIds()[row];
      some.blocks()[i] = rows.blocks()[row];
      some.offsets()[i] = rows.offsets()[row];
    }
    return new DeferredValues(some, column);
  }

  @Override
  public int maxLength() {
    return Integer.MAX_VALUE;
  }
}
