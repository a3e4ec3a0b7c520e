package io.phenixdb.storage.index.key;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * An open-addressing map from long to positive long: one writer, any number of readers without
 * locks, constant time, 16 bytes a slot at a load of at most 5/8.
 *
 * <p>Each key is stored next to its value. The writer stores the key, then the value with release;
 * a reader loads the value with acquire, then the key, and value 0 means an empty slot. Slots are
 * never freed: {@link #put} of a known key replaces the value, removal is a rebuild into a new
 * table by the owner. A table grows before a key would fill it beyond its load, so that the search
 * for an absent key always ends at an empty slot.
 */
public final class LongHashTable {
  private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);

  /** Few: a transaction that changes one row has such a table, too. */
  private static final int MIN_SLOTS = 2;

  private volatile long[] slots = new long[MIN_SLOTS * 2];
  private int size;

  /** The value of a key, or 0. */
  public long get(long key) {
    long[] table = slots;
    int mask = table.length - 2;
    int at = slot(key, mask);
    while (true) {
      long value = (long) SLOT.getAcquire(table, at + 1);
      if (value == 0) {
        return 0;
      }
      if (table[at] == key) {
        return value;
      }
      at = (at + 2) & mask;
    }
  }

  /** Sets the value, which is positive, and returns the one before it or 0. Writer only. */
  public long put(long key, long value) {
    assert value > 0 : value;
    long[] table = slots;
    int mask = table.length - 2;
    int at = slot(key, mask);
    while (true) {
      long old = table[at + 1];
      if (old == 0) {
        break;
      }
      if (table[at] == key) {

        SLOT.setRelease(table, at + 1, value);
        return old;
      }
      at = (at + 2) & mask;
    }
    if ((size + 1) * 16L > table.length * 5L) {
      grow(table, Math.multiplyExact(table.length, 2));
      return put(key, value);
    }
    table[at] = key;
    SLOT.setRelease(table, at + 1, value);
    size++;
    return 0;
  }

  private void grow(long[] table, int length) {
    long[] larger = new long[length];
    int mask = larger.length - 2;
    for (int i = 0; i < table.length; i += 2) {
      if (table[i + 1] != 0) {
        int at = slot(table[i], mask);
        while (larger[at + 1] != 0) {
          at = (at + 2) & mask;
        }
        larger[at] = table[i];
        larger[at + 1] = table[i + 1];
      }
    }
    slots = larger;
  }

  private static int slot(long key, int mask) {
    long hash = key * 0x9E3779B97F4A7C15L;
    hash ^= hash >>> 32;
    return ((int) hash << 1) & mask;
  }

  /** Calls the consumer with each key and value. */
  public void forEach(LongLongConsumer consumer) {
    long[] table = slots;
    for (int i = 0; i < table.length; i += 2) {
      long value = (long) SLOT.getAcquire(table, i + 1);
      if (value != 0) {
        consumer.accept(table[i], value);
      }
    }
  }

  /** Forgets everything. Writer only. */
  public void clear() {
    size = 0;
    slots = new long[MIN_SLOTS * 2];
  }

  /** Receives pairs. */
  @FunctionalInterface
  public interface LongLongConsumer {
    void accept(long key, long value);
  }
}
