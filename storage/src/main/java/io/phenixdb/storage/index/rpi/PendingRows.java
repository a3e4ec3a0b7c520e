package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.Arrays;

/**
 * Vectors that look near enough and wait to be ranked together, or for a {@link BatchFilter} to be
 * asked about their rows before. Reused between searches; confined to one thread.
 */
final class PendingRows {
  private static final int CAPACITY = 256;

  private long[] rowIds = new long[CAPACITY];
  private int[] slots = new int[CAPACITY];
  private int[] places = new int[CAPACITY];
  private int[] accepted = new int[CAPACITY];
  private int count;

  /**
   * Adds a vector.
   *
   * @param place of its leaf in the order of leaves
   */
  void add(Leaf leaf, int position, int place) {
    add(leaf.rowIds()[position], leaf.slots()[position], place);
  }

  /** As above, for a vector that need not be in a leaf. */
  void add(long rowId, int slot, int place) {
    if (count == rowIds.length) {
      rowIds = Arrays.copyOf(rowIds, 2 * count);
      slots = Arrays.copyOf(slots, 2 * count);
      places = Arrays.copyOf(places, 2 * count);
      accepted = new int[2 * count];
    }
    rowIds[count] = rowId;
    slots[count] = slot;
    places[count++] = place;
  }

  int count() {
    return count;
  }

  /** Asks about all, keeps those that the filter accepts and says how many these are. */
  int keepAccepted(BatchFilter filter) {
    int kept = filter.accepted(rowIds, count, accepted);
    for (int i = 0; i < kept; i++) {
      rowIds[i] = rowIds[accepted[i]];
      slots[i] = slots[accepted[i]];
      places[i] = places[accepted[i]];
    }
    count = kept;
    return kept;
  }

  long rowId(int position) {
    return rowIds[position];
  }

  /** The row ids, as many as {@link #count}. */
  long[] rowIds() {
    return rowIds;
  }

  int slot(int position) {
    return slots[position];
  }

  int place(int position) {
    return places[position];
  }

  void clear() {
    count = 0;
  }
}
