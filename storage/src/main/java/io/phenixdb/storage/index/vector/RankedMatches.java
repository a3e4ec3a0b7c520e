package io.phenixdb.storage.index.vector;

/**
 * The rows that a search has found, with the distance or score of each.
 *
 * @param <M> the kind of result
 */
public interface RankedMatches<M extends RankedMatches<M>> {
  /** At least {@link #count} row ids. */
  long[] rowIds();

  /** The number of rows. */
  int count();

  /** The matches at the first {@code size} of some positions. */
  M select(int[] positions, int size);
}
