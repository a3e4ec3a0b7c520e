package io.phenixdb.executor.operator.index;

/** A sum for each of some row ids, in a hash table with linear probing. Confined to one thread. */
final class RowSums {
  /** An upper bound of the memory of one row, also while the table grows. */
  static final int ROW_BYTES = 96;

  /** No row has the id 0, which marks a free slot. */
  private long[] rowIds = new long[1024];

  private double[] sums = new double[rowIds.length];
  private int size;

  /** Takes a row with a number. */
  @FunctionalInterface
  interface Receiver {
    void accept(long rowId, double value);
  }

  void add(long rowId, double value) {
    int slot = slot(rowId);
    sums[slot] += value;
    if (rowIds[slot] == 0) {
      rowIds[slot] = rowId;
      if (++size > rowIds.length / 2) {
        grow();
      }
    }
  }

  /** The sum of a row; 0 if it has none. */
  double get(long rowId) {
    return sums[slot(rowId)];
  }

  void forEach(Receiver receiver) {
    forEach(rowIds, sums, receiver);
  }

  private static void forEach(long[] rowIds, double[] sums, Receiver receiver) {
    for (int slot = 0; slot < rowIds.length; slot++) {
      if (rowIds[slot] != 0) {
        receiver.accept(rowIds[slot], sums[slot]);
      }
    }
  }

  private int slot(long rowId) {
    int mask = rowIds.length - 1;
    int slot = (int) ((rowId * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) & mask;
    while (rowIds[slot] != 0 && rowIds[slot] != rowId) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    long[] oldRowIds = rowIds;
    double[] oldSums = sums;
    rowIds = new long[2 * oldRowIds.length];
    sums = new double[rowIds.length];
    size = 0;
    forEach(oldRowIds, oldSums, this::add);
  }
}
