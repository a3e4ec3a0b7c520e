package io.phenixdb.executor.operator.sort;

import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/** Compares rows of two batches of the same columns by sort keys. Immutable. */
public final class RowComparator {
  private final int[] columns;
  private final boolean[] descending;
  private final boolean[] nullsFirst;
  private final ValueOrder[] orders;
  private final List<DataType> types;

  /** A comparator of rows with columns of the given types. */
  public RowComparator(List<SortKey> keys, List<DataType> types) {
    this.types = List.copyOf(types);
    int size = keys.size();
    columns = new int[size];
    descending = new boolean[size];
    nullsFirst = new boolean[size];
    orders = new ValueOrder[size];
    for (int i = 0; i < size; i++) {
      SortKey key = keys.get(i);
      columns[i] = key.column();
      descending[i] = key.descending();
      nullsFirst[i] = key.nullsFirst();
      orders[i] = ValueOrder.of(types.get(key.column()));
    }
  }

  /** The key columns of a batch, in the order of the keys. */
  public ColumnVector[] keys(Batch batch) {
    ColumnVector[] keys = new ColumnVector[columns.length];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = batch.column(columns[i]);
    }
    return keys;
  }

  /** Compares two rows by the keys from {@code firstKey} on. */
  public int compare(ColumnVector[] left, int i, ColumnVector[] right, int j, int firstKey) {
    for (int k = firstKey; k < columns.length; k++) {
      boolean leftNull = left[k].isNull(i);
      boolean rightNull = right[k].isNull(j);
      if (leftNull || rightNull) {
        if (leftNull != rightNull) {
          return leftNull == nullsFirst[k] ? -1 : 1;
        }
        continue;
      }
      int order = orders[k].compare(left[k], i, right[k], j);
      if (order != 0) {
        return descending[k] ? -order : order;
      }
    }
    return 0;
  }

  /** Marks each row whose keys differ from those of the row before it. Other marks stay. */
  public void markChanges(Batch rows, boolean[] changed) {
    for (int k = 0; k < columns.length; k++) {
      ColumnVector key = rows.column(columns[k]);
      if (key instanceof LongColumn longs && !key.mayHaveNulls()) {
        long[] values = longs.values();
        for (int row = 1; row < rows.size(); row++) {
          changed[row] |= values[row] != values[row - 1];
        }
      } else {
        markChanges(key, orders[k], changed);
      }
    }
  }

  private static void markChanges(ColumnVector key, ValueOrder order, boolean[] changed) {
    ColumnVector values = key;
    int[] codes = null;
    if (key instanceof BytesColumn texts && texts.dictionary() instanceof BytesColumn dictionary) {
      values = dictionary.withType(texts.type());
      codes = texts.codes();
    }
    long[] nulls = key.nulls();
    for (int row = 1; row < key.size(); row++) {
      boolean isNull = NullBits.isNull(nulls, row);
      if (changed[row] || isNull != NullBits.isNull(nulls, row - 1)) {
        changed[row] = true;
      } else if (!isNull) {
        int before = codes == null ? row - 1 : codes[row - 1];
        int own = codes == null ? row : codes[row];
        changed[row] = before != own && order.compare(values, before, values, own) != 0;
      }
    }
  }

  DataType type(int key) {
    return types.get(columns[key]);
  }

  boolean descending(int key) {
    return descending[key];
  }

  boolean nullsFirst(int key) {
    return nullsFirst[key];
  }
}
