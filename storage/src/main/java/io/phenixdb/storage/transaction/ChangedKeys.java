package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Finds out which key columns an update really changes. Many programs assign all columns.
 * Stateless.
 */
public final class ChangedKeys {
  private ChangedKeys() {}

  /**
   * Whether a transaction has changed a table's definition. Its old rows then prove nothing about
   * the keys.
   */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isRedefined(TableDefinition table, Catalog current, Catalog committed) {
    return current != committed && !table.equals(committed.table(table.id()));
  }

  /**
   * The assigned columns, without those of unique and foreign keys that keep their values in all
   * rows.
   *
   * @param rows the new versions of the rows
   */
  public static BitSet narrow(TableReader reader, long[] rowIds, Batch rows, BitSet assigned) {
    TableDefinition table = reader.table();
    int[] compared = null;
    for (int ordinal = assigned.nextSetBit(0);
        ordinal >= 0;
        ordinal = assigned.nextSetBit(ordinal + 1)) {
      if (isInKey(table, ordinal)) {
        compared = compared == null ? new int[1] : Arrays.copyOf(compared, compared.length + 1);
        compared[compared.length - 1] = ordinal;
      }
    }
    if (compared == null) {
      return assigned;
    }
    Batch old = reader.peek(rowIds, rows.size(), compared, new ScanStatistics());
    BitSet changed = (BitSet) assigned.clone();
    for (int i = 0; i < compared.length; i++) {
      changed.set(compared[i], differ(old.column(i), rows.column(compared[i]), rows.size()));
    }
    return changed;
  }

  private static boolean isInKey(TableDefinition table, int ordinal) {
    for (int i = 0; i < table.keyCount(); i++) {
      if (has(table.key(i).columns(), ordinal)) {
        return true;
      }
    }
    for (int i = 0; i < table.foreignKeys().size(); i++) {
      if (has(table.foreignKeys().get(i).columns(), ordinal)) {
        return true;
      }
    }
    return false;
  }

  /** Unlike {@link List#contains}, it makes no virtual call of equals. */
  private static boolean has(List<Integer> ordinals, int ordinal) {
    for (int i = 0; i < ordinals.size(); i++) {
      if (ordinals.get(i) == ordinal) {
        return true;
      }
    }
    return false;
  }

  private static boolean differ(ColumnVector before, ColumnVector after, int rows) {
    for (int row = 0; row < rows; row++) {
      if (!SameValues.at(before, after, row)) {
        return true;
      }
    }
    return false;
  }

  /** Whether an update of some columns changes a key that foreign keys can refer to. */
  public static boolean removesKeys(TableDefinition table, BitSet changed) {
    for (int i = 0; i < table.keyCount(); i++) {
      if (UniqueKeys.mayBeNew(table.key(i), changed)
          && UniqueKeys.isReferenceable(table, table.key(i))) {
        return true;
      }
    }
    return false;
  }
}
