package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.analytics.Answer;
import io.phenixdb.benchmarks.measure.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Steps on one system at one size. They leave the database as they found it, so they can be
 * repeated. Confined to one thread.
 */
final class Cycle {
  /** A time is stable if it changes by less than this factor. */
  private static final double MAX_DRIFT = 1.1;

  private final List<Step> steps;

  /** For each round, the microseconds of each step. */
  private final List<double[]> rounds = new ArrayList<>();

  Cycle(List<Step> steps) {
    this.steps = List.copyOf(steps);
  }

  List<Step> steps() {
    return steps;
  }

  /**
   * Runs the first round, and returns the answer of each step.
   *
   * @throws IllegalStateException if a step fails
   */
  List<Answer> answers() {
    return steps.stream().map(Cycle::run).toList();
  }

  /** Runs a further round, and keeps its times by a clock of nanoseconds. */
  void time(LongSupplier clock) {
    double[] micros = new double[steps.size()];
    for (int i = 0; i < micros.length; i++) {
      if (steps.get(i).role() != Step.Role.CHECK) {
        long start = clock.getAsLong();
        run(steps.get(i));
        micros[i] = (clock.getAsLong() - start) / 1e3;
      }
    }
    rounds.add(micros);
  }

  private static Answer run(Step step) {
    try {
      return step.action().call();
    } catch (Exception e) {
      throw new IllegalStateException(step.name() + ": " + e.getMessage(), e);
    }
  }

  /** The median time of a step in the later half of the rounds. The earlier half is the warm-up. */
  double micros(int step) {
    return median(step, rounds.size() / 2, rounds.size());
  }

  /** Whether {@link #micros} is close to the median of the second quarter of at least 4 rounds. */
  boolean isStable(int step) {
    double before = median(step, rounds.size() / 4, rounds.size() / 2);
    double after = micros(step);
    return Math.max(before, after) <= MAX_DRIFT * Math.min(before, after);
  }

  private double median(int step, int from, int to) {
    return Summary.of(rounds.subList(from, to).stream().mapToDouble(round -> round[step]).toArray())
        .median();
  }
}
