package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.SearchGoal;
import java.util.Arrays;

/**
 * The candidates that a search has ranked exactly. Their errors tell how far an estimate can be
 * trusted for this query, and so when to stop. Reusable; confined to one thread.
 */
final class RankedRows {
  private long[] rowIds = new long[64];
  private double[] ranks = new double[64];
  private int count;
  private int errors;
  private double errorSum;
  private double errorSquares;

  /** The standard errors by which an estimate must exceed the k-th distance to rule a row out. */
  static double slack(int accuracyPercent) {
    return accuracyPercent <= 95 ? 2 : 3;
  }

  void clear() {
    count = 0;
    errors = 0;
    errorSum = 0;
    errorSquares = 0;
  }

  int count() {
    return count;
  }

  /** Notes a row, and by how much its estimate was too high. */
  void add(long rowId, double rank, double error) {
    if (count == ranks.length) {
      rowIds = Arrays.copyOf(rowIds, 2 * count);
      ranks = Arrays.copyOf(ranks, 2 * count);
    }
    rowIds[count] = rowId;
    ranks[count++] = rank;
    if (Double.isFinite(error)) {
      errors++;
      errorSum += error;
      errorSquares += error * error;
    }
  }

  /** Offers the rows to a search that resumes. */
  void offerTo(SearchGoal goal) {
    for (int i = 0; i < count; i++) {
      if (goal.filter().accepts(rowIds[i])) {
        goal.nearest().offer(ranks[i], rowIds[i]);
      }
    }
  }

  /** The largest estimate of a row that may be within a squared distance. */
  float cutoff(double bound, double leastError, double slack) {
    if (errors < 2) {
      return Float.POSITIVE_INFINITY;
    }
    double mean = errorSum / errors;
    double variance = Math.max(0, errorSquares - errors * mean * mean) / (errors - 1);
    return (float) (bound + mean + slack * Math.max(leastError, Math.sqrt(variance)));
  }
}
