package io.phenixdb.executor.operator.series;

/**
 * The seasonal baseline of a series: the median of the same time in the last five seasons. Rows
 * need not be evenly spaced; a season that has no row near the time is skipped. Confined to one
 * series, whose rows are asked for in their order.
 */
final class SeasonalExpectation {
  private static final int SEASONS = 5;

  private final long[] clock;
  private final double[] values;
  private final long seasonMicros;
  private final int[] rowsBefore = new int[SEASONS];
  private final double[] found = new double[SEASONS];
  private long lastGapMicros;
  private long toleranceMicros;

  /**
   * Over a series.
   *
   * @param clock microseconds of each row, never falling
   */
  SeasonalExpectation(long[] clock, double[] values, long seasonMicros) {
    this.clock = clock;
    this.values = values;
    this.seasonMicros = seasonMicros;
  }

  /** The expectation for a row from those before it, or NaN when there is none. */
  double of(int row) {
    long gapMicros = row == 0 ? 0 : clock[row] - clock[row - 1];
    if (gapMicros > 0) {
      toleranceMicros = Math.min(gapMicros, lastGapMicros);
      lastGapMicros = gapMicros;
    }
    int count = 0;
    long time = clock[row];
    for (int season = 0; season < SEASONS && time - clock[0] >= seasonMicros; season++) {
      time -= seasonMicros;
      int nearest = nearest(season, time, row);
      if (Math.abs(clock[nearest] - time) <= toleranceMicros) {
        found[count++] = values[nearest];
      }
    }
    return Medians.of(found, count);
  }

  private int nearest(int season, long time, int row) {
    int before = rowsBefore[season];
    while (clock[before + 1] <= time) {
      before++;
    }
    rowsBefore[season] = before;
    boolean next = before + 1 < row && clock[before + 1] - time < time - clock[before];
    return next ? before + 1 : before;
  }
}
