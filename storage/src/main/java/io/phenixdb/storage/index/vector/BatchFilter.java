package io.phenixdb.storage.index.vector;

/**
 * Decides about many candidates at once, which costs much less a row than one at a time. Unlike a
 * {@link RowFilter} it has not been put to the rows before the search.
 */
public interface BatchFilter {
  /**
   * Writes the positions of the rows that count, ascending.
   *
   * @param rowIds the first {@code count} are rows that the searching transaction sees
   * @param positions has room for {@code count}
   * @return how many count
   */
  int accepted(long[] rowIds, int count, int[] positions);

  /** About the share of all rows that is accepted, above 0. */
  double share();

  /** The number of candidates beyond which finding all accepted rows of a table costs less. */
  default long budget(long tableRows) {
    return budgetOfScan(tableRows);
  }

  /** The {@link #budget} of a filter whose rows are found by a scan. */
  static long budgetOfScan(long tableRows) {
    return 500 + tableRows / 32;
  }
}
