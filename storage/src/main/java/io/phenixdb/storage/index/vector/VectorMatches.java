package io.phenixdb.storage.index.vector;

/**
 * The result of a vector search, nearest first. Ties are in a fixed order.
 *
 * @param rowIds at least {@code count} row ids
 * @param distances the exact distances in the index's metric, as {@link Distances#distance} has
 *     them
 * @param vectorsScanned candidates whose estimate was computed
 * @param vectorsRanked candidates whose exact distance was computed
 */
public record VectorMatches(
    long[] rowIds, double[] distances, int count, long vectorsScanned, long vectorsRanked)
    implements RankedMatches<VectorMatches> {
  public static final VectorMatches NONE = new VectorMatches(new long[0], new double[0], 0, 0, 0);

  /** At most this many of the nearest. */
  public VectorMatches first(int size) {
    return new VectorMatches(
        rowIds, distances, Math.min(count, size), vectorsScanned, vectorsRanked);
  }

  @Override
  public VectorMatches select(int[] positions, int size) {
    long[] selectedRows = new long[size];
    double[] selectedDistances = new double[size];
    for (int i = 0; i < size; i++) {
      selectedRows[i] = rowIds[positions[i]];
      selectedDistances[i] = distances[positions[i]];
    }
    return new VectorMatches(selectedRows, selectedDistances, size, vectorsScanned, vectorsRanked);
  }
}
