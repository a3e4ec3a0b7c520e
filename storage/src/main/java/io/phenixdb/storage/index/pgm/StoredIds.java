package io.phenixdb.storage.index.pgm;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;

/**
 * A hash table from longs to ids that are not negative, in the memory of a graph, so it may outgrow
 * the heap. Entries are never removed. One writer, any number of readers without locks: a reader
 * sees every entry whose {@link #put} happened before.
 */
final class StoredIds {
  private static final VarHandle INT = ValueLayout.JAVA_INT.varHandle();
  private static final int MIN_CAPACITY = 16;

  private final GraphMemory memory;
  private volatile Table table;
  private int size;

  /** Keys, and behind them id + 1 for each; 0 where there is no entry. */
  private record Table(MemorySegment entries, int capacity) {
    static Table of(GraphMemory memory, int capacity) {
      return new Table(memory.allocate((long) capacity * (Long.BYTES + Integer.BYTES)), capacity);
    }

    long key(int at) {
      return entries.get(ValueLayout.JAVA_LONG, (long) at * Long.BYTES);
    }

    int value(int at) {
      return (int) INT.getAcquire(entries, valueOffset(at));
    }

    private long valueOffset(int at) {
      return (long) capacity * Long.BYTES + (long) at * Integer.BYTES;
    }

    /** Where a key is, or the complement of the free slot where it belongs. */
    int find(long key) {
      int at = (int) ((key * 0x9E3779B97F4A7C15L) >>> 32) & capacity - 1;
      for (; value(at) != 0; at = at + 1 & capacity - 1) {
        if (key(at) == key) {
          return at;
        }
      }
      return ~at;
    }

    void set(int at, long key, int value) {
      entries.set(ValueLayout.JAVA_LONG, (long) at * Long.BYTES, key);
      INT.setRelease(entries, valueOffset(at), value);
    }
  }

  StoredIds(GraphMemory memory) {
    this.memory = memory;
    this.table = Table.of(memory, MIN_CAPACITY);
  }

  /** The id of a key, or -1. */
  int get(long key) {
    Table current = table;
    int at = current.find(key);
    // A free slot is not read again: the writer may have given it to another key by now.
    return at < 0 ? -1 : current.value(at) - 1;
  }

  /** Sets the id of a key. Writer only. */
  void put(long key, int id) {
    if ((size + 1) * 5L > table.capacity * 3L) {
      grow();
    }
    int at = table.find(key);
    size += at < 0 ? 1 : 0;
    table.set(at < 0 ? ~at : at, key, id + 1);
  }

  private void grow() {
    Table old = table;
    Table grown = Table.of(memory, Math.multiplyExact(old.capacity, 2));
    for (int i = 0; i < old.capacity; i++) {
      int value = old.value(i);
      if (value != 0) {
        grown.set(~grown.find(old.key(i)), old.key(i), value);
      }
    }
    table = grown;
  }

  long heapBytes() {
    return GraphMemory.heapBytes(table.entries);
  }
}
