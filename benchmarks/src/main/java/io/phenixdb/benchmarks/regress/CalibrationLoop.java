package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.measure.Operation;
import java.util.Arrays;

/**
 * Work that no change of the database makes faster or slower, and that is like a database's: it
 * allocates, hashes, compares, branches and copies within the processor's caches. A temporary
 * slowdown of the machine affects it equally. It calls nothing whose compiled code the database has
 * a say in. A change to it makes all kept figures void. Confined to one thread.
 */
final class CalibrationLoop implements Operation {
  private static final int SLOTS = 1 << 13;
  private static final int STEPS = 1 << 12;
  private static final int PASSES = 30;

  private record Entry(long key, long[] values) {}

  private final Entry[] table = new Entry[SLOTS];
  private final long[] column = new long[STEPS];
  private long state = 1;

  CalibrationLoop() {
    Arrays.setAll(table, slot -> new Entry(slot, new long[4]));
  }

  @Override
  public void run() {
    for (int pass = 0; pass < PASSES; pass++) {
      for (int step = 0; step < STEPS; step++) {
        column[step] = probe(state + step);
      }
      state += sum();
    }
  }

  private long probe(long number) {
    long key = number * 0x9E3779B97F4A7C15L;
    key = (key ^ (key >>> 31)) * 0xBF58476D1CE4E5B9L;
    int slot = (int) (key >>> 40) & (SLOTS - 1);
    Entry entry = table[slot];
    if ((key & 7) == 0) {
      long[] values = entry.values.clone();
      values[slot & 3] += key;
      table[slot] = new Entry(key, values);
    }
    return entry.key ^ entry.values[0] ^ entry.values[3];
  }

  private long sum() {
    long sum = 0;
    for (long value : column) {
      sum += value >>> 8;
    }
    return sum;
  }
}
