package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The figures of a run, each printed when it is taken, and their summary. Confined to one thread.
 */
final class FeatureReport {
  private static final Goal MEAN_GOAL = Goal.atMost(0.7);
  private static final int WORST_SHOWN = 25;
  private static final int MAX_MESSAGE_LENGTH = 400;

  private final PrintWriter out;
  private final List<Figure> figures = new ArrayList<>();
  private final Set<String> failures = new LinkedHashSet<>();

  FeatureReport(PrintWriter out) {
    this.out = out;
  }

  void add(Figure figure) {
    if (figures.isEmpty()) {
      printHeading();
    }
    figures.add(figure);
    print(figure);
  }

  /** Notes an error or a different answer, which fails the run. */
  void fail(Group group, String message) {
    String line = "FAILED " + group + "/" + shortened(message);
    if (failures.add(line)) {
      out.println(line);
      out.flush();
    }
  }

  /** Notes a call that cannot be timed, which does not fail the run. */
  void skip(Group group, String message) {
    out.println("skipped " + group + "/" + shortened(message));
  }

  private static String shortened(String message) {
    return message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)).replace('\n', ' ');
  }

  boolean isEmpty() {
    return figures.isEmpty() && failures.isEmpty();
  }

  boolean hasFailures() {
    return !failures.isEmpty();
  }

  private void printHeading() {
    out.printf(
        "%10s %10s %10s %10s %7s %6s  %s%n",
        "small us", "large us", "peer small", "peer large", "ratio", "growth", "feature");
  }

  private void print(Figure figure) {
    out.printf(
        Locale.ROOT, "%10.0f %10.0f ", figure.own().smallMicros(), figure.own().largeMicros());
    if (figure.peer() instanceof Figure.Times peer) {
      out.printf(
          Locale.ROOT,
          "%10.0f %10.0f %7.2f",
          peer.smallMicros(),
          peer.largeMicros(),
          figure.worstRatio());
    } else {
      out.printf("%10s %10s %7s", "-", "-", "-");
    }
    out.printf(
        Locale.ROOT,
        " %6.2f  %s/%s%s%s%n",
        figure.growth(),
        figure.group(),
        figure.name(),
        figure.isSlow() ? "  SLOW" : "",
        figure.growsFast() ? "  GROWS" : "");
    out.flush();
  }

  /** Prints the worst gaps, the figures of each group and the failures. */
  void summarize() {
    List<Figure> slow =
        figures.stream()
            .filter(Figure::isSlow)
            .sorted(Comparator.comparingDouble(Figure::worstRatio).reversed())
            .limit(WORST_SHOWN)
            .toList();
    if (!slow.isEmpty()) {
      out.printf("%nThe worst gaps:%n");
      printHeading();
      slow.forEach(this::print);
    }
    out.printf(
        "%n%-22s %8s %6s %14s %6s %6s%n",
        "group", "features", "alone", "geometric mean", "SLOW", "GROWS");
    for (Group group : Group.values()) {
      printTotals(
          group.toString(), figures.stream().filter(each -> each.group() == group).toList());
    }
    printTotals("all beside PostgreSQL", besidePostgres());
    failures.forEach(out::println);
    out.flush();
  }

  private List<Figure> besidePostgres() {
    return figures.stream()
        .filter(each -> each.peer() != null && each.group().peer.equals(Group.FUNCTIONS.peer))
        .toList();
  }

  private void printTotals(String name, List<Figure> some) {
    if (!some.isEmpty()) {
      double mean = geometricMean(some);
      out.printf(
          Locale.ROOT,
          "%-22s %8d %6d %14s %6d %6d%n",
          name,
          some.size(),
          some.stream().filter(each -> each.peer() == null).count(),
          Double.isNaN(mean) ? "-" : String.format(Locale.ROOT, "%.2f", mean),
          some.stream().filter(Figure::isSlow).count(),
          some.stream().filter(Figure::growsFast).count());
    }
  }

  private static double geometricMean(List<Figure> some) {
    return Math.exp(
        some.stream()
            .filter(each -> each.peer() != null)
            .mapToDouble(each -> Math.log(each.meanRatio()))
            .average()
            .orElse(Double.NaN));
  }

  /** All figures with their goals, for the JSON report. */
  List<Measurement> measurements() {
    List<Measurement> all = new ArrayList<>();
    for (Figure figure : figures) {
      String name = figure.group() + "/" + figure.name();
      all.addAll(times(name, SqlEngines.PHENIX, figure.own()));
      all.add(ratio(name + ", growth", figure.growth(), Goal.atMost(Figure.MAX_GROWTH)));
      if (figure.peer() instanceof Figure.Times peer) {
        all.addAll(times(name, figure.group().peer, peer));
        all.add(ratio(name + ", ratio", figure.worstRatio(), Goal.atMost(figure.group().maxRatio)));
      }
    }
    if (!besidePostgres().isEmpty()) {
      all.add(
          ratio("geometric mean beside PostgreSQL", geometricMean(besidePostgres()), MEAN_GOAL));
    }
    return all;
  }

  private static List<Measurement> times(String name, String engine, Figure.Times times) {
    return List.of(
        Measurement.single(name + ", small", engine, times.smallMicros(), "us"),
        Measurement.single(name + ", large", engine, times.largeMicros(), "us"));
  }

  private static Measurement ratio(String name, double value, Goal goal) {
    return Measurement.single(name, SqlEngines.PHENIX, value, "x").withGoal(goal);
  }
}
