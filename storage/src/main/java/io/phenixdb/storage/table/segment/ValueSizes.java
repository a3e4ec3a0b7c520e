package io.phenixdb.storage.table.segment;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The approximate size of each value of a column in a block: exact for the outliers, and the mean
 * of the others for the rest. It takes at most 0.2 % of the size of the values. Immutable.
 */
final class ValueSizes implements IntUnaryOperator {
  private static final int MIN_OUTLIER_BYTES = 4096;

  private final int meanBytes;
  private final int[] outlierRows;
  private final int[] outlierBytes;

  ValueSizes(IntUnaryOperator exact, int rows) {
    int[] sizes = IntStream.range(0, rows).map(exact).toArray();
    this.outlierRows =
        IntStream.range(0, rows).filter(row -> sizes[row] >= MIN_OUTLIER_BYTES).toArray();
    this.outlierBytes = Arrays.stream(outlierRows).map(row -> sizes[row]).toArray();
    this.meanBytes =
        (int) Arrays.stream(sizes).filter(size -> size < MIN_OUTLIER_BYTES).average().orElse(0);
  }

  @Override
  public int applyAsInt(int row) {
    int outlier = Arrays.binarySearch(outlierRows, row);
    return outlier < 0 ? meanBytes : outlierBytes[outlier];
  }
}
