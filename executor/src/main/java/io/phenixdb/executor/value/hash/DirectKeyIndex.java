package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import java.util.Arrays;

/**
 * A direct-address table for dense LONG keys, such as serial numbers. A lookup takes one access and
 * no hashing.
 */
final class DirectKeyIndex extends KeyIndex {
  private final boolean nullSafe;
  private final long least;

  /** The number of each key. The last place stays absent, and stands for all keys outside. */
  private final int[] numbers;

  private int nullId = ABSENT;

  /**
   * An empty index.
   *
   * @param places how many keys there may be from {@code least} on
   */
  DirectKeyIndex(boolean nullSafe, long least, int places) {
    super(1);
    this.nullSafe = nullSafe;
    this.least = least;
    this.numbers = new int[places + 1];
    Arrays.fill(numbers, ABSENT);
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    LongColumn column = (LongColumn) columns[0];
    boolean nullable = column.mayHaveNulls();
    long[] values = column.values();
    if (insert) {
      for (int row = 0; row < rows; row++) {
        ids[row] = nullable && column.isNull(row) ? addNull() : add(values[row]);
      }
      return;
    }
    for (int row = 0; row < rows; row++) {
      long place = values[row] - least; // wraps around to a large number when it is far away
      ids[row] = place >= 0 & place < numbers.length ? numbers[(int) place] : ABSENT;
    }
    long[] nulls = column.nulls();
    for (int word = 0; nulls != null && word < NullBits.words(rows); word++) {
      for (long bits = nulls[word]; bits != 0; bits &= bits - 1) {
        int row = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        if (row < rows) {
          ids[row] = nullId;
        }
      }
    }
  }

  @Override
  public int find(ColumnVector[] keys, int rows, int[] found, int[] ids) {
    if (nullId != ABSENT) {
      return super.find(keys, rows, found, ids);
    }
    long[] values = ((LongColumn) keys[0]).values();
    long[] nulls = keys[0].nulls();
    int[] table = numbers;
    int last = table.length - 1;
    int count = 0;
    for (int first = 0; first < rows; first += Long.SIZE) {
      long present = nulls == null ? -1 : ~nulls[first >> 6];
      int end = Math.min(rows, first + Long.SIZE);
      // The matches are moved afterwards, so that no step of this loop waits for the one before.
      long matches = 0;
      for (int row = first; row < end; row++) {
        int id = table[place(values[row] - least, last)];
        ids[row] = id;
        matches |= (long) (~id >>> 31) << row;
      }
      for (matches &= present; matches != 0; matches &= matches - 1) {
        int row = first + Long.numberOfTrailingZeros(matches);
        found[count] = row;
        ids[count++] = ids[row];
      }
    }
    return count;
  }

  /** A distance from the least key, or {@code last} when it is not below that. It has no branch. */
  private static int place(long distance, int last) {
    long outside = (distance | last - distance) >> 63;
    return (int) (distance & ~outside | last & outside);
  }

  private int addNull() {
    if (nullSafe && nullId == ABSENT) {
      nullId = size++;
    }
    return nullId;
  }

  private int add(long key) {
    int place = Math.toIntExact(key - least);
    if (numbers[place] == ABSENT) {
      numbers[place] = size++;
    }
    return numbers[place];
  }

  @Override
  public long sizeBytes() {
    return numbers.length * 4L;
  }
}
