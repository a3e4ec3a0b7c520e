package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.DeferredValues;
import io.phenixdb.storage.table.LocatedRows;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.SharedValues;
import io.phenixdb.storage.table.TableStore;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the large values that an update leaves as they are, and replaces them by their origins. A
 * column is shared by all rows of a batch or by none. It compares the values, because many programs
 * assign all columns. Serves one batch.
 */
final class UnchangedValues {
  private final TableDefinition table;
  private final LocatedRows old;
  private final int count;

  private UnchangedValues(TableDefinition table, LocatedRows old) {
    this.table = table;
    this.old = old;
    this.count = old.blocks().length;
  }

  /**
   * The new versions of some rows.
   *
   * @param reader of a table whose definition the transaction has not changed
   * @param columns all columns of the table
   */
  static NewVersions share(
      TransactionReader reader, long[] replacedIds, ColumnVector[] columns, int rows) {
    TableDefinition table = reader.table();
    NewVersions whole = new NewVersions(table.columnIds(), columns, rows);
    if (!anyIsLarge(columns) || !(reader.store() instanceof TableStore store)) {
      return whole;
    }
    LocatedRows old = reader.locate(replacedIds, rows);
    // An update makes a row HOT, so its values must not stay in the COLD tier.
    return Arrays.stream(old.blocks()).anyMatch(block -> block.tier() == Tier.COLD)
        ? whole
        : new UnchangedValues(table, old).share(whole, store.sharedValues());
  }

  private static boolean anyIsLarge(ColumnVector[] columns) {
    for (ColumnVector column : columns) {
      if (isLarge(column)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLarge(ColumnVector column) {
    return DeferredValues.areIn(column)
        || (column.size() > 0
            && RowSizes.bytes(column, 0, column.size())
                >= (long) SharedValues.MIN_BYTES * column.size());
  }

  private NewVersions share(NewVersions whole, SharedValues values) {
    int[] ids = whole.columnIds().clone();
    ColumnVector[] columns = whole.columns().clone();
    int[] sharedSizes = new int[count];
    for (int ordinal = 0; ordinal < ids.length; ordinal++) {
      if (isLarge(columns[ordinal])
          && origins(table.columns().get(ordinal)) instanceof LongColumn origins
          && sizesIfUnchanged(ordinal, columns[ordinal]) instanceof int[] sizes) {
        ids[ordinal] = OriginColumns.of(ids[ordinal]);
        columns[ordinal] = origins;
        Arrays.setAll(sharedSizes, row -> sharedSizes[row] + sizes[row]);
      }
    }
    return OriginColumns.areAmong(ids)
        ? new NewVersions(ids, columns, count, new NewVersions.Shared(values, sharedSizes))
        : whole;
  }

  /** The committed versions with the old values; null if one of the values has none. */
  private @Nullable LongColumn origins(ColumnDefinition column) {
    long[] origins = Arrays.copyOf(old.rowIds(), count);
    for (int row = 0; row < count; ) {
      RowBlock block = old.blocks()[row];
      if (!block.has(column.id())) {
        return null;
      }
      boolean own = origins[row] < 0;
      LongColumn earlier = own ? block.origins(column.id()) : null;
      for (; row < count && block.equals(old.blocks()[row]); row++) {
        if (own) {
          if (earlier == null || earlier.isNull(old.offsets()[row])) {
            return null;
          }
          origins[row] = earlier.get(old.offsets()[row]);
        }
      }
    }
    return new LongColumn(DataType.BIGINT, origins, null, count);
  }

  /** The sizes of the new values of a column, or null if one of them differs from the old one. */
  private int @Nullable [] sizesIfUnchanged(int ordinal, ColumnVector values) {
    ColumnSelection column = ColumnSelection.of(table, new int[] {ordinal});
    if (DeferredValues.areIn(values, column.ids()[0], old.rowIds())) {
      return old.sizes(column);
    }
    // Most changes show in the first row, and then the others need not be read.
    return areSame(column, values, 0, 1) && areSame(column, values, 1, count)
        ? IntStream.range(0, count).map(RowSizes.valueSizes(values)).toArray()
        : null;
  }

  private boolean areSame(ColumnSelection column, ColumnVector values, int from, int to) {
    int row = from;
    for (LocatedRows part : old.range(from, to).split(column)) {
      ColumnVector before = part.read(column).column(0);
      for (int i = 0; i < before.size(); i++) {
        if (!SameValues.at(before, i, values, row++)) {
          return false;
        }
      }
    }
    return true;
  }
}
