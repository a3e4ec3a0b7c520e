package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * MIN_BY and MAX_BY: the value of the row whose key is the smallest or largest, the first of them
 * where several are. A group's row is copied only when it changes.
 */
final class ValueByAccumulator implements Accumulator {
  private static final int GROUP_BYTES = 64;

  private final boolean largest;
  private final int argument;
  private final int key;
  private final DataType type;
  private final ValueOrder order;
  private @Nullable ColumnVector[] keys = new ColumnVector[16];
  private @Nullable ColumnVector[] values = new ColumnVector[16];
  private long bytes;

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
    this.type = type;
    this.key = key;
    this.order = ValueOrder.of(keyType);
  }

  @Override
  public void ensure(int groups) {
    keys = Growth.to(keys, groups);
    values = Growth.to(values, groups);
  }

  @Override
  public void add(Batch input, int[] groups) {
    ColumnVector of = input.column(argument);
    ColumnVector by = input.column(key);
    for (int row = 0; row < input.size(); row++) {
      offer(groups[row], of, by, row);
    }
  }

  private void offer(int group, ColumnVector of, ColumnVector by, int row) {
    ColumnVector best = keys[group];
    if (by.isNull(row) || (best != null && !wins(by, row, best))) {
      return;
    }
    int[] position = {row};
    ColumnVector value = of.gather(position, 1);
    ColumnVector newKey = by.gather(position, 1);
    bytes += sizeBytes(newKey, value) - sizeBytes(best, values[group]);
    keys[group] = newKey;
    values[group] = value;
  }

  private boolean wins(ColumnVector by, int row, ColumnVector best) {
    int compared = order.compare(by, row, best, 0);
    return largest ? compared > 0 : compared < 0;
  }

  private static long sizeBytes(@Nullable ColumnVector best, @Nullable ColumnVector value) {
    return best == null || value == null
        ? 0
        : GROUP_BYTES + Columns.sizeBytes(best) + Columns.sizeBytes(value);
  }

  @Override
  public boolean merges() {
    return true;
  }

  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    ValueByAccumulator from = (ValueByAccumulator) other;
    for (int group = 0; group < count; group++) {
      ColumnVector best = from.keys[group];
      ColumnVector value = from.values[group];
      if (best != null && value != null) {
        offer(groups[group], value, best, 0);
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    return ValueAccumulator.column(type, values, groups);
  }

  @Override
  public long sizeBytes() {
    return bytes + 8L * (keys.length + values.length);
  }
}
