package io.phenixdb.storage.index.key;

import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Stretches of consecutive rows whose integer keys ascend, as after a bulk load with a serial key.
 * The row of such a key is computed, so it needs no entry in a hash table. Keys with gaps, such as
 * the part of a load that one shard gets, take a few bits each. One writer, readers without locks.
 */
final class SerialKeys {
  /** Shorter loads are not worth a step of every search. */
  private static final int MIN_ROWS = 256;

  private static final int MAX_STRETCHES = 1 << 10;
  private static final int STRETCH_BYTES = 60;

  /** With larger gaps on average, a bitmap is not much smaller than a hash table. */
  private static final int MAX_MEAN_STEP = 64;

  /** A bitmap is freed only with its last row, so it covers no more keys than this. */
  private static final int MAX_BITMAP_KEYS = 1 << 21;

  /** The number of rows that one step of a sweep looks at. */
  private static final int SWEPT_ROWS = 1 << 14;

  /** Ascending by key, without overlaps. The writer replaces the array and never changes it. */
  private volatile Stretch[] stretches = {};

  private long memoryBytes;

  /** The stretch at which the sweep continues. */
  private int swept;

  /**
   * Consecutive rows.
   *
   * @param gone how many of the first rows the sweep has removed
   * @param keys their offsets from the first key; null if there are no gaps
   */
  private record Stretch(
      long firstKey,
      long lastKey,
      long firstRowId,
      long rows,
      long gone,
      @Nullable KeyBitmap keys) {
    /** The row of a key within the bounds, or 0. */
    long rowId(long key) {
      long rank = keys == null ? key - firstKey : keys.rank((int) (key - firstKey));
      return rank < gone ? 0 : firstRowId + rank;
    }

    /** With more rows, whose keys ascend beyond its own; null if they do not fit its form. */
    @Nullable Stretch with(long[] more, int from, int to) {
      long last = more[to - 1];
      long span = last - firstKey;
      long all = rows + to - from;
      if (keys == null) {
        return span == all - 1 ? new Stretch(firstKey, last, firstRowId, all, gone, null) : null;
      }
      if (span < 0 || span >= Math.min(MAX_BITMAP_KEYS, MAX_MEAN_STEP * all)) {
        return null;
      }
      KeyBitmap larger = keys.withRoomFor((int) span);
      for (int i = from; i < to; i++) {
        larger.append((int) (more[i] - firstKey), (int) rows + i - from);
      }
      return new Stretch(firstKey, last, firstRowId, all, gone, larger);
    }

    long memoryBytes() {
      return STRETCH_BYTES + (keys == null ? 0 : keys.memoryBytes());
    }
  }

  /**
   * Takes the rows from position {@code first} on if they continue or form a stretch that overlaps
   * no other, and otherwise returns false. Writer only.
   *
   * @param loadRows the number of rows in the load that these are part of
   */
  boolean add(long[] keys, int first, long[] rowIds, long loadRows) {
    int end = rowIds.length;
    if (Math.max(end - first, loadRows) < MIN_ROWS || !ascend(keys, first, rowIds)) {
      return false;
    }
    Stretch[] all = stretches;
    int at = firstReaching(all, keys[first]);
    if (at < all.length && all[at].firstKey <= keys[end - 1]) {
      return false;
    }
    if (at > 0
        && all[at - 1].firstRowId + all[at - 1].rows == rowIds[first]
        && all[at - 1].with(keys, first, end) instanceof Stretch longer) {
      splice(at - 1, at, longer);
      return true;
    }
    KeyBitmap gaps = keys[end - 1] - keys[first] == end - first - 1 ? null : KeyBitmap.EMPTY;
    Stretch empty = new Stretch(keys[first], keys[first], rowIds[first], 0, 0, gaps);
    if (all.length < MAX_STRETCHES && empty.with(keys, first, end) instanceof Stretch added) {
      splice(at, at, added);
      return true;
    }
    return false;
  }

  private static boolean ascend(long[] keys, int first, long[] rowIds) {
    for (int i = first + 1; i < rowIds.length; i++) {
      if (keys[i] <= keys[i - 1] || rowIds[i] != rowIds[i - 1] + 1) {
        return false;
      }
    }
    return true;
  }

  /** Replaces the stretches in {@code [from, to)}. */
  private void splice(int from, int to, Stretch... others) {
    Stretch[] all = stretches;
    Stretch[] next = Arrays.copyOf(all, all.length - (to - from) + others.length);
    System.arraycopy(others, 0, next, from, others.length);
    System.arraycopy(all, to, next, from + others.length, all.length - to);
    for (int i = from; i < to; i++) {
      memoryBytes -= all[i].memoryBytes();
    }
    for (Stretch other : others) {
      memoryBytes += other.memoryBytes();
    }
    stretches = next;
  }

  /** The position of the first stretch whose last key is not less than a key. */
  private static int firstReaching(Stretch[] all, long key) {
    int low = 0;
    int high = all.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (all[middle].lastKey < key) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The row of a key if it is accepted, or 0. */
  long find(long key, LongPredicate accepts) {
    Stretch[] all = stretches;
    int at = firstReaching(all, key);
    long rowId = at < all.length && all[at].firstKey <= key ? all[at].rowId(key) : 0;
    return rowId != 0 && accepts.test(rowId) ? rowId : 0;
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
      long gone = Math.clamp(least - old.firstRowId, old.gone, old.rows);
      while (gone < old.rows && budget > 0 && dead.test(old.firstRowId + gone)) {
        gone++;
        budget--;
      }
      if (gone == old.rows) {
        splice(swept, swept + 1);
      } else if (gone > old.gone) {
        splice(
            swept,
            swept + 1,
            new Stretch(old.firstKey, old.lastKey, old.firstRowId, old.rows, gone, old.keys));
      }
      if (budget == 0) {
        return false;
      }
      swept += gone < old.rows ? 1 : 0;
    }
    swept = 0;
    return true;
  }

  /** The sum of {@link KeyDigest#of} over the accepted rows. */
  long digest(LongPredicate accepts) {
    long sum = 0;
    for (Stretch stretch : stretches) {
      long skipped = stretch.keys == null ? stretch.gone : 0;
      for (long offset = skipped; offset <= stretch.lastKey - stretch.firstKey; offset++) {
        long key = stretch.firstKey + offset;
        long rowId = stretch.rowId(key);
        if (rowId != 0 && accepts.test(rowId)) {
          sum += KeyDigest.of(HashShard.hash(key), rowId);
        }
      }
    }
    return sum;
  }

  /** Other threads than the writer may see an older value. */
  long memoryBytes() {
    return memoryBytes;
  }
}
