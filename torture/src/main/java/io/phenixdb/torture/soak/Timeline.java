package io.phenixdb.torture.soak;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** The per-second measurements of a soak test, and their evaluation. Confined to one thread. */
final class Timeline {
  /** The second and the last window of a run are compared. A short run has three windows. */
  private static final double WINDOW_SECONDS = 600;

  private static final double MIN_RATE = 0.9;
  private static final double MAX_GROWTH = 1.25;
  private static final int PLOTTED_POINTS = 360;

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

  /** The values of an interval, whose times count from the start of the run. */
  private record Sample(double fromSeconds, double toSeconds, double[] values) {
    double get(Measure measure) {
      return values[measure.ordinal()];
    }

    double seconds() {
      return toSeconds - fromSeconds;
    }
  }

  private final List<Sample> samples = new ArrayList<>();

  /** Adds the next interval, with one value for each measure. */
  void add(double seconds, double... values) {
    samples.add(new Sample(lengthSeconds(), lengthSeconds() + seconds, values));
  }

  private double lengthSeconds() {
    return samples.isEmpty() ? 0 : samples.getLast().toSeconds();
  }

  private List<Sample> between(double fromSeconds, double toSeconds) {
    return samples.stream()
        .filter(sample -> sample.toSeconds() > fromSeconds && sample.toSeconds() <= toSeconds)
        .toList();
  }

  private static DoubleSummaryStatistics of(Measure measure, List<Sample> some) {
    return some.stream().mapToDouble(sample -> sample.get(measure)).summaryStatistics();
  }

  /** Weighted by time, because a slow server is sampled less often. */
  private static double mean(Measure measure, List<Sample> some) {
    return some.stream().mapToDouble(sample -> sample.get(measure) * sample.seconds()).sum()
        / some.stream().mapToDouble(Sample::seconds).sum();
  }

  /** The means of the last samples, in one line. */
  String recent(int count) {
    List<Sample> last = samples.subList(samples.size() - count, samples.size());
    return Arrays.stream(Measure.values())
        .map(measure -> measure.title() + " " + Math.round(mean(measure, last)))
        .collect(Collectors.joining(", "));
  }

  /** Judges the run. */
  List<Goal> goals(long liveBytes, boolean oneNode) {
    double window = Math.min(WINDOW_SECONDS, lengthSeconds() / 3);
    List<Sample> early = between(window, 2 * window);
    List<Sample> late = between(lengthSeconds() - window, lengthSeconds());
    if (early.isEmpty()) {
      return List.of(new Goal(false, "the run was too short to judge"));
    }
    double rate =
        mean(Measure.TRANSACTIONS_PER_SECOND, late) / mean(Measure.TRANSACTIONS_PER_SECOND, early);
    List<Goal> goals = new ArrayList<>();
    goals.add(
        new Goal(
            rate >= MIN_RATE, "the final rate is " + (int) (100 * rate) + " % of the early one"));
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
    StringBuilder csv = new StringBuilder("seconds");
    Arrays.stream(Measure.values()).forEach(measure -> csv.append(',').append(measure.title()));
    for (Sample sample : samples) {
      csv.append(String.format(Locale.ROOT, "\n%.1f", sample.toSeconds()));
      Arrays.stream(sample.values())
          .forEach(value -> csv.append(String.format(Locale.ROOT, ",%.1f", value)));
    }
    return csv.append('\n').toString();
  }

  /**
   * One plot for each measure. A point is the maximum of its interval, or the mean for the rate.
   */
  String svg() {
    int step = Math.max(1, Math.ceilDiv(samples.size(), PLOTTED_POINTS));
    List<List<Sample>> intervals = samples.stream().gather(Gatherers.windowFixed(step)).toList();
    Plots plots = new Plots(lengthSeconds());
    for (Measure measure : Measure.values()) {
      plots.add(measure.title(), intervals.stream().map(some -> point(measure, some)).toList());
    }
    return plots.svg();
  }

  private static Plots.Point point(Measure measure, List<Sample> some) {
    return new Plots.Point(
        some.getLast().toSeconds(),
        measure == Measure.TRANSACTIONS_PER_SECOND
            ? mean(measure, some)
            : of(measure, some).getMax());
  }
}
