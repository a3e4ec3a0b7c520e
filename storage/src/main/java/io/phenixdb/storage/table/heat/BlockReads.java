package io.phenixdb.storage.table.heat;

import org.jspecify.annotations.Nullable;

/**
 * How often the rows of a block were looked up. Readers count without locks, and may lose a read to
 * each other; the rest is for one thread at a time.
 */
final class BlockReads {
  private final int rows;
  private final CountMemory memory;

  /** A count a row; null as long as there is no memory for them. */
  private volatile byte @Nullable [] counts;

  /** Whether a row was read since it was last looked; seldom written, for all readers share it. */
  private boolean read;

  private long lastMillis;

  /** Reads of all rows; below 0 when they have to be counted again. */
  private long sum;

  /** A block of which no row was looked up since a time. */
  BlockReads(int rows, CountMemory memory, long sinceMillis) {
    this.rows = rows;
    this.memory = memory;
    this.lastMillis = sinceMillis;
  }

  /**
   * Counts reads of a row.
   *
   * @param times how many reads this one stands for
   * @param random other bits each time
   */
  void count(int row, int times, int random) {
    if (!read) {
      read = true;
      if (counts == null) {
        counts = memory.take(rows);
      }
    }
    byte[] all = counts;
    if (all != null) {
      byte before = all[row];
      byte after = before;
      for (int i = 0; i < times; i++) {
        after = ReadCount.next(after, random >>> i);
      }
      if (after != before) {
        all[row] = after;
      }
    }
  }

  /** Takes over what is known from elsewhere. */
  void restore(BlockHeat heat) {
    lastMillis = heat.lastLookupMillis();
    byte[] known = heat.counts();
    long knownSum = sum(known);
    byte[] mine = knownSum == 0 ? null : memory.take(rows);
    if (known != null && mine != null) {
      System.arraycopy(known, 0, mine, 0, rows);
      counts = mine;
      sum = knownSum;
    }
  }

  /** Looks whether it was read since the last call, and notes when that was. */
  void observe(long nowMillis) {
    if (read || lastMillis == 0) {
      read = false;
      lastMillis = nowMillis;
      sum = -1; // Seldom asked for, and many bytes to look at.
    }
  }

  /** Lets each read count half. */
  void halve() {
    byte[] all = counts;
    if (all != null) {
      for (int row = 0; row < all.length; row++) {
        all[row] = ReadCount.half(all[row]);
      }
      sum = sum(all);
      if (sum == 0) {
        forget();
      }
    }
  }

  /** Releases the counts. */
  void forget() {
    memory.give(counts);
    counts = null;
    sum = 0;
  }

  private static long sum(byte @Nullable [] counts) {
    long sum = 0;
    if (counts != null) {
      for (byte count : counts) {
        sum += ReadCount.reads(count);
      }
    }
    return sum;
  }

  byte @Nullable [] counts() {
    return counts;
  }

  /** When a row was looked up last. */
  long lastMillis() {
    return lastMillis;
  }

  /** Reads of all rows. */
  long sum() {
    if (sum < 0) {
      sum = sum(counts);
    }
    return sum;
  }
}
