package io.phenixdb.storage.index.hnsw;

import java.util.Arrays;

/**
 * The nodes that a walk has ranked on upper levels, in their order: each level below begins with
 * them, and none is ranked twice. Confined to one thread.
 */
final class VisitedNodes {
  private int[] slots = new int[256];
  private long[] rowIds = new long[slots.length];
  private double[] ranks = new double[slots.length];
  private int count;

  /** Adds a node with the row that it held before it was ranked. */
  void add(int slot, long rowId, double rank) {
    if (count == slots.length) {
      slots = Arrays.copyOf(slots, 2 * count);
      rowIds = Arrays.copyOf(rowIds, 2 * count);
      ranks = Arrays.copyOf(ranks, 2 * count);
    }
    slots[count] = slot;
    rowIds[count] = rowId;
    ranks[count++] = rank;
  }

  int count() {
    return count;
  }

  int slot(int place) {
    return slots[place];
  }

  long rowId(int place) {
    return rowIds[place];
  }

  double rank(int place) {
    return ranks[place];
  }

  void clear() {
    count = 0;
  }
}
