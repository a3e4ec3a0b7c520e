package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;

/**
 * How many leaves a search needs for a recall, as measured on the index's own vectors.
 *
 * <p>Measured are searches for ten rows under filters that accept 1, 0.1, 0.01 and 0.001 of the
 * rows at random. A filter that accepts a fraction s makes the k-th accepted row about as far as
 * the (k / s)-th row, so what counts is k / s: the <em>points</em> are 10, 100, 1,000 and 10,000,
 * with the need interpolated between them and growing linearly beyond the last. When the tree has
 * grown since, the need grows with the square root of its leaves.
 *
 * @param leafCount leaves of the tree that was measured; 0 when nothing was measured
 * @param leaves leaves needed, by position in {@link #ACCURACIES} and by point; at least one point
 * @param slacks see {@link SearchEffort#slack}, by position in {@link #ACCURACIES}
 * @param recalls what was measured with the leaves of the first point, by position in {@link
 *     #ACCURACIES}; NaN when nothing was
 */
record Calibration(int leafCount, int[][] leaves, float[] slacks, double[] recalls) {
  /** The recalls, in percent, that are measured; for others the effort lies in between. */
  private static final int[] ACCURACIES = {80, 90, 95, 99};

  /** Most points that are measured. */
  static final int MAX_POINTS = 4;

  /** The recall that a position stands for. */
  static int accuracyPercent(int level) {
    return ACCURACIES[level];
  }

  /** The number of positions. */
  static int levels() {
    return ACCURACIES.length;
  }

  /** What is assumed before anything was measured: generous. */
  static Calibration assumed() {
    int[][] leaves = {{32, 128}, {64, 256}, {96, 384}, {256, 1024}};
    return new Calibration(
        0,
        leaves,
        new float[] {1.2f, 1.2f, 1.2f, 1.8f},
        new double[] {Double.NaN, Double.NaN, Double.NaN, Double.NaN});
  }

  /** Writes what was measured. */
  void write(StructureWriter out) throws IOException {
    int points = leaves[0].length;
    out.writeInt(leafCount);
    out.writeInt(points);
    for (int level = 0; level < ACCURACIES.length; level++) {
      out.writeInts(leaves[level], points);
    }
    out.writeFloats(slacks, ACCURACIES.length);
    for (double recall : recalls) {
      out.writeDouble(recall);
    }
  }

  /** Reads what was measured. */
  static Calibration read(StructureReader in) {
    int leafCount = in.readInt(0, Integer.MAX_VALUE);
    int points = in.readInt(1, MAX_POINTS);
    int[][] leaves = new int[ACCURACIES.length][points];
    float[] slacks = new float[ACCURACIES.length];
    double[] recalls = new double[ACCURACIES.length];
    for (int[] level : leaves) {
      in.readInts(level, points);
    }
    in.readFloats(slacks, slacks.length);
    for (int level = 0; level < recalls.length; level++) {
      recalls[level] = in.readDouble();
    }
    return new Calibration(leafCount, leaves, slacks, recalls);
  }

  /**
   * The effort for a search.
   *
   * @param k rows wanted, divided by the fraction of rows that a filter accepts
   */
  SearchEffort effort(int accuracyPercent, double k, int currentLeafCount) {
    int level = level(accuracyPercent);
    double part = part(level, accuracyPercent);
    double needed = interpolate(leaves[level], k);
    float slack = slacks[level];
    if (part < 1) {
      needed = between(interpolate(leaves[level - 1], k), needed, part);
      slack = (float) between(slacks[level - 1], slack, part);
    }
    if (leafCount > 0 && currentLeafCount > leafCount) {
      needed *= Math.sqrt((double) currentLeafCount / leafCount);
    }
    int bounded = (int) Math.max(1, Math.min(currentLeafCount, Math.ceil(needed)));
    return SearchEffort.of(bounded, slack);
  }

  private static double interpolate(int[] points, double k) {
    double position =
        Math.max(0, Math.log(k / HeldBackQueries.K) / Math.log(HeldBackQueries.POINT_FACTOR));
    int last = points.length - 1;
    if (position >= last) {
      return points[last] * Math.pow(HeldBackQueries.POINT_FACTOR, position - last);
    }
    int below = (int) position;
    double ratio = (double) points[below + 1] / points[below];
    return points[below] * Math.pow(ratio, position - below);
  }

  /** The recall that was measured for an accuracy, or follows for it; NaN when nothing was. */
  double recall(int accuracyPercent) {
    int level = level(accuracyPercent);
    double part = part(level, accuracyPercent);
    return part == 1
        ? recalls[level]
        : 1 - between(1 - recalls[level - 1], 1 - recalls[level], part);
  }

  /**
   * How far an accuracy is on the way from the measured one below to that of a level: where what is
   * missed shrinks by a factor, leaves grow by one.
   */
  private static double part(int level, int accuracyPercent) {
    if (level == 0 || accuracyPercent >= ACCURACIES[level]) {
      return 1;
    }
    double missed = Math.log(100 - ACCURACIES[level - 1]);
    return (missed - Math.log(100 - accuracyPercent))
        / (missed - Math.log(100 - ACCURACIES[level]));
  }

  private static double between(double from, double to, double part) {
    return Math.pow(from, 1 - part) * Math.pow(to, part);
  }

  private static int level(int accuracyPercent) {
    int level = 0;
    while (level < ACCURACIES.length - 1 && ACCURACIES[level] < accuracyPercent) {
      level++;
    }
    return level;
  }
}
