package io.phenixdb.storage.index.key;

import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A test of rows that is made once for each, in the order of their ids, and then remembered as a
 * bit. Merges of keys ask in the order of keys, and where a row ends would be another wait for
 * memory each time. Groups of rows that all pass or all fail, as most do after an UPDATE of a whole
 * table, take no memory. Confined to one thread.
 */
final class MemoizedRowFilter implements LongPredicate {
  private static final int GROUP_BITS = 12;
  private static final int GROUP_ROWS = 1 << GROUP_BITS;
  private static final long[] NONE = new long[GROUP_ROWS / Long.SIZE];
  private static final long[] ALL = new long[GROUP_ROWS / Long.SIZE];

  static {
    Arrays.fill(ALL, -1);
  }

  private final LongPredicate test;
  private final long[] @Nullable [] groups;

  /**
   * No answers yet.
   *
   * @param test always gives the same answer for a row
   * @param below only smaller ids are asked for
   */
  MemoizedRowFilter(LongPredicate test, long below) {
    this.test = test;
    this.groups = new long[Math.toIntExact(below >>> GROUP_BITS) + 1][];
  }

  @Override
  public boolean test(long rowId) {
    long row = rowId - 1; // Ids begin with 1, and so do the pages of a table.
    int number = (int) (row >>> GROUP_BITS);
    long[] group = groups[number];
    if (group == null) {
      group = group((row & -GROUP_ROWS) + 1);
      groups[number] = group;
    }
    return (group[(int) (row >>> 6) & group.length - 1] & 1L << row) != 0;
  }

  private long[] group(long first) {
    long[] passing = new long[GROUP_ROWS / Long.SIZE];
    for (int row = 0; row < GROUP_ROWS; row++) {
      if (test.test(first + row)) {
        passing[row >>> 6] |= 1L << row;
      }
    }
    return Arrays.equals(passing, ALL) ? ALL : Arrays.equals(passing, NONE) ? NONE : passing;
  }
}
