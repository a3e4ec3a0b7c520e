package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.util.List;

/**
 * An index of keys of several LONG values, such as a time and a device. A key is kept as its
 * values, with 0 for NULL, and a last long with a bit for each of them that is NULL.
 */
final class LongsKeyIndex extends KeyIndex {
  private static final long ODD = 0x9E3779B97F4A7C15L;

  private final int width;

  /** A bit for each column in which NULL equals nothing. */
  private final long strict;

  private long[] keys;

  LongsKeyIndex(List<Boolean> nullSafe) {
    this.width = nullSafe.size() + 1;
    this.keys = new long[8 * width];
    long bits = 0;
    for (int i = 0; i < nullSafe.size(); i++) {
      bits |= nullSafe.get(i) ? 0 : 1L << i;
    }
    this.strict = bits;
  }

  /** Whether keys of some types fit. */
  static boolean takes(List<DataType> types) {
    return types.size() > 1
        && types.size() <= Long.SIZE
        && types.stream().allMatch(type -> type.layout() == Layout.LONG);
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    long[] given = new long[Math.multiplyExact(rows, width)];
    for (int i = 0; i < columns.length; i++) {
      spread((LongColumn) columns[i], i, rows, given);
    }
    guess(given, rows, ids);
    for (int row = 0, at = 0; row < rows; row++, at += width) {
      if (ids[row] < 0 && (given[at + width - 1] & strict) == 0) {
        ids[row] = id(given, at, insert);
      }
    }
  }

  /**
   * Writes the numbers of the keys that are in their first slot, {@link #ABSENT} for the others.
   * Nothing branches, so the accesses to memory do not wait for each other.
   */
  private void guess(long[] given, int rows, int[] ids) {
    int mask = slots.length - 1;
    for (int row = 0; row < rows; row++) {
      ids[row] = hash(given, row * width) & mask;
    }
    for (int row = 0; row < rows; row++) {
      ids[row] = slots[ids[row]] - 1;
    }
    for (int i = 0; i < width; i++) {
      for (int row = 0; row < rows; row++) {
        int id = ids[row];
        long difference = keys[(id & ~id >> 31) * width + i] ^ given[row * width + i];
        ids[row] = id | (int) ((difference | -difference) >> 63);
      }
    }
  }

  /** Writes the values of a column into the keys of its rows. */
  private void spread(LongColumn column, int ordinal, int rows, long[] given) {
    long[] values = column.values();
    boolean nullable = column.mayHaveNulls();
    for (int row = 0, at = 0; row < rows; row++, at += width) {
      if (nullable && column.isNull(row)) {
        given[at + width - 1] |= 1L << ordinal;
      } else {
        given[at + ordinal] = values[row];
      }
    }
  }

  private int id(long[] given, int at, boolean insert) {
    int mask = slots.length - 1;
    int slot = hash(given, at) & mask;
    while (slots[slot] != 0) {
      if (same(slots[slot] - 1, given, at)) {
        return slots[slot] - 1;
      }
      slot = (slot + 1) & mask;
    }
    if (!insert) {
      return ABSENT;
    }
    keys = grown(keys, Math.multiplyExact(size + 1, width));
    System.arraycopy(given, at, keys, size * width, width);
    slots[slot] = ++size;
    if (full()) {
      rehash();
    }
    return size - 1;
  }

  private boolean same(int id, long[] given, int at) {
    for (int i = 0; i < width; i++) {
      if (keys[id * width + i] != given[at + i]) {
        return false;
      }
    }
    return true;
  }

  private int hash(long[] longs, int at) {
    long hash = 0;
    for (int i = 0; i < width; i++) {
      hash = Long.rotateLeft((hash ^ longs[at + i]) * ODD, 29);
    }
    return mix(hash);
  }

  private void rehash() {
    enlarge();
    int mask = slots.length - 1;
    for (int id = 0; id < size; id++) {
      int slot = hash(keys, id * width) & mask;
      while (slots[slot] != 0) {
        slot = (slot + 1) & mask;
      }
      slots[slot] = id + 1;
    }
  }

  @Override
  public long sizeBytes() {
    return slots.length * 4L + keys.length * 8L;
  }
}
