package io.phenixdb.storage.table;

import java.util.Arrays;

/** A growing list of row ids. Confined to one thread. */
public final class RowIdList {
  private long[] ids;
  private int count;

  /** An empty list. */
  public RowIdList() {
    this(64);
  }

  /** An empty list with room for this many ids. */
  RowIdList(int capacity) {
    ids = new long[capacity];
  }

  /** Appends an id. */
  public void add(long rowId) {
    if (count == ids.length) {
      ids = Arrays.copyOf(ids, Math.max(64, Math.multiplyExact(count, 2)));
    }
    ids[count++] = rowId;
  }

  /** Number of ids. */
  public int size() {
    return count;
  }

  /** The ids in order; valid until the next one is added. */
  public long[] toArray() {
    return count == ids.length ? ids : Arrays.copyOf(ids, count);
  }
}
