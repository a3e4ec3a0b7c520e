package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.delta.StoredColumns.Encoded;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The row versions that a commit adds to a table. They are in memory, or in a file that is read on
 * each access. They may have {@link OriginColumns} in place of large values, which are then read
 * from the table.
 */
public final class InsertedRows {
  private final long firstRowId;
  private final int count;

  /** Null when the ids are consecutive and can be recreated. */
  private final long @Nullable [] rowIds;

  private final int[] columnIds;
  private final boolean lasting;

  /** The rows; null when they are in a file. */
  private final @Nullable Batch held;

  private final @Nullable StoredColumns file;

  /** The places of the rows in the file; null when they are all that it has. */
  private final @Nullable Supplier<int[]> positions;

  /**
   * Rows in memory.
   *
   * @param rowIds their ids, ascending; not to be changed
   * @param columnIds ids of the columns of {@code rows}; not to be changed
   * @param lasting whether the columns' arrays are immutable, so that the rows can be kept without
   *     a copy
   */
  public InsertedRows(long[] rowIds, int[] columnIds, Batch rows, boolean lasting) {
    if (rowIds.length != rows.size() || columnIds.length != rows.width()) {
      throw new IllegalArgumentException(
          rowIds.length + " ids and " + columnIds.length + " columns for " + rows.size());
    }
    this.count = rowIds.length;
    this.firstRowId = count == 0 ? 0 : rowIds[0];
    this.rowIds = rowIds;
    this.columnIds = columnIds;
    this.lasting = lasting;
    this.held = rows;
    this.file = null;
    this.positions = null;
  }

  /** Rows in memory whose columns may change. */
  public InsertedRows(long[] rowIds, int[] columnIds, Batch rows) {
    this(rowIds, columnIds, rows, false);
  }

  /** All rows of a file. */
  public InsertedRows(long[] rowIds, StoredColumns file) {
    this.count = rowIds.length;
    this.firstRowId = count == 0 ? 0 : rowIds[0];
    this.rowIds = count == 0 || rowIds[count - 1] == rowIds[0] + count - 1 ? null : rowIds;
    this.columnIds = file.ids();
    this.lasting = true;
    this.held = null;
    this.file = file;
    this.positions = null;
  }

  /**
   * Some rows of a file, with consecutive ids.
   *
   * @param positions recomputes their positions in the file at each call
   */
  public InsertedRows(long firstRowId, int count, StoredColumns file, Supplier<int[]> positions) {
    this.count = count;
    this.firstRowId = firstRowId;
    this.rowIds = null;
    this.columnIds = file.ids();
    this.lasting = true;
    this.held = null;
    this.file = file;
    this.positions = count == file.rows() ? null : positions;
  }

  private InsertedRows(InsertedRows like, @Nullable Batch held, @Nullable StoredColumns file) {
    this.count = like.count;
    this.firstRowId = like.firstRowId;
    this.rowIds = like.rowIds;
    this.columnIds = like.columnIds;
    this.lasting = like.lasting;
    this.held = held;
    this.file = file;
    this.positions = like.positions;
  }

  /**
   * The same rows with other values in one column, which has to be there.
   *
   * @param encoding gives the bytes of a changed column of rows that are in a file; it may give the
   *     same ones for equal columns
   */
  public InsertedRows with(
      int columnId, UnaryOperator<ColumnVector> change, Function<ColumnVector, Encoded> encoding) {
    StoredColumns stored = file;
    int place = 0;
    while (columnIds[place] != columnId) {
      place++;
    }
    if (stored != null) {
      ColumnVector changed = change.apply(stored.column(columnId, stored.types()[place]));
      return new InsertedRows(this, null, stored.with(columnId, encoding.apply(changed)));
    }
    ColumnVector[] columns = columns();
    columns[place] = change.apply(columns[place]);
    return new InsertedRows(this, Batch.of(count, columns), null);
  }

  /** Number of rows. */
  public int count() {
    return count;
  }

  /** The ids, ascending; not to be changed. */
  public long[] rowIds() {
    long[] ids = rowIds;
    if (ids == null) {
      ids = new long[count];
      Arrays.setAll(ids, i -> firstRowId + i);
    }
    return ids;
  }

  /** The id of a row. */
  public long rowId(int row) {
    return rowIds == null ? firstRowId + row : rowIds[row];
  }

  /** Whether there is no gap between the ids. */
  public boolean isConsecutive() {
    return count == 0 || rowId(count - 1) == firstRowId + count - 1;
  }

  /** The ids of the columns; not to be changed. */
  public int[] columnIds() {
    return columnIds;
  }

  /** The rows. */
  public Batch rows() {
    Batch rows = held;
    if (rows != null) {
      return rows;
    }
    StoredColumns stored = Objects.requireNonNull(file);
    ColumnVector[] columns = new ColumnVector[stored.ids().length];
    Arrays.setAll(columns, i -> stored.column(stored.ids()[i], stored.types()[i]));
    Batch all = Batch.of(stored.rows(), columns);
    return positions == null ? all : all.select(positions.get(), count);
  }

  /** One column, without decoding the others; NULLs if it is not there. */
  public ColumnVector column(int columnId, DataType type) {
    assert !shares(columnId) : "column " + columnId + " is shared";
    if (file != null) {
      ColumnVector all = file.column(columnId, type);
      return positions == null ? all : all.gather(positions.get(), count);
    }
    for (int i = 0; i < columnIds.length; i++) {
      if (columnIds[i] == columnId) {
        return rows().column(i);
      }
    }
    return NullColumns.of(type, count);
  }

  /** All columns as an array. */
  public ColumnVector[] columns() {
    return rows().columns();
  }

  /** Whether some row has an origin in place of its value of a column. */
  public boolean shares(int columnId) {
    for (int id : columnIds) {
      if (id == OriginColumns.of(columnId)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the columns' arrays stay as they are for ever. */
  public boolean lasting() {
    return lasting;
  }

  /** Whether they are in a file and not in memory. */
  public boolean isStored() {
    return held == null;
  }

  /** The file's columns when these are all of its rows, else null. */
  public @Nullable StoredColumns wholeFile() {
    return positions == null ? file : null;
  }
}
