package io.phenixdb.torture.soak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The per-second measurements of a soak test, and their evaluation. Confined to one thread. */
final class Timeline {
  /** A run is judged by its second and its last ninth: ten minutes each of ninety. */
  private static final int PARTS = 9;

  private static final double MIN_RATE = 0.9;
  private static final double MAX_GROWTH = 1.25;
  private static final int PLOT_WIDTH = 900;
  private static final int PLOT_HEIGHT = 100;
  private static final int TITLE_HEIGHT = 30;

  /** The columns of a sample. In a cluster, the node with the greatest value counts. */
  enum Measure {
    TRANSACTIONS_PER_SECOND,
    P99_MS,
    LONGEST_COMMIT_MS,
    HEAP_MIB,
    THREADS,
    OPEN_FILES,
    DISK_MIB;

    String title() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A goal of the run, with the measured value. */
  record Goal(boolean met, String measured) {}

  private final List<double[]> samples = new ArrayList<>();

  /** Adds one value for each measure. */
  void add(double... sample) {
    samples.add(sample);
  }

  private static DoubleSummaryStatistics of(Measure measure, List<double[]> some) {
    return some.stream().mapToDouble(sample -> sample[measure.ordinal()]).summaryStatistics();
  }

  /** The means of the last samples, in one line. */
  String recent(int count) {
    List<double[]> last = samples.subList(samples.size() - count, samples.size());
    return Arrays.stream(Measure.values())
        .map(measure -> measure.title() + " " + Math.round(of(measure, last).getAverage()))
        .collect(Collectors.joining(", "));
  }

  /** Judges the run. */
  List<Goal> goals(long liveBytes, boolean oneNode) {
    int part = samples.size() / PARTS;
    if (part == 0) {
      return List.of(new Goal(false, "the run was too short to judge"));
    }
    List<double[]> early = samples.subList(part, 2 * part);
    List<double[]> late = samples.subList(samples.size() - part, samples.size());
    double rate =
        of(Measure.TRANSACTIONS_PER_SECOND, late).getAverage()
            / of(Measure.TRANSACTIONS_PER_SECOND, early).getAverage();
    List<Goal> goals = new ArrayList<>();
    goals.add(
        new Goal(
            rate >= MIN_RATE,
            "the final rate is " + Math.round(100 * rate) + " % of the early one"));
    // The minimum leaves out garbage and passing work.
    for (Measure level : List.of(Measure.HEAP_MIB, Measure.THREADS, Measure.OPEN_FILES)) {
      long from = Math.round(of(level, early).getMin());
      long to = Math.round(of(level, late).getMin());
      goals.add(
          new Goal(to <= MAX_GROWTH * from, level.title() + " went from " + from + " to " + to));
    }
    long disk = Math.round(of(Measure.DISK_MIB, samples).getMax());
    goals.add(
        new Goal(
            disk <= 2 * (liveBytes >> 20),
            "the disk held " + disk + " MiB for " + (liveBytes >> 20) + " MiB of data"));
    long commit = Math.round(of(Measure.LONGEST_COMMIT_MS, samples).getMax());
    goals.add(new Goal(!oneNode || commit <= 1_000, "the longest commit took " + commit + " ms"));
    return goals;
  }

  String csv() {
    return Stream.concat(
            Stream.of(Arrays.stream(Measure.values()).map(Measure::title)),
            samples.stream()
                .map(sample ->
                    Arrays.stream(sample)
                        .mapToObj(value -> String.format(Locale.ROOT, "%.1f", value))))
        .map(fields -> fields.collect(Collectors.joining(",", "", "\n")))
        .collect(Collectors.joining());
  }

  /** One plot for each measure, from zero to its maximum. */
  String svg() {
    StringBuilder svg = new StringBuilder();
    int bottom = 0;
    for (Measure measure : Measure.values()) {
      bottom += TITLE_HEIGHT + PLOT_HEIGHT;
      double max = Math.max(1, of(measure, samples).getMax());
      svg.append(
          "<text y='%d'>%s, 0 to %d</text><polyline fill='none' stroke='steelblue' points='"
              .formatted(bottom - PLOT_HEIGHT - 5, measure.title(), Math.round(max)));
      for (int i = 0; i < samples.size(); i++) {
        svg.append(
            i * PLOT_WIDTH / samples.size()
                + ","
                + Math.round(bottom - samples.get(i)[measure.ordinal()] / max * PLOT_HEIGHT)
                + " ");
      }
      svg.append("'/>\n");
    }
    return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif'>%n%s</svg>%n"
        .formatted(PLOT_WIDTH, bottom, svg);
  }
}
