package io.phenixdb.benchmarks.forecast;

import io.phenixdb.benchmarks.forecast.LabelledSeries.Reading;
import io.phenixdb.benchmarks.forecast.LabelledSeries.Window;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;

/** Series of eight weeks, a value each half hour, with one anomaly planted in each but the last. */
final class GeneratedSeries {
  private static final LocalDateTime MONDAY = LocalDateTime.of(2026, 1, 5, 0, 0);
  private static final int DAY = 48;
  private static final int ROWS = 56 * DAY;

  /** Noon of a Wednesday in the fourth week. */
  private static final int ANOMALY = 23 * DAY + DAY / 2;

  private GeneratedSeries() {}

  static List<LabelledSeries> all() {
    Random random = new Random(42);
    double[] walk = {0};
    return List.of(
        series("spike", true, row -> 50 + random.nextGaussian() + (row == ANOMALY ? 9 : 0)),
        series("shift", true, row -> 50 + random.nextGaussian() + (row >= ANOMALY ? 2.5 : 0)),
        series(
            "quiet_working_day",
            true,
            row -> load(row, row / DAY % 7 >= 5 || row / DAY == ANOMALY / DAY, random)),
        series(
            "outage_on_a_trend",
            true,
            row -> row / 100.0 + load(row, false, random) * (row / 4 == ANOMALY / 4 ? 0.3 : 1)),
        series("random_walk", false, row -> walk[0] += random.nextGaussian()));
  }

  private static double load(int row, boolean quiet, Random random) {
    double daylight = Math.max(0, -Math.cos(2 * Math.PI * row / DAY));
    return 20 + (quiet ? 10 : 60) * daylight + 2 * random.nextGaussian();
  }

  /** As in NAB, a window is a tenth of the series, with the anomaly in its middle. */
  private static LabelledSeries series(String name, boolean anomalous, IntToDoubleFunction value) {
    List<Reading> readings = new ArrayList<>();
    for (int row = 0; row < ROWS; row++) {
      readings.add(new Reading(time(row), value.applyAsDouble(row)));
    }
    Window window = new Window(time(ANOMALY - ROWS / 20), time(ANOMALY + ROWS / 20));
    return new LabelledSeries(name, readings, anomalous ? List.of(window) : List.of());
  }

  private static LocalDateTime time(int row) {
    return MONDAY.plusMinutes(30L * row);
  }
}
