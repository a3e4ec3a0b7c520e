package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;

/**
 * An index of single keys that fit a long: LONG values, or the bits of DOUBLE values.
 *
 * <p>While the keys are dense, as serial ones are, a key's slot is its offset from a base. A lookup
 * then needs no hash and no comparison. A key outside the range rebuilds the index with a larger
 * range or as a hash table. A hash table checks the density again whenever it is full.
 */
final class LongKeyIndex extends KeyIndex {
  /** Keys lie close together with up to this many places each, and {@link #FREE_PLACES} more. */
  private static final int PLACES_PER_KEY = 6;

  private static final int FREE_PLACES = 256;
  private static final int MOST_PLACES = 1 << 29;

  private final boolean nullSafe;
  private long[] keys = new long[32];
  private int nullId = ABSENT;
  private long least = Long.MAX_VALUE;
  private long most = Long.MIN_VALUE;
  private boolean hashed;

  /** The key of the first slot, unless they are {@link #hashed}. */
  private long origin;

  LongKeyIndex(boolean nullSafe) {
    this.nullSafe = nullSafe;
  }

  /** A hash table with room for this many keys, none of them NULL. */
  LongKeyIndex(int capacity) {
    super(Math.multiplyExact(Integer.highestOneBit(capacity + 16), 4));
    this.nullSafe = false;
    this.keys = new long[capacity + 1];
    this.hashed = true;
  }

  /** The key that has a number. */
  long key(int id) {
    return keys[id];
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    ColumnVector column = columns[0];
    long[] values =
        column instanceof LongColumn longs ? longs.values() : bits((DoubleColumn) column);
    for (int from = 0; from < rows; from += CHUNK_ROWS) {
      int to = Math.min(rows, from + CHUNK_ROWS);
      // First all accesses to memory, which do not wait for each other while nothing branches.
      int unknown = hashed ? guess(values, from, to, ids) : place(values, from, to, ids);
      if (column.mayHaveNulls()) {
        for (int row = from; row < to; row++) {
          int id = ids[row];
          ids[row] = column.isNull(row) ? nullId(insert) : id < 0 ? id(values[row], insert) : id;
        }
      } else if (unknown < 0) {
        for (int row = from; row < to; row++) {
          if (ids[row] < 0) {
            ids[row] = id(values[row], insert);
          }
        }
      }
    }
  }

  /** Writes the numbers of keys that are not hashed; negative when some are absent. */
  private int place(long[] values, int from, int to, int[] ids) {
    int[] table = slots;
    long first = origin;
    int all = 0;
    for (int row = from; row < to; row++) {
      long place = values[row] - first; // wraps around to a large number when it is far away
      ids[row] = Long.compareUnsigned(place, table.length) < 0 ? table[(int) place] - 1 : ABSENT;
      all |= ids[row];
    }
    return all;
  }

  /** Writes the numbers of the keys that are in their first slot; negative when some are not. */
  private int guess(long[] values, int from, int to, int[] ids) {
    int[] table = slots;
    int mask = table.length - 1;
    for (int row = from; row < to; row++) {
      ids[row] = table[mix(values[row]) & mask] - 1;
    }
    int all = 0;
    for (int row = from; row < to; row++) {
      int id = ids[row];
      long difference = keys[id & ~id >> 31] ^ values[row];
      ids[row] = id | (int) ((difference | -difference) >> 63);
      all |= ids[row];
    }
    return all;
  }

  private static long[] bits(DoubleColumn column) {
    long[] out = new long[column.size()];
    for (int i = 0; i < out.length; i++) {
      out[i] = KeyEncoder.bits(column.get(i));
    }
    return out;
  }

  private int nullId(boolean insert) {
    if (nullSafe && nullId == ABSENT && insert) {
      keys = grown(keys, size + 1);
      nullId = size++;
    }
    return nullId;
  }

  /** The number of one key, as {@link #assign} tells it. */
  private int id(long key, boolean insert) {
    int slot = slot(key);
    int id = slot < 0 ? ABSENT : slots[slot] - 1;
    return id == ABSENT && insert ? add(key, slot) : id;
  }

  /** Where a key is or would be; -1 when there is no slot for it. */
  private int slot(long key) {
    if (!hashed) {
      long place = key - origin;
      return Long.compareUnsigned(place, slots.length) < 0 ? (int) place : -1;
    }
    int mask = slots.length - 1;
    int slot = mix(key) & mask;
    while (slots[slot] != 0 && keys[slots[slot] - 1] != key) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private int add(long key, int slot) {
    if (size == keys.length) {
      keys = grown(keys, size + 1);
    }
    keys[size++] = key;
    least = Math.min(least, key);
    most = Math.max(most, key);
    if (slot < 0 || (hashed && full())) {
      layOut(key);
    } else {
      slots[slot] = size;
    }
    return size - 1;
  }

  /** Makes new slots for all keys, with most of the room on the side of the last one. */
  private void layOut(long last) {
    long span = most - least;
    hashed = span < 0 || span > Math.min(MOST_PLACES, (long) PLACES_PER_KEY * size + FREE_PLACES);
    if (hashed) {
      slots = new int[Math.multiplyExact(Integer.highestOneBit(size + 16), 4)];
      fill(keys, nullId);
      return;
    }
    long below = (last == least ? span / 2 : span / 8) + 32;
    long above = (last == most ? span / 2 : span / 8) + 32;
    origin = least - below;
    slots = new int[(int) (below + span + above)];
    for (int id = 0; id < size; id++) {
      if (id != nullId) {
        slots[(int) (keys[id] - origin)] = id + 1;
      }
    }
  }

  @Override
  public long sizeBytes() {
    return slots.length * 4L + keys.length * 8L;
  }
}
