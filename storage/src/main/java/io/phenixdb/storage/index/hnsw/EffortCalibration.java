package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;

/**
 * The effort that searches for ten rows have needed for a recall.
 *
 * @param efforts by position in {@link #ACCURACIES}; {@link #SCAN} where a scan is cheaper
 * @param recalls what was measured with them, by the same position; NaN before any measurement
 */
record EffortCalibration(int[] efforts, double[] recalls) {
  /** Recalls in percent that are measured; others use the next higher one. */
  static final int[] ACCURACIES = {80, 90, 95, 99};

  /** The effort that no walk has: every vector is ranked. */
  static final int SCAN = Integer.MAX_VALUE;

  /** What is assumed before anything was measured: generous. */
  static EffortCalibration assumed() {
    return new EffortCalibration(
        new int[] {64, 100, 160, 400},
        new double[] {Double.NaN, Double.NaN, Double.NaN, Double.NaN});
  }

  /** Writes what was measured. */
  void write(StructureWriter out) throws IOException {
    out.writeInts(efforts, ACCURACIES.length);
    for (double recall : recalls) {
      out.writeDouble(recall);
    }
  }

  /** Reads what was measured. */
  static EffortCalibration read(StructureReader in) {
    int[] efforts = new int[ACCURACIES.length];
    double[] recalls = new double[ACCURACIES.length];
    in.readInts(efforts, efforts.length);
    for (int level = 0; level < recalls.length; level++) {
      recalls[level] = in.readDouble();
    }
    return new EffortCalibration(efforts, recalls);
  }

  /** The effort for a search of {@code k} rows; it grows with them. */
  int effort(int accuracyPercent, int k) {
    int level = level(accuracyPercent);
    if (efforts[level] == SCAN) {
      return SCAN;
    }
    long needed = (long) efforts[level] * Math.max(k, HeldBackQueries.K) / HeldBackQueries.K;
    return (int) Math.min(Integer.MAX_VALUE / 4, Math.max(k, needed));
  }

  /** The recall that was measured with an accuracy's effort, NaN before any measurement. */
  double recall(int accuracyPercent) {
    return recalls[level(accuracyPercent)];
  }

  /** Whether nothing was measured yet. */
  boolean isAssumed() {
    return Double.isNaN(recalls[0]);
  }

  private static int level(int accuracyPercent) {
    int level = 0;
    while (level < ACCURACIES.length - 1 && ACCURACIES[level] < accuracyPercent) {
      level++;
    }
    return level;
  }
}
