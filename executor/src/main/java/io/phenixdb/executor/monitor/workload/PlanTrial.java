package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.catalog.statistics.Corrections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares two plans of a statement by running them in turns, so that warm-up and load affect both
 * alike. The challenger's first execution is a warm-up. Not thread-safe.
 */
final class PlanTrial {
  private static final int ROUNDS = 3;

  /** The challenger's best and median time must be below this share of the incumbent's. */
  private static final double FASTER = 0.8;

  /** A challenger that takes this many times as long is not run again. */
  private static final double HOPELESS = 2;

  /** Times from this length on are hardly affected by noise, and expensive to repeat. */
  private static final long LONG_NANOS = 2_000_000_000L;

  private static final double OVERWHELMING = 10;

  private final Corrections incumbent;
  private final Corrections challenger;
  private final int challengerShape;
  private final List<Long> incumbentNanos = new ArrayList<>();
  private final List<Long> challengerNanos = new ArrayList<>();
  private @Nullable Profiled before;

  /** A profiled execution. */
  record Profiled(double cost, long nanos) {}

  /**
   * A trial that begins with the challenger.
   *
   * @param before the execution of the incumbent that led to the trial; null if the challenger
   *     needs no warm-up
   */
  PlanTrial(
      Corrections incumbent,
      Corrections challenger,
      int challengerShape,
      @Nullable Profiled before) {
    this.incumbent = incumbent;
    this.challenger = challenger;
    this.challengerShape = challengerShape;
    this.before = before;
  }

  /** The corrections of the next execution. */
  Corrections turn() {
    return challengerNanos.size() <= incumbentNanos.size() ? challenger : incumbent;
  }

  Corrections winner(PlanLearner.Verdict verdict) {
    return verdict.kept() ? challenger : incumbent;
  }

  int challengerShape() {
    return challengerShape;
  }

  boolean isWarmingUp() {
    return before != null;
  }

  /** Takes a profiled execution; returns a verdict if there is no need to continue. */
  PlanLearner.@Nullable Verdict warmedUp(Corrections used, Profiled now) {
    Profiled old = before;
    if (old == null || !used.equals(challenger)) {
      return null;
    }
    before = null;
    if (now.nanos() > HOPELESS * old.nanos()
        && (now.cost() >= old.cost() || now.nanos() >= LONG_NANOS)) {
      return new PlanLearner.Verdict(false, old.nanos(), now.nanos());
    }
    boolean overwhelming =
        old.nanos() >= LONG_NANOS
            && old.nanos() > OVERWHELMING * now.nanos()
            && old.cost() > OVERWHELMING * now.cost();
    return overwhelming ? new PlanLearner.Verdict(true, old.nanos(), now.nanos()) : null;
  }

  /** Takes the time of an execution; returns the verdict after the last round. */
  PlanLearner.@Nullable Verdict timed(Corrections used, long nanos) {
    if (before != null || !used.equals(turn())) {
      return null;
    }
    List<Long> times = used.equals(challenger) ? challengerNanos : incumbentNanos;
    times.add(nanos);
    Collections.sort(times);
    if (challengerNanos.size() > incumbentNanos.size()) {
      return null;
    }
    long oldBest = incumbentNanos.getFirst();
    long newBest = challengerNanos.getFirst();
    if (times.size() < ROUNDS && oldBest < LONG_NANOS && newBest < HOPELESS * oldBest) {
      return null;
    }
    long oldMedian = incumbentNanos.get(times.size() / 2);
    long newMedian = challengerNanos.get(times.size() / 2);
    return new PlanLearner.Verdict(
        newBest < FASTER * oldBest && newMedian < FASTER * oldMedian, oldMedian, newMedian);
  }

  /** Takes an execution that failed, for example by its timeout. That ends a challenger. */
  PlanLearner.@Nullable Verdict failed(Corrections used, long nanos) {
    if (!used.equals(challenger)) {
      return timed(used, nanos);
    }
    long oldNanos =
        before != null ? before.nanos() : incumbentNanos.stream().findFirst().orElse(0L);
    return new PlanLearner.Verdict(false, oldNanos, nanos);
  }
}
