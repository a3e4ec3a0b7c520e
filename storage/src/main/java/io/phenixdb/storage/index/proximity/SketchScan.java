package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.KeySelection;
import java.util.Arrays;

/** The rows of a large set that a search has not yet estimated from their codes. For one search. */
final class SketchScan {
  /** Below this size, estimating all rows from their codes costs little more. */
  static final int MIN_ROWS = 1_024;

  private static final int SAMPLE_STRIDE = 8;

  private final long[] rowIds;

  /** NaN once a row is taken. */
  private final float[] lowerBounds;

  SketchScan(long[] rowIds, float[] lowerBounds) {
    this.rowIds = rowIds;
    this.lowerBounds = lowerBounds;
  }

  /** A squared distance that about this many rows may be within. */
  float boundOf(int count) {
    long[] sample = new long[rowIds.length / SAMPLE_STRIDE];
    int place = count / SAMPLE_STRIDE;
    if (place >= sample.length) {
      return Float.POSITIVE_INFINITY;
    }
    Arrays.setAll(sample, i -> KeySelection.key(lowerBounds[i * SAMPLE_STRIDE], i));
    KeySelection.smallest(sample, sample.length, place + 1);
    return KeySelection.value(sample[place]);
  }

  /** Takes the rows that may be within a squared distance. */
  long[] take(float bound) {
    long[] taken = new long[MIN_ROWS];
    int count = 0;
    for (int i = 0; i < rowIds.length; i++) {
      if (lowerBounds[i] <= bound) {
        lowerBounds[i] = Float.NaN;
        taken = count < taken.length ? taken : Arrays.copyOf(taken, 2 * count);
        taken[count++] = rowIds[i];
      }
    }
    return Arrays.copyOf(taken, count);
  }
}
