package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;

/**
 * MIN_BY and MAX_BY: the value of the row whose key is the smallest or largest, the first of them
 * where several are.
 */
final class ValueByAccumulator implements Accumulator {
  private final boolean largest;
  private final int argument;
  private final int key;
  private final ValueOrder order;
  private final ValueSlots keys;
  private final ValueSlots values;

  /**
   * No groups yet.
   *
   * @param largest whether the largest key counts
   * @param argument the column of the values, of {@code type}
   * @param key the column that is compared, of {@code keyType}
   */
  ValueByAccumulator(boolean largest, int argument, DataType type, int key, DataType keyType) {
    this.largest = largest;
    this.argument = argument;
    this.keys = new ValueSlots(keyType);
    this.values = new ValueSlots(type);
    this.key = key;
    this.order = ValueOrder.of(keyType);
  }

  @Override
  public void ensure(int groups) {
    keys.ensure(groups);
    values.ensure(groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector of = input.column(argument);
    ColumnVector by = input.column(key);
    for (int row = 0; row < input.size(); row++) {
      if (wins(by, row, groups[row])) {
        keys.set(groups[row], by, row);
        values.set(groups[row], of, row);
      }
    }
    keys.flush();
    values.flush();
  }

  private boolean wins(ColumnVector by, int row, int group) {
    if (by.isNull(row)) {
      return false;
    }
    if (keys.isEmpty(group)) {
      return true;
    }
    int compared = order.compare(by, row, keys.column(group), keys.row(group));
    return largest ? compared > 0 : compared < 0;
  }

  @Override
  public boolean merges() {
    return true;
  }

  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    ValueByAccumulator from = (ValueByAccumulator) other;
    for (int i = 0; i < count; i++) {
      if (wins(from.keys.column(i), from.keys.row(i), groups[i])) {
        keys.set(groups[i], from.keys.column(i), from.keys.row(i));
        values.set(groups[i], from.values.column(i), from.values.row(i));
      }
    }
    keys.flush();
    values.flush();
  }

  @Override
  public ColumnVector finish(int groups) {
    return values.toColumn(groups);
  }

  @Override
  public long sizeBytes() {
    return keys.sizeBytes() + values.sizeBytes();
  }
}
