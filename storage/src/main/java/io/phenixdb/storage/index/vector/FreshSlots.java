package io.phenixdb.storage.index.vector;

import java.util.Arrays;

/**
 * The slots of vectors that are not yet part of an index's structure, oldest first; every search
 * ranks them exactly. Immutable as far as it reaches: versions share an array that grows at its end
 * alone, so one writer at a time makes the next version of the latest one.
 *
 * <p>A row that is removed leaves its slot here, retired in the store, so that a removal costs O(1)
 * amortized; the slot is freed when it comes out.
 *
 * @param slots the shared array, which counts from {@code from} to {@code to - 1}
 * @param retired how many of them are retired
 */
public record FreshSlots(int[] slots, int from, int to, int retired) {
  private static final int LEAST_CAPACITY = 256;

  /** No slots. */
  public static FreshSlots none() {
    return new FreshSlots(new int[0], 0, 0, 0);
  }

  /** Slots, retired ones too. */
  public int count() {
    return to - from;
  }

  /** Slots that hold a row. */
  public int live() {
    return count() - retired;
  }

  /** With further slots behind. O(added), amortized. */
  public FreshSlots with(int[] added) {
    int held = count();
    int[] all = slots;
    int start = from;
    if (to + added.length > all.length) {
      all = new int[Math.max(LEAST_CAPACITY, 2 * (held + added.length))];
      System.arraycopy(slots, from, all, 0, held);
      start = 0;
    }
    System.arraycopy(added, 0, all, start + held, added.length);
    return new FreshSlots(all, start, start + held + added.length, retired);
  }

  /** With older slots, which all hold a row, in front. */
  public FreshSlots behind(int[] older) {
    if (older.length == 0) {
      return this;
    }
    int[] all = Arrays.copyOf(older, older.length + count());
    System.arraycopy(slots, from, all, older.length, count());
    return new FreshSlots(all, 0, all.length, retired);
  }

  /** The first slots that hold a row, among the first {@code count} slots. */
  public int[] liveAmongFirst(int count, VectorStore store) {
    int[] live = new int[count];
    int found = 0;
    for (int i = from; i < from + count; i++) {
      if (store.rowId(slots[i]) != VectorStore.EMPTY) {
        live[found++] = slots[i];
      }
    }
    return Arrays.copyOf(live, found);
  }

  /**
   * Without the first slots, which are part of the structure now; retired ones among them are
   * freed. The store's writer only.
   */
  public FreshSlots withoutFirst(int count, VectorStore store) {
    return new FreshSlots(slots, from + count, to, retired - freeRetired(from + count, store));
  }

  /**
   * After one of the rows was removed: retires its slot. Once more than half are retired, they come
   * out. The store's writer only.
   */
  public FreshSlots retire(long rowId, int slot, VectorStore store) {
    store.retire(rowId, slot);
    if (2 * (retired + 1) <= count()) {
      return new FreshSlots(slots, from, to, retired + 1);
    }
    int[] live = liveAmongFirst(count(), store);
    freeRetired(to, store);
    return none().with(live);
  }

  private int freeRetired(int end, VectorStore store) {
    int freed = 0;
    for (int i = from; i < end; i++) {
      if (store.rowId(slots[i]) == VectorStore.EMPTY) {
        store.free(slots[i]);
        freed++;
      }
    }
    return freed;
  }

  /** Bytes of memory. */
  public long memoryBytes() {
    return 4L * slots.length;
  }
}
