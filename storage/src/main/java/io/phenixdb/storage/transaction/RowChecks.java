package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.NotNullCheck;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.DeferredValues;
import org.jspecify.annotations.Nullable;

/** Checks of rows on their own: columns, NULLs, lengths, vectors, size. Stateless. */
final class RowChecks {
  /** The largest row. */
  static final long MAX_ROW_BYTES = 128L << 20;

  private RowChecks() {}

  /**
   * Checks rows that are to be inserted.
   *
   * @throws DatabaseException 23502, 22000, 22001, 42804, 54000
   */
  static ColumnVector[] check(TableDefinition table, Batch rows) {
    ColumnVector[] columns = checkValues(table, rows);
    checkSizes(table, new NewVersions(table.columnIds(), columns, rows.size()));
    return columns;
  }

  /** As {@link #check(TableDefinition, Batch)}, without the sizes of the rows. */
  static ColumnVector[] checkValues(TableDefinition table, Batch rows) {
    if (rows.width() != table.columns().size()) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "rows have "
              + rows.width()
              + " columns, table "
              + table.name()
              + " has "
              + table.columns().size());
    }
    ColumnVector[] columns = new ColumnVector[rows.width()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = rows.column(i);
      check(table, table.columns().get(i), columns[i], rows);
    }
    return columns;
  }

  /** Raises 54000 for a row that is too large. */
  static void checkSizes(TableDefinition table, NewVersions rows) {
    if (rows.bytes(0, rows.rows()) > MAX_ROW_BYTES) {
      for (int row = 0; row < rows.rows(); row++) {
        if (rows.bytes(row, row + 1) > MAX_ROW_BYTES) {
          throw new DatabaseException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "a row of table "
                  + table.name()
                  + " is larger than "
                  + (MAX_ROW_BYTES >> 20)
                  + " MiB");
        }
      }
    }
  }

  /** Checks the values of one column. */
  static void check(TableDefinition table, ColumnDefinition definition, ColumnVector column) {
    check(table, definition, column, null);
  }

  private static void check(
      TableDefinition table,
      ColumnDefinition definition,
      ColumnVector column,
      @Nullable Batch rows) {
    DataType type = definition.type();
    if (isPlainNumber(column, type.layout())) {
      return;
    }
    if (column.type().layout() != type.layout()) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "column " + definition.name() + " is " + type + ", but the value is " + column.type());
    }
    NotNullCheck.check(table, definition, column, rows);
    if (column instanceof VectorColumn vectors) {
      checkVectors(definition, vectors);
    } else if (column instanceof BytesColumn bytes
        && type.precision() != DataType.UNBOUNDED
        && !DeferredValues.areIn(bytes)) {
      checkLengths(definition, bytes);
    }
  }

  /** Whether a column has numbers of a layout and no NULL. It makes no virtual call. */
  private static boolean isPlainNumber(ColumnVector column, Layout layout) {
    return column instanceof LongColumn longs
        ? layout == Layout.LONG && longs.nulls() == null
        : column instanceof DoubleColumn doubles
            && layout == Layout.DOUBLE
            && doubles.nulls() == null;
  }

  private static void checkVectors(ColumnDefinition definition, VectorColumn vectors) {
    int dimension = vectors.dimension();
    if (dimension != definition.type().precision()) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "vector has "
              + dimension
              + " dimensions, column "
              + definition.name()
              + " needs "
              + definition.type().precision());
    }
    float[] values = vectors.values();
    for (int row = 0; row < vectors.size(); row++) {
      if (vectors.isNull(row)) {
        continue;
      }
      for (int i = row * dimension; i < (row + 1) * dimension; i++) {
        if (!Float.isFinite(values[i])) {
          throw new DatabaseException(
              SqlState.DATA_EXCEPTION,
              "component "
                  + (i - row * dimension + 1)
                  + " of a vector for column "
                  + definition.name()
                  + " is "
                  + values[i]
                  + "; components must be finite");
        }
      }
    }
  }

  private static void checkLengths(ColumnDefinition definition, BytesColumn bytes) {
    DataType type = definition.type();
    boolean characters = type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.CHAR;
    if (!characters && type.kind() != TypeKind.VARBINARY) {
      return;
    }
    for (int row = 0; row < bytes.size(); row++) {
      if (bytes.length(row) <= type.precision() || bytes.isNull(row)) {
        continue;
      }
      int length = characters ? codePoints(bytes, row) : bytes.length(row);
      if (length > type.precision()) {
        throw new DatabaseException(
            SqlState.STRING_DATA_RIGHT_TRUNCATION,
            "value of length "
                + length
                + " is too long for column "
                + definition.name()
                + " of type "
                + type);
      }
    }
  }

  private static int codePoints(BytesColumn bytes, int row) {
    int count = 0;
    for (int i = bytes.start(row); i < bytes.start(row) + bytes.length(row); i++) {
      // Every byte but a continuation byte begins a character of UTF-8.
      count += (bytes.bytes()[i] & 0xC0) != 0x80 ? 1 : 0;
    }
    return count;
  }
}
