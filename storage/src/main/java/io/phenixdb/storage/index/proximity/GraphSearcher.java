package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.RowSubset;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchSeries;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how a finished graph answers a search: by a walk, by a scan of the codes of a filter's
 * rows, or not at all. Thread-safe.
 */
final class GraphSearcher {
  /** A walk estimates every unlinked node, so it is not worth starting with more. */
  static final int MAX_UNLINKED = 1 << 15;

  /** The cost of an estimate in a scan, relative to one in a walk. */
  private static final double SCAN_COST = 0.5;

  /** The same in a scan that begins with sketches. */
  private static final double SKETCH_COST = 0.15;

  /** The reach already covers several times a width, so a widening adds this multiple again. */
  private static final int BEYOND_REACH = 3;

  /** A beam may be as wide as this, plus one in this many of all nodes. */
  private static final int FREE_WIDTH = 128;

  private static final int WIDTH_SHARE = 64;

  /** A set of up to this many rows for each wanted one is ranked exactly. */
  private static final int RANKED_PER_ROW = 4;

  private static final int POOLED = 32;

  private final Graph graph;
  private final ReachCalibration calibration;

  /** Idle searches, the latest first. Guarded by itself. */
  private final Deque<GraphSearch> pool = new ArrayDeque<>();

  GraphSearcher(Graph graph, ReachCalibration calibration) {
    this.graph = graph;
    this.calibration = calibration;
  }

  Graph graph() {
    return graph;
  }

  ReachCalibration calibration() {
    return calibration;
  }

  /** The effort of a walk that is expected to need a width, or null if there should be no walk. */
  @Nullable Effort effort(int accuracyPercent, double width) {
    if (!graph.hasLinks()
        || (graph.hasCodes() && graph.unlinked() > MAX_UNLINKED)
        || width > maxWidth()) {
      return null;
    }
    return graph.options().searchEffort() > 0 ? Effort.PLAIN : calibration.effort(accuracyPercent);
  }

  private double maxWidth() {
    return FREE_WIDTH
        + graph.options().searchEffort()
        + (double) graph.nodes().count() / WIDTH_SHARE;
  }

  /** See {@link ProximityIndex#nearest}. */
  @Nullable VectorMatches nearest(
      SearchGoal goal, SearchTarget target, DoubleUnaryOperator treeCodes) {
    int accuracyPercent = target.accuracyPercent();
    int wanted = Math.max(goal.nearest().limit(), HeldBackQueries.K);
    double width = target.rows(wanted) / goal.share();
    Effort effort = effort(accuracyPercent, width);
    double maxWidth =
        goal.asked() == null ? maxWidth() : goal.mostAsked() + graph.options().searchEffort();
    RowSubset scanned = null;
    if (goal.filter() instanceof RowSubset subset) {
      if (subset.size() <= (graph.hasCodes() ? (long) RANKED_PER_ROW * wanted : RowSubset.FEW)) {
        return null;
      }
      double scanCost = SCAN_COST * subset.size();
      boolean beatsTree =
          calibration.effort(accuracyPercent) != null
              || subset.size() <= RowSubset.FEW
              || (graph.hasCodes() && graph.sketches().fit()
                          ? SKETCH_COST * subset.size()
                          : scanCost)
                      * ReachCalibration.ESTIMATE_COST
                  < treeCodes.applyAsDouble(width);
      scanned = graph.hasCodes() && beatsTree ? subset : null;
      maxWidth = effort == null ? 0 : Math.min(maxWidth, effort.widthFor(scanCost));
    }
    effort = width <= maxWidth ? effort : null;
    return effort == null && scanned == null
        ? null
        : run(
            goal,
            new Plan(effort, target, maxWidth, scanned),
            RankedRows.slack(target.rankingAccuracy()));
  }

  /** A walk up to a width, and a scan if that finds too few rows. Either may be missing. */
  private record Plan(
      @Nullable Effort effort, SearchTarget target, double maxWidth, @Nullable RowSubset scanned) {}

  private @Nullable VectorMatches run(SearchGoal goal, Plan plan, double slack) {
    GraphSearch search = take(goal.filter().series());
    long estimatedBefore = search.estimated();
    if (goal.filter().series() instanceof SearchSeries series) {
      if (!search.continues(series)) {
        // Another search has taken the state. A new walk would find other rows than a resumed one.
        for (int limit : series.limits()) {
          SearchGoal earlier = goal.withLimit(limit);
          var _ = collect(search, earlier, plan, slack) && search.rank(earlier, slack);
        }
      }
      series.add(goal.nearest().limit());
    }
    boolean found = collect(search, goal, plan, slack);
    int rankedBefore = search.ranked();
    VectorMatches matches =
        found && search.rank(goal, slack)
            ? goal.nearest()
                .drain(
                    goal.ranking(),
                    search.estimated() - estimatedBefore,
                    search.ranked() - rankedBefore)
            : null;
    goal.nearest().clear();
    synchronized (pool) {
      if (pool.size() < POOLED) {
        pool.addFirst(search);
      }
    }
    return matches;
  }

  /** Walks and then scans, from where the series has got to. */
  private boolean collect(GraphSearch search, SearchGoal goal, Plan plan, double slack) {
    boolean begun = search.continues(goal.filter().series());
    if (plan.effort != null && !begun) {
      search.beginWalk(goal, List.of());
      begun = true;
    }
    if (plan.effort != null
        && search.isWalking()
        && search.collect(goal, plan.effort, minWidth(goal, plan), plan.maxWidth)) {
      return true;
    } else if (plan.scanned == null) {
      return false;
    } else if (!begun || search.isWalking()) {
      search.beginScan(goal, plan.scanned.toArray(), slack);
    }
    return search.collectScanned(goal);
  }

  private int minWidth(SearchGoal goal, Plan plan) {
    int wanted = Math.max(goal.nearest().limit(), HeldBackQueries.K);
    double rows = plan.target.rows(wanted);
    double widened = rows / goal.share() + BEYOND_REACH * (rows - wanted);
    return Math.max(
        graph.options().searchEffort(),
        plan.target.widening() == 1
            ? 0
            : (int) Math.min(widened, Math.max(rows / goal.share(), plan.maxWidth)));
  }

  /** The search that continues a series, or else the one that is least likely to be resumed. */
  private GraphSearch take(@Nullable SearchSeries series) {
    synchronized (pool) {
      for (Iterator<GraphSearch> idle = pool.iterator(); idle.hasNext(); ) {
        GraphSearch search = idle.next();
        if (search.continues(series) || !idle.hasNext()) {
          idle.remove();
          return search;
        }
      }
    }
    return new GraphSearch(graph);
  }
}
