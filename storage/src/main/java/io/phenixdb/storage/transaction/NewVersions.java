package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.table.SharedValues;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Row versions as a write set stores them. The arrays are not to be changed.
 *
 * @param columnIds that of an origin column stands in the place of a column that is shared
 * @param shared null if no column is
 */
record NewVersions(int[] columnIds, ColumnVector[] columns, int rows, @Nullable Shared shared) {

  /**
   * The values that the rows share with committed ones.
   *
   * @param sizes their approximate size in bytes for each row
   */
  record Shared(SharedValues values, int[] sizes) {}

  /** Rows that store all their values. */
  NewVersions(int[] columnIds, ColumnVector[] columns, int rows) {
    this(columnIds, columns, rows, null);
  }

  /** Whether it has exactly the columns of a definition, or their origins. */
  boolean hasColumnsOf(TableDefinition table) {
    List<ColumnDefinition> wanted = table.columns();
    boolean same = wanted.size() == columns.length;
    for (int i = 0; same && i < columns.length; i++) {
      ColumnDefinition column = wanted.get(i);
      same =
          column.id() == columnIds[i]
              ? Objects.equals(column.type(), columns[i].type())
              : OriginColumns.of(column.id()) == columnIds[i];
    }
    return same;
  }

  /** The size of what the rows in {@code [from, to)} store. */
  long storedBytes(int from, int to) {
    return RowSizes.bytes(columns, from, to);
  }

  /** The size of what the rows in {@code [from, to)} share. */
  long sharedBytes(int from, int to) {
    return shared == null ? 0 : Arrays.stream(shared.sizes, from, to).asLongStream().sum();
  }

  /** The size of the rows in {@code [from, to)} when they are read. */
  long bytes(int from, int to) {
    return storedBytes(from, to) + sharedBytes(from, to);
  }
}
