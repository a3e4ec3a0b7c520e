package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.vector.RankedMatches;

/**
 * Rows whose texts match a query.
 *
 * @param rowIds at least {@code count} row ids
 * @param scores of the rows, in the same order
 */
public record TextMatches(long[] rowIds, double[] scores, int count)
    implements RankedMatches<TextMatches> {
  @Override
  public TextMatches select(int[] positions, int size) {
    long[] selectedRows = new long[size];
    double[] selectedScores = new double[size];
    for (int i = 0; i < size; i++) {
      selectedRows[i] = rowIds[positions[i]];
      selectedScores[i] = scores[positions[i]];
    }
    return new TextMatches(selectedRows, selectedScores, size);
  }
}
