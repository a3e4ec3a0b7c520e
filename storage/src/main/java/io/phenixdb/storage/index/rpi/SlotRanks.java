package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.VectorStore;

/**
 * Finds the slots of a store that has just been filled in the order of its row ids. The slot of a
 * row is then its rank in a bitmap, which stays in the processor's cache where the store's own map
 * does not. Valid until the store removes a row.
 */
final class SlotRanks {
  private final VectorStore store;
  private final long[] bits;

  /** For each word that has a bit, the slot of its first row. */
  private final int[] firstSlots;

  /** Covers the first slots, as long as their row ids ascend and are dense enough. */
  SlotRanks(VectorStore store) {
    this.store = store;
    int end = store.end();
    this.bits = new long[end / Byte.SIZE + 1];
    this.firstSlots = new int[bits.length];
    long previous = -1;
    for (int slot = 0; slot < end; slot++) {
      long rowId = store.rowId(slot);
      if (rowId <= previous || rowId >>> 6 >= bits.length) {
        break;
      }
      int word = (int) (rowId >>> 6);
      if (bits[word] == 0) {
        firstSlots[word] = slot;
      }
      bits[word] |= 1L << rowId;
      previous = rowId;
    }
  }

  /** As {@link VectorStore#find}. */
  int find(long rowId) {
    long word = rowId >>> 6 < bits.length ? bits[(int) (rowId >>> 6)] : 0;
    long bit = 1L << rowId;
    return (word & bit) == 0
        ? store.find(rowId)
        : firstSlots[(int) (rowId >>> 6)] + Long.bitCount(word & bit - 1);
  }
}
