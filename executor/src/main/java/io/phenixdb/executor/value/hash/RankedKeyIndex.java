package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.Arrays;

/**
 * An index of a fixed set of LONG keys: a bitmap over their range with the rank of each word. One
 * access gives a key's presence and rank. It takes two bits for each value of the range.
 */
final class RankedKeyIndex extends KeyIndex {
  /** A word is for 2^5 places. */
  private static final int SHIFT = 5;

  private final long least;
  private final int places;

  /**
   * For 32 places each: a bit a place in the lower half, the number of keys before in the upper.
   */
  private final long[] words;

  /** The number of each key, by its rank. */
  private final int[] numbers;

  /**
   * An index without numbers yet.
   *
   * @param keys all that will be added; NULL is none
   * @param places how many keys there may be from {@code least} on
   */
  RankedKeyIndex(LongColumn keys, long least, int places) {
    super(1);
    this.least = least;
    this.places = places;
    this.words = new long[(places >>> SHIFT) + 1];
    boolean nullable = keys.mayHaveNulls();
    long[] values = keys.values();
    for (int row = 0; row < keys.size(); row++) {
      if (!nullable || !keys.isNull(row)) {
        int place = (int) (values[row] - least);
        words[place >>> SHIFT] |= 1L << (place & 31);
      }
    }
    long count = 0;
    for (int i = 0; i < words.length; i++) {
      int here = Long.bitCount(words[i]);
      words[i] |= count << 32;
      count += here;
    }
    this.numbers = new int[(int) count];
    Arrays.fill(numbers, ABSENT);
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    LongColumn column = (LongColumn) columns[0];
    boolean nullable = column.mayHaveNulls();
    long[] values = column.values();
    for (int row = 0; row < rows; row++) {
      long place = values[row] - least; // wraps around to a large number when it is far away
      int id = ABSENT;
      if (place >= 0 & place < places) {
        long word = words[(int) place >>> SHIFT];
        long bit = 1L << (place & 31);
        if ((word & bit) != 0) {
          int rank = (int) (word >>> 32) + Long.bitCount(word & bit - 1);
          if (insert && numbers[rank] == ABSENT && !(nullable && column.isNull(row))) {
            numbers[rank] = size++;
          }
          id = numbers[rank];
        }
      }
      ids[row] = id;
    }
    for (int row = 0; nullable && row < rows; row++) {
      if (column.isNull(row)) {
        ids[row] = ABSENT;
      }
    }
  }

  @Override
  public int find(ColumnVector[] keys, int rows, int[] found, int[] ids) {
    long[] values = ((LongColumn) keys[0]).values();
    int count = withoutNulls(keys[0], found, sieve(values, rows, found));
    for (int i = 0; i < count; i++) {
      int place = (int) (values[found[i]] - least);
      long word = words[place >>> SHIFT];
      ids[i] = numbers[(int) (word >>> 32) + Integer.bitCount((int) word & (1 << place) - 1)];
    }
    return count;
  }

  /** Writes the positions of the values whose bits are set. */
  private int sieve(long[] values, int rows, int[] found) {
    int count = 0;
    for (int row = 0; row < rows; row++) {
      long place = values[row] - least;
      if (Long.compareUnsigned(place, places) < 0) {
        found[count] = row;
        count += (int) words[(int) place >>> SHIFT] >>> (int) place & 1;
      }
    }
    return count;
  }

  @Override
  public long sizeBytes() {
    return words.length * 8L + numbers.length * 4L;
  }
}
