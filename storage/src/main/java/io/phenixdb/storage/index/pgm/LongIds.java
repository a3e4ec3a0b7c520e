package io.phenixdb.storage.index.pgm;

/**
 * A hash table from longs to ids that are not negative. Entries are added and changed, never
 * removed. Confined to one thread.
 */
public final class LongIds {
  /** Pairs of a key and its id + 1, which share a cache line; 0 where there is no entry. */
  private long[] slots = new long[32];

  private int size;

  /** The id of a key, or -1. */
  public int get(long key) {
    return (int) slots[place(key) + 1] - 1;
  }

  /** Sets the id of a key. */
  public void put(long key, int id) {
    set(place(key), key, id);
  }

  /** Sets the id of a key that has none, and returns the id that it had, or -1. */
  public int putIfAbsent(long key, int id) {
    int at = place(key);
    int known = (int) slots[at + 1] - 1;
    if (known < 0) {
      set(at, key, id);
    }
    return known;
  }

  /** Bytes of memory. */
  public long memoryBytes() {
    return 8L * slots.length;
  }

  /** The hash is the upper bits of a product, so growing writes the new table in order. */
  private int place(long key) {
    int mask = slots.length - 1;
    int at = (int) (key * 0x9E3779B97F4A7C15L >>> Long.numberOfLeadingZeros(mask)) & ~1;
    while (slots[at + 1] != 0 && slots[at] != key) {
      at = at + 2 & mask;
    }
    return at;
  }

  private void set(int at, long key, int id) {
    size += slots[at + 1] == 0 ? 1 : 0;
    slots[at] = key;
    slots[at + 1] = id + 1L;
    if (size * 10L > slots.length * 3L) {
      grow();
    }
  }

  private void grow() {
    long[] old = slots;
    slots = new long[Math.multiplyExact(old.length, 2)];
    for (int from = 0; from < old.length; from += 2) {
      if (old[from + 1] != 0) {
        int to = place(old[from]);
        slots[to] = old[from];
        slots[to + 1] = old[from + 1];
      }
    }
  }
}
