package io.phenixdb.executor.monitor.workload;

import io.phenixdb.planner.catalog.statistics.Corrections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Cardinality feedback for one statement, after LEO (Stillger et al., VLDB 2001). Thread-safe.
 *
 * <ol>
 *   <li>The first execution is profiled, and then at most one every 30 seconds. Bad estimates lead
 *       to proposed corrections.
 *   <li>The next planning tries them. They are accepted if the plan stays the same. A different
 *       plan goes on {@link PlanTrial trial} if the old one costs more than 1.5 times as much, both
 *       with the corrected estimates.
 *   <li>When the times of a learned plan leave the range that justified it, it goes on trial
 *       against the plan without corrections.
 * </ol>
 */
public final class PlanLearner {
  private static final long PROFILE_MILLIS = 30_000;

  /** While its time is as usual, only one in this many executions of a statement is profiled. */
  private static final int PROFILE_STRIDE = 8;

  /** A plan that was reverted or not worth a trial is not considered again for so long. */
  private static final long FORGET_MILLIS = 3_600_000;

  /** A cheaper statement takes less time than planning it again. */
  private static final double LEAST_COST = 500_000;

  private static final double WORTH_A_TRIAL = 1.5;
  private static final double SIMILAR_FACTORS = 2;
  private static final int UNUSUAL_RUNS = 3;

  /** A kept plan is tried again when it gets much faster, if its rival took less than this. */
  private static final long CHEAP_RIVAL_NANOS = 100_000_000;

  /** What a learner wants to know of an execution. */
  public enum Interest {
    NONE,
    TIME,
    PROFILE
  }

  /** The plan that some corrections lead to. */
  public record Alternative(int shape, double estimatedCost) {}

  /** The end of a trial, with the times of the old plan and the learned one. */
  public record Verdict(boolean kept, long oldNanos, long newNanos) {}

  private record Proposal(Corrections corrections, PlanTrial.Profiled execution) {
    boolean resembles(Proposal other) {
      return corrections.isWithin(SIMILAR_FACTORS, other.corrections)
          && execution.cost() < WORTH_A_TRIAL * other.execution.cost();
    }
  }

  private final Runnable onChange;
  private final Consumer<Verdict> onVerdict;
  private volatile boolean costly;
  private volatile long nextProfileMillis = Long.MIN_VALUE;

  // Guarded by this.
  private Corrections accepted = Corrections.NONE;
  private @Nullable Proposal proposal;
  private @Nullable Proposal dismissed;
  private @Nullable PlanTrial trial;
  private final Set<Integer> revertedShapes = new HashSet<>();
  private long forgetAtMillis;
  private int runsUntilProfile;
  private long usualNanos;

  // The range of times that justifies the accepted corrections. Guarded by this.
  private long leastNanos;
  private long mostNanos;
  private int unusualRuns;
  private long runsSinceReview;
  private long runsBetweenReviews = UNUSUAL_RUNS;

  /**
   * A learner without corrections.
   *
   * @param onChange called when sessions have to ask for {@link #corrections} again
   */
  public PlanLearner(Runnable onChange, Consumer<Verdict> onVerdict) {
    this.onChange = onChange;
    this.onVerdict = onVerdict;
  }

  /** What is to be reported of an execution that starts now. Cheap statements take no lock. */
  public Interest interest(long nowMillis) {
    return costly || nowMillis >= nextProfileMillis ? lockedInterest(nowMillis) : Interest.NONE;
  }

  private synchronized Interest lockedInterest(long nowMillis) {
    if (trial != null) {
      return trial.isWarmingUp() ? Interest.PROFILE : Interest.TIME;
    }
    boolean due = nowMillis >= nextProfileMillis && (!costly || runsUntilProfile == 0);
    return due ? Interest.PROFILE : Interest.TIME;
  }

  /**
   * The corrections to plan with.
   *
   * @param planning plans the statement with some corrections
   */
  public synchronized Corrections corrections(Function<Corrections, Alternative> planning) {
    if (proposal instanceof Proposal pending) {
      proposal = null;
      dismissed = pending; // Also if the planning fails.
      consider(pending, planning);
    } else if (trial == null && isDueForReview()) {
      review(planning);
    }
    return trial == null ? accepted : trial.turn();
  }

  private void consider(Proposal pending, Function<Corrections, Alternative> planning) {
    Alternative other = planning.apply(pending.corrections());
    if (other.shape() == planning.apply(accepted).shape()) {
      if (accepted.factors().isEmpty()) {
        expect(0, (long) (WORTH_A_TRIAL * usualNanos));
      }
      accepted = pending.corrections();
      dismissed = null;
      onChange.run();
    } else if (pending.execution().cost() > WORTH_A_TRIAL * other.estimatedCost()
        && !revertedShapes.contains(other.shape())) {
      trial = new PlanTrial(accepted, pending.corrections(), other.shape(), pending.execution());
      onChange.run();
    }
  }

  private boolean isDueForReview() {
    return unusualRuns >= UNUSUAL_RUNS && runsSinceReview >= runsBetweenReviews;
  }

  /** Reviews become rarer, because the times of some statements vary with their values. */
  private void review(Function<Corrections, Alternative> planning) {
    runsBetweenReviews *= 4;
    expect(0, (long) (WORTH_A_TRIAL * usualNanos));
    int shape = planning.apply(accepted).shape();
    if (shape != planning.apply(Corrections.NONE).shape()) {
      trial = new PlanTrial(Corrections.NONE, accepted, shape, null);
      onChange.run();
    }
  }

  private void expect(long least, long most) {
    leastNanos = least;
    mostNanos = most;
    unusualRuns = 0;
    runsSinceReview = 0;
  }

  /** Takes a profiled execution of a plan that was made with some corrections. */
  public synchronized void profiled(
      Corrections used, PlanObservation seen, long nanos, long nowMillis) {
    PlanTrial.Profiled execution = new PlanTrial.Profiled(seen.cost(), nanos);
    if (trial != null) {
      advance(trial, trial.warmedUp(used, execution), nowMillis);
    } else if (used.equals(accepted)) {
      nextProfileMillis = nowMillis + PROFILE_MILLIS;
      runsUntilProfile = PROFILE_STRIDE;
      usualNanos = nanos;
      costly = seen.cost() >= LEAST_COST || !accepted.factors().isEmpty();
      if (seen.cost() >= LEAST_COST && !seen.errors().factors().isEmpty()) {
        propose(new Proposal(accepted.times(seen.errors()), execution), nowMillis);
      }
    }
  }

  private void propose(Proposal next, long nowMillis) {
    if (nowMillis >= forgetAtMillis) {
      forgetAtMillis = nowMillis + FORGET_MILLIS;
      dismissed = null;
      revertedShapes.clear();
    }
    if (dismissed == null || !next.resembles(dismissed)) {
      proposal = next;
      onChange.run();
    }
  }

  /** Takes the time of an execution that was not profiled. */
  public synchronized void timed(Corrections used, long nanos, long nowMillis) {
    if (trial != null) {
      advance(trial, trial.timed(used, nanos), nowMillis);
      return;
    }
    runsUntilProfile = nanos > WORTH_A_TRIAL * usualNanos ? 0 : Math.max(0, runsUntilProfile - 1);
    if (!accepted.factors().isEmpty() && used.equals(accepted)) {
      runsSinceReview++;
      unusualRuns = nanos < leastNanos || nanos > mostNanos ? unusualRuns + 1 : 0;
      if (isDueForReview()) {
        usualNanos = nanos;
        onChange.run();
      }
    }
  }

  /** Takes an execution that failed. */
  public synchronized void failed(Corrections used, long nanos, long nowMillis) {
    if (trial != null) {
      advance(trial, trial.failed(used, nanos), nowMillis);
    }
  }

  private void advance(PlanTrial current, @Nullable Verdict verdict, long nowMillis) {
    if (verdict != null) {
      trial = null;
      accepted = current.winner(verdict);
      usualNanos = verdict.kept() ? verdict.newNanos() : verdict.oldNanos();
      if (verdict.kept()) {
        expect(verdict.oldNanos() < CHEAP_RIVAL_NANOS ? usualNanos / 2 : 0, verdict.oldNanos());
        // The new plan may show errors that the old one hid.
        nextProfileMillis = nowMillis;
        runsUntilProfile = 0;
      } else {
        expect(0, (long) (WORTH_A_TRIAL * usualNanos));
        revertedShapes.add(current.challengerShape());
      }
      onVerdict.accept(verdict);
    }
    onChange.run();
  }
}
