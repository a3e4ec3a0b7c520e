package io.phenixdb.executor.workload;

import io.phenixdb.planner.statistics.Corrections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Cardinality feedback for one statement, after LEO (Stillger et al., VLDB 2001). Thread-safe.
 *
 * <ol>
 *   <li>The first execution is profiled, and then one every 30 seconds. Bad estimates lead to
 *       proposed corrections.
 *   <li>The next planning uses them. A different plan goes on trial if the observed cost is more
 *       than 1.5 times its estimated cost.
 *   <li>The new plan runs three times. Unless it wins clearly, the old one runs three times too.
 *       The new one is kept if its median time is a tenth lower, and is otherwise reverted.
 * </ol>
 */
public final class PlanLearner {
  private static final long PROFILE_MILLIS = 30_000;
  private static final long PAUSE_AFTER_REVERT_MILLIS = 3_600_000;
  private static final double LEAST_COST = 500_000;
  private static final double WORTH_A_TRIAL = 1.5;
  private static final double CLEAR_WIN = 2;
  private static final double FASTER = 0.9;
  private static final int RUNS = 3;

  private enum Phase {
    SETTLED,
    PROPOSED,
    TRIAL,
    CONTROL
  }

  /** The plan that some corrections lead to. */
  public record Alternative(int shape, double estimatedCost) {}

  /** The end of a trial, with the times of the old plan and the new one. */
  public record Verdict(boolean kept, long oldNanos, long newNanos) {}

  private final Runnable onChange;
  private final Consumer<Verdict> onVerdict;
  private volatile Phase phase = Phase.SETTLED;
  private volatile long nextProfileMillis = Long.MIN_VALUE;

  // Guarded by this.
  private Corrections accepted = Corrections.NONE;
  private Corrections proposed = Corrections.NONE;
  private PlanObservation old = new PlanObservation(0, 0, Corrections.NONE);
  private double newCost;
  private long oldNanos;
  private long newNanos;
  private final List<Long> times = new ArrayList<>();

  /**
   * A learner without corrections.
   *
   * @param onChange called when sessions have to ask for {@link #corrections} again
   */
  public PlanLearner(Runnable onChange, Consumer<Verdict> onVerdict) {
    this.onChange = onChange;
    this.onVerdict = onVerdict;
  }

  /** Whether an execution that starts now is to be profiled and reported. */
  public boolean wantsProfile(long nowMillis) {
    return phase != Phase.SETTLED || nowMillis >= nextProfileMillis;
  }

  /**
   * The corrections to plan with.
   *
   * @param planning plans the statement with some corrections
   */
  public synchronized Corrections corrections(Function<Corrections, Alternative> planning) {
    if (phase == Phase.PROPOSED) {
      phase = Phase.SETTLED; // also if the planning fails
      Alternative other = planning.apply(proposed);
      if (other.shape() == old.shape()) {
        accepted = proposed;
      } else if (old.cost() > WORTH_A_TRIAL * other.estimatedCost()) {
        enter(Phase.TRIAL);
      }
    }
    return phase == Phase.TRIAL ? proposed : accepted;
  }

  /** Takes a profiled execution of a plan that was made with some corrections. */
  public synchronized void executed(
      Corrections used, PlanObservation seen, long nanos, long nowMillis) {
    if (!used.equals(phase == Phase.TRIAL ? proposed : accepted)) {
      return;
    }
    switch (phase) {
      case SETTLED, PROPOSED -> observe(seen, nanos, nowMillis);
      case TRIAL -> {
        newCost = seen.cost();
        newNanos = median(nanos);
        if (old.cost() > CLEAR_WIN * newCost && oldNanos > CLEAR_WIN * newNanos) {
          decide(true, nowMillis);
        } else if (newCost >= old.cost() && newNanos > oldNanos) {
          decide(false, nowMillis);
        } else if (times.size() == RUNS) {
          enter(Phase.CONTROL);
        }
      }
      case CONTROL -> {
        oldNanos = median(nanos);
        if (times.size() == RUNS) {
          decide(newNanos < FASTER * oldNanos, nowMillis);
        }
      }
    }
  }

  /** Takes an execution that failed, for example by its timeout: a plan on trial is reverted. */
  public synchronized void failed(Corrections used, long nanos, long nowMillis) {
    if (phase == Phase.TRIAL && used.equals(proposed)) {
      newNanos = nanos;
      decide(false, nowMillis);
    }
  }

  private void observe(PlanObservation seen, long nanos, long nowMillis) {
    nextProfileMillis = nowMillis + PROFILE_MILLIS;
    if (seen.cost() >= LEAST_COST && !seen.errors().factors().isEmpty()) {
      old = seen;
      oldNanos = nanos;
      proposed = accepted.times(seen.errors());
      enter(Phase.PROPOSED);
    }
  }

  private long median(long nanos) {
    times.add(nanos);
    Collections.sort(times);
    return times.get(times.size() / 2);
  }

  private void decide(boolean keep, long nowMillis) {
    accepted = keep ? proposed : accepted;
    // The new plan may show errors that the old one hid.
    nextProfileMillis = keep ? nowMillis : nowMillis + PAUSE_AFTER_REVERT_MILLIS;
    enter(Phase.SETTLED);
    onVerdict.accept(new Verdict(keep, oldNanos, newNanos));
  }

  private void enter(Phase next) {
    times.clear();
    phase = next;
    onChange.run();
  }
}
