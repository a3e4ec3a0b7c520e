package io.phenixdb.storage.index.proximity;

import java.util.Arrays;

/**
 * Rows that wait to become nodes, oldest first. Immutable as far as it reaches: versions share
 * arrays that only grow at their end, so one writer at a time derives from the latest version.
 */
final class Backlog {
  static final Backlog EMPTY = new Backlog(new int[0], new long[0], 0, 0);

  private final int[] slots;
  private final long[] rowIds;
  private final int from;
  private final int to;

  private Backlog(int[] slots, long[] rowIds, int from, int to) {
    this.slots = slots;
    this.rowIds = rowIds;
    this.from = from;
    this.to = to;
  }

  int count() {
    return to - from;
  }

  int slot(int place) {
    return slots[from + place];
  }

  long rowId(int place) {
    return rowIds[from + place];
  }

  int[] copyOfSlots() {
    return Arrays.copyOfRange(slots, from, to);
  }

  /** With further rows behind; {@code addedRowIds} may be longer. O(added), amortized. */
  Backlog with(int[] addedSlots, long[] addedRowIds) {
    int added = addedSlots.length;
    if (to + added > slots.length) {
      int end = to + count() + added;
      return new Backlog(
              Arrays.copyOfRange(slots, from, end),
              Arrays.copyOfRange(rowIds, from, end),
              0,
              count())
          .with(addedSlots, addedRowIds);
    }
    System.arraycopy(addedSlots, 0, slots, to, added);
    System.arraycopy(addedRowIds, 0, rowIds, to, added);
    return new Backlog(slots, rowIds, from, to + added);
  }

  Backlog withoutFirst(int count) {
    return count == count() ? EMPTY : new Backlog(slots, rowIds, from + count, to);
  }

  long memoryBytes() {
    return (long) slots.length * (Integer.BYTES + Long.BYTES);
  }
}
