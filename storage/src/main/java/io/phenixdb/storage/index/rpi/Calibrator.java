package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.SplittableRandom;

/**
 * Measures a tree: for vectors of its own, left out of their answers, the recall against the exact
 * answer at growing numbers of leaves, until each target is met with a margin for the sampling
 * error. Runs on all cores; deterministic.
 */
final class Calibrator {
  /** Vectors below which nothing is measured. */
  static final int MIN_VECTORS = 4096;

  /** Accepted rows that a point must have, so that ten of them are a fair sample. */
  private static final int MIN_ACCEPTED = 200;

  /** Queries that are measured under filters. */
  private static final int FILTERED_SAMPLES = 64;

  private static final float[] SLACKS = {1.2f, 1.8f, 2.6f, 4f};

  /** Slack from which a target of 99 is tried: a small one caps the recall. */
  private static final int FIRST_SLACK_FOR_99 = 1;

  private final VectorStore store;
  private final ColdCodes coldCodes;
  private final TreeState state;
  private final Distance distance;
  private final int[] recentSlots;
  private final int points;

  /**
   * A calibrator.
   *
   * @param recentSlots slots of vectors inserted since the tree was built; if there are any, the
   *     targets are met for these as well as for all, since data may drift
   */
  Calibrator(VectorStore store, ColdCodes coldCodes, TreeState state, int[] recentSlots) {
    this.store = store;
    this.recentSlots = recentSlots;
    this.state = state;
    this.coldCodes = coldCodes;
    this.distance = state.space().distance();
    int count = 1;
    for (double accepted = store.size() / (double) HeldBackQueries.POINT_FACTOR;
        count < Calibration.MAX_POINTS && accepted >= MIN_ACCEPTED;
        accepted /= HeldBackQueries.POINT_FACTOR) {
      count++;
    }
    this.points = count;
  }

  /** Measures. */
  Calibration measure() {
    if (store.size() < MIN_VECTORS) {
      return Calibration.assumed();
    }
    Samples samples = samples();
    int[][] leaves = new int[Calibration.levels()][points];
    float[] slacks = new float[Calibration.levels()];
    double[] recalls = new double[Calibration.levels()];
    for (int level = 0; level < Calibration.levels(); level++) {
      double target = Calibration.accuracyPercent(level) / 100.0;
      int slack = Calibration.accuracyPercent(level) >= 99 ? FIRST_SLACK_FOR_99 : 0;
      int needed = leavesFor(samples, 0, target, SLACKS[slack], least(leaves, level, 0));
      while (needed > state.leafCount() && slack + 1 < SLACKS.length) {
        slack++;
        needed = leavesFor(samples, 0, target, SLACKS[slack], least(leaves, level, 0));
      }
      slacks[level] = SLACKS[slack];
      leaves[level][0] = Math.min(needed, state.leafCount());
      SearchEffort effort = SearchEffort.of(leaves[level][0], slacks[level]);
      recalls[level] = samples.all().recall(0, samples.largest(), () -> search(effort)).mean();
      for (int point = 1; point < points; point++) {
        int least = least(leaves, level, point);
        leaves[level][point] =
            Math.min(leavesFor(samples, point, target, SLACKS[slack], least), state.leafCount());
      }
    }
    return new Calibration(state.leafCount(), leaves, slacks, recalls);
  }

  /** A need is not below that of a lower target or of a weaker filter. */
  private static int least(int[][] leaves, int level, int point) {
    int lowerTarget = level == 0 ? 1 : leaves[level - 1][point];
    int weakerFilter = point == 0 ? 1 : leaves[level][point - 1];
    return Math.max(lowerTarget, weakerFilter);
  }

  /** Queries drawn from all vectors and from recent ones. */
  private record Samples(HeldBackQueries all, HeldBackQueries recent) {
    int largest() {
      return Math.max(all.count(), recent.count());
    }
  }

  private Samples samples() {
    int wanted = HeldBackQueries.wanted(store);
    int end = store.end();
    SplittableRandom random = new SplittableRandom(end);
    return new Samples(
        HeldBackQueries.draw(
            store, distance, points, wanted, () -> store.rowId(random.nextInt(end))),
        HeldBackQueries.draw(
            store,
            distance,
            points,
            recentSlots.length == 0 ? 0 : wanted,
            () -> store.rowId(recentSlots[random.nextInt(recentSlots.length)])));
  }

  /**
   * The fewest leaves that reach the recall, to a quarter, or the largest integer when all leaves
   * do not: doubling finds a bracket, which is then narrowed.
   *
   * @param least what is tried first
   */
  private int leavesFor(Samples samples, int point, double target, float slack, int least) {
    int all = state.leafCount();
    int failing = 0;
    int reaching = Math.min(least, all);
    while (!reaches(samples, point, SearchEffort.of(reaching, slack), target)) {
      if (reaching == all) {
        return Integer.MAX_VALUE;
      }
      failing = reaching;
      reaching = (int) Math.min(all, reaching * 2L);
    }
    while (failing >= least && reaching > failing + 1 && reaching > failing * 5 / 4) {
      int middle = (int) Math.round(Math.sqrt((double) failing * reaching));
      middle = Math.max(failing + 1, Math.min(reaching - 1, middle));
      if (reaches(samples, point, SearchEffort.of(middle, slack), target)) {
        reaching = middle;
      } else {
        failing = middle;
      }
    }
    return reaching;
  }

  /** Whether the target is promised for all vectors and for the recent ones alone. */
  private boolean reaches(Samples samples, int point, SearchEffort effort, double target) {
    int limit = point == 0 ? samples.largest() : FILTERED_SAMPLES;
    return samples.all().recall(point, limit, () -> search(effort)).promises(target)
        && samples.recent().recall(point, limit, () -> search(effort)).promises(target);
  }

  private HeldBackQueries.Search search(SearchEffort effort) {
    TreeSearch search = new TreeSearch(store, coldCodes, state);
    return (query, filter, rows) -> {
      search.start(query.ranking());
      SearchGoal goal = SearchGoal.of(query.ranking(), filter, rows);
      search.search(state, goal, effort, acceptance -> effort.leaves());
    };
  }
}
