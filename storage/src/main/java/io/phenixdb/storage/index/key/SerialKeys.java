package io.phenixdb.storage.index.key;

import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * Stretches of rows whose integer keys and row ids both count up by one, as after a bulk load with
 * a serial key. The row of such a key is computed, so it needs no entry in a hash table. One
 * writer, readers without locks.
 */
final class SerialKeys {
  /** Shorter stretches are not worth a step of every search. */
  private static final int MIN_ROWS = 256;

  private static final int MAX_STRETCHES = 1 << 10;
  private static final int STRETCH_BYTES = 44;

  /** The number of rows that one step of a sweep looks at. */
  private static final int SWEPT_ROWS = 1 << 14;

  /** Ascending by key, without overlaps. The writer replaces the array and never changes it. */
  private volatile Stretch[] stretches = {};

  /** The stretch at which the sweep continues. */
  private int swept;

  private record Stretch(long firstKey, long firstRowId, long rows) {
    long lastKey() {
      return firstKey + rows - 1;
    }
  }

  /**
   * Takes the rows from position {@code first} on if they form a stretch, and otherwise returns
   * false. Their first key must be greater than all keys so far. Writer only.
   */
  boolean add(long[] keys, int first, long[] rowIds) {
    Stretch[] old = stretches;
    int rows = rowIds.length - first;
    if (rows < MIN_ROWS || old.length == MAX_STRETCHES || keys[first] > Long.MAX_VALUE - rows) {
      return false;
    }
    for (int i = 1; i < rows; i++) {
      if (keys[first + i] != keys[first] + i || rowIds[first + i] != rowIds[first] + i) {
        return false;
      }
    }
    Stretch added = new Stretch(keys[first], rowIds[first], rows);
    int at = old.length;
    if (at > 0
        && old[at - 1].lastKey() + 1 == added.firstKey
        && old[at - 1].firstRowId + old[at - 1].rows == added.firstRowId) {
      at--;
      added = new Stretch(old[at].firstKey, old[at].firstRowId, old[at].rows + rows);
    }
    Stretch[] next = Arrays.copyOf(old, at + 1);
    next[at] = added;
    stretches = next;
    return true;
  }

  /** The row of a key if it is accepted, or 0. */
  long find(long key, LongPredicate accepts) {
    Stretch[] all = stretches;
    int low = 0;
    int high = all.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Stretch stretch = all[middle];
      if (key < stretch.firstKey) {
        high = middle - 1;
      } else if (key > stretch.lastKey()) {
        low = middle + 1;
      } else {
        long rowId = stretch.firstRowId + (key - stretch.firstKey);
        return accepts.test(rowId) ? rowId : 0;
      }
    }
    return 0;
  }

  /**
   * Removes some of the dead rows that stretches begin with. Writer only.
   *
   * @param least rows with smaller ids are dead
   * @return whether that completed a round over all stretches
   */
  boolean sweep(long least, LongPredicate dead) {
    for (int budget = SWEPT_ROWS; swept < stretches.length; ) {
      Stretch old = stretches[swept];
      long gone = Math.clamp(least - old.firstRowId, 0, old.rows);
      while (gone < old.rows && budget > 0 && dead.test(old.firstRowId + gone)) {
        gone++;
        budget--;
      }
      if (gone > 0) {
        shorten(swept, gone);
      }
      if (budget == 0) {
        return false;
      }
      swept += gone < old.rows ? 1 : 0;
    }
    swept = 0;
    return true;
  }

  private void shorten(int at, long gone) {
    Stretch[] all = stretches;
    Stretch old = all[at];
    Stretch[] next = Arrays.copyOf(all, gone < old.rows ? all.length : all.length - 1);
    if (gone < old.rows) {
      next[at] = new Stretch(old.firstKey + gone, old.firstRowId + gone, old.rows - gone);
    } else {
      System.arraycopy(all, at + 1, next, at, next.length - at);
    }
    stretches = next;
  }

  /** The sum of {@link KeyDigest#of} over the accepted rows. */
  long digest(LongPredicate accepts) {
    long sum = 0;
    for (Stretch stretch : stretches) {
      for (long i = 0; i < stretch.rows; i++) {
        if (accepts.test(stretch.firstRowId + i)) {
          sum += KeyDigest.of(HashShard.hash(stretch.firstKey + i), stretch.firstRowId + i);
        }
      }
    }
    return sum;
  }

  long memoryBytes() {
    return (long) STRETCH_BYTES * stretches.length;
  }
}
