package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.analytics.Answer;
import io.phenixdb.benchmarks.features.Servers.Side;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Times cycles on PhenixDB and a peer, and compares their answers. The systems and sizes take turns
 * round by round, so that a disturbance hits all of them. Confined to one thread.
 */
final class Contest {
  /** The large size is this multiple of the small one. */
  static final int SIZE_FACTOR = 10;

  private static final int MIN_ROUNDS = 4;

  /** Longer trials follow while a time of either system changes, whichever system is faster. */
  private static final int MAX_TRIALS = 3;

  /**
   * What to measure, and how.
   *
   * @param rows the large size
   * @param millis the length of a function's first trial
   * @param only names of groups, or patterns for the names of features; empty for all
   */
  record Settings(int rows, int millis, boolean peers, List<Pattern> only) {
    /** The small and the large size. */
    List<Integer> sizes() {
      return List.of(rows / SIZE_FACTOR, rows);
    }

    /** Whether the selection has more than other groups. Listing the functions needs PostgreSQL. */
    boolean maySelectFunctions() {
      return only.isEmpty()
          || only.stream()
              .map(each -> each.pattern().replaceFirst("/.*", ""))
              .anyMatch(name ->
                  Stream.of(Group.values())
                      .noneMatch(
                          group -> group != Group.FUNCTIONS && group.toString().equals(name)));
    }

    boolean selects(Group group, String feature) {
      return only.isEmpty()
          || only.stream()
              .anyMatch(each ->
                  each.pattern().equals(group.toString())
                      || each.matcher(group + "/" + feature).matches()
                      || each.matcher(feature).matches());
    }
  }

  private final Settings settings;
  private final FeatureReport report;
  private final Function<Side, LongSupplier> clocks;

  /**
   * A contest that takes a new clock of nanoseconds for PhenixDB and for the peer in each trial.
   */
  Contest(Settings settings, FeatureReport report, Function<Side, LongSupplier> clocks) {
    this.clocks = clocks;
    this.settings = settings;
    this.report = report;
  }

  Settings settings() {
    return settings;
  }

  FeatureReport report() {
    return report;
  }

  /**
   * Reports a figure for each selected step, and each failure or different answer.
   *
   * @param cycles with the same steps: PhenixDB's at the small and the large size, and then the
   *     peer's, if there is one
   */
  void run(Group group, List<Cycle> cycles) {
    List<Step> steps = cycles.getFirst().steps();
    List<Integer> timed =
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i).role() == Step.Role.TIMED)
            .filter(i -> settings.selects(group, steps.get(i).name()))
            .boxed()
            .toList();
    try {
      compare(group, steps, cycles.stream().map(Cycle::answers).toList());
      long nanos = TimeUnit.MILLISECONDS.toNanos(settings.millis) * group.timeShare * timed.size();
      int trial = 0;
      do {
        repeat(cycles, nanos << trial);
      } while (++trial < MAX_TRIALS && nanos > 0 && !areStable(cycles, timed));
      timed.forEach(step -> report.add(figure(group, step, cycles)));
    } catch (IllegalStateException e) {
      report.fail(group, String.valueOf(e.getMessage()));
    }
  }

  private static boolean areStable(List<Cycle> cycles, List<Integer> steps) {
    return cycles.stream().allMatch(cycle -> steps.stream().allMatch(cycle::isStable));
  }

  private void compare(Group group, List<Step> steps, List<List<Answer>> answers) {
    for (int peer = 2; peer < answers.size(); peer++) {
      for (int i = 0; i < steps.size(); i++) {
        String name = steps.get(i).name();
        answers
            .get(peer)
            .get(i)
            .difference(answers.get(peer - 2).get(i))
            .ifPresent(difference -> report.fail(group, name + ": " + difference));
      }
    }
  }

  private void repeat(List<Cycle> cycles, long nanos) {
    List<LongSupplier> bySide = Servers.sides(cycles.size() > 2).stream().map(clocks).toList();
    List<Integer> order = IntStream.range(0, cycles.size()).boxed().toList();
    long end = System.nanoTime() + nanos;
    for (int round = 0; round < (nanos == 0 ? 1 : MIN_ROUNDS) || System.nanoTime() < end; round++) {
      order.forEach(i -> cycles.get(i).time(bySide.get(i / 2)));
      order = order.reversed();
    }
  }

  private static Figure figure(Group group, int step, List<Cycle> cycles) {
    double[] micros = cycles.stream().mapToDouble(cycle -> cycle.micros(step)).toArray();
    return new Figure(
        group,
        cycles.getFirst().steps().get(step).name(),
        new Figure.Times(micros[0], micros[1]),
        micros.length > 2 ? new Figure.Times(micros[2], micros[3]) : null);
  }
}
