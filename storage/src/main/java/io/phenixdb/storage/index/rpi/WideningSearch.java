package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Searches until enough accepted rows are found: a pass over as many leaves as the calibration
 * says, and over more when the filter turned out to accept few; when routing does not find as many,
 * a wider one. Thread-safe; keeps a bounded pool of scratch objects.
 */
final class WideningSearch {
  private static final int POOLED = 32;
  private static final int WIDENING = 4;

  private final VectorStore store;
  private final ColdCodes coldCodes;
  private final ArrayBlockingQueue<TreeSearch> pool = new ArrayBlockingQueue<>(POOLED);

  WideningSearch(VectorStore store, ColdCodes coldCodes) {
    this.store = store;
    this.coldCodes = coldCodes;
  }

  /** Releases scratch objects that no longer fit the tree. */
  void clear() {
    pool.clear();
  }

  /**
   * The nearest rows for a goal that has none yet.
   *
   * @return null when all leaves have been scanned and rows are missing, or when a filter would
   *     have to be asked about too many rows
   */
  @Nullable VectorMatches nearest(
      TreeState state, Calibration calibration, SearchGoal goal, SearchTarget target) {
    TreeSearch search = pool.poll();
    if (search == null || !search.fits(state)) {
      search = new TreeSearch(store, coldCodes, state);
    }
    VectorMatches matches = run(search, state, calibration, goal, target);
    pool.offer(search);
    return matches;
  }

  private static @Nullable VectorMatches run(
      TreeSearch search,
      TreeState state,
      Calibration calibration,
      SearchGoal goal,
      SearchTarget target) {
    int leafCount = state.leafCount();
    double rows = target.rows(goal.nearest().limit());
    LeafNeed need =
        acceptance ->
            calibration.effort(target.accuracyPercent(), rows / acceptance, leafCount).leaves();
    SearchEffort effort =
        calibration
            .effort(target.accuracyPercent(), rows / goal.share(), leafCount)
            .forRows(goal.nearest().limit())
            .widened(target.widening());
    search.start(goal.ranking());
    while (true) {
      TreeSearch.Outcome outcome = search.search(state, goal, effort, need);
      if (outcome == TreeSearch.Outcome.TOO_MANY_ASKED) {
        return null;
      }
      boolean all = effort.leaves() >= leafCount;
      if (goal.nearest().complete() && (outcome == TreeSearch.Outcome.ENOUGH || all)) {
        return goal.nearest().drain(goal.ranking(), search.scanned(), search.ranked());
      }
      if (all) {
        return null;
      }
      effort = wider(effort, leafCount);
      goal.nearest().clear();
    }
  }

  private static SearchEffort wider(SearchEffort effort, int leafCount) {
    int leaves = (int) Math.min(leafCount, effort.leaves() * (long) WIDENING);
    return leaves >= leafCount
        ? new SearchEffort(leafCount, Integer.MAX_VALUE, effort.slack())
        : SearchEffort.of(leaves, effort.slack());
  }
}
