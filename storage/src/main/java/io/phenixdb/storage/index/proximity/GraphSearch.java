package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.RowRanker;
import io.phenixdb.storage.index.vector.SearchCancellation;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchSeries;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One search, which can be resumed for more rows. Reusable; confined to one thread.
 *
 * <ol>
 *   <li>It fills a {@link Beam}, by a walk or with the nodes of some rows.
 *   <li>It tests the nodes against the filters, best estimate first, and widens the beam until its
 *       width covers k accepted rows. Tombstones and invisible rows are simply rejected.
 *   <li>It ranks accepted rows exactly, until their estimates rule out the rest.
 * </ol>
 */
final class GraphSearch {
  private static final int TESTED = NodeKey.ACCEPTED | NodeKey.DONE;
  private static final int MAX_BATCH = 2048;

  /** A scan begins with this many rows, by their sketches, for each place of its beam. */
  private static final int FIRST_SKETCHED = 5;

  private final Graph graph;
  private final Nodes nodes;
  private final Estimator estimator;
  private final BeamSearch walk;
  private final Beam beam;
  private final RowRanker ranker;
  private final RankedRows ranked = new RankedRows();
  private final long[] testedRows = new long[MAX_BATCH];
  private final int[] testedPlaces = new int[MAX_BATCH];
  private final int[] positions = new int[MAX_BATCH];
  private final long[] pendingRows = new long[Long.SIZE];
  private final float[] pendingEstimates = new float[Long.SIZE];

  private @Nullable SearchSeries series;
  private @Nullable SketchScan sketched;
  private boolean walking;
  private long estimatedBefore;
  private int width;
  private int tested;
  private int accepted;

  /** The first places of the beam, which hold the wanted number of accepted rows. */
  private int covered;

  GraphSearch(Graph graph) {
    this.graph = graph;
    this.nodes = graph.nodes();
    this.estimator = graph.newEstimator();
    this.walk = new BeamSearch(estimator, graph.links().records());
    this.beam = walk.beam();
    this.ranker = new RowRanker(graph.store());
  }

  /** Whether it has served the previous search of a {@linkplain RowFilter#series series}. */
  boolean continues(@Nullable SearchSeries other) {
    return other != null && other.equals(series);
  }

  /** Whether it walks rather than scans. */
  boolean isWalking() {
    return walking;
  }

  /** Nodes that all its searches have visited. */
  long estimated() {
    return estimatedBefore + walk.estimated();
  }

  /** Vectors that it has ranked exactly since it began. */
  int ranked() {
    return ranked.count();
  }

  /** Begins a walk, which leaves out the nodes of some rows. */
  void beginWalk(SearchGoal goal, List<Long> avoided) {
    walking = true;
    Graph.Links links = graph.links();
    int count = nodes.count();

    if (begin(goal, count, links.count())) {
      avoided.forEach(rowId -> walk.avoid(nodes.find(rowId)));
      for (int entry : links.entries()) {
        walk.enter(entry);
      }
    }
  }

  /** Begins a search among some rows, which follows no links. */
  void beginScan(SearchGoal goal, long[] rowIds, double slack) {
    walking = false;
    if (!begin(goal, nodes.count(), 0)) {
      return;
    }
    if (rowIds.length >= SketchScan.MIN_ROWS
        && graph.sketches().fit()
        && estimator instanceof CodeEstimator codes) {
      sketched =
          new SketchScan(rowIds, graph.sketches().lowerBounds(codes.queryCode(), rowIds, slack));
      enter(sketched.take(sketched.boundOf(FIRST_SKETCHED * scanWidth(goal))));
    } else {
      enter(rowIds);
      walk.sortEntered();
    }
  }

  /** Finds the nodes in a loop of its own, so that the cache misses overlap. */
  private void enter(long[] rowIds) {
    int[] found = new int[rowIds.length];
    for (int i = 0; i < found.length; i++) {
      found[i] = nodes.find(rowIds[i]);
    }
    for (int node : found) {
      walk.enter(node);
    }
  }

  private static int scanWidth(SearchGoal goal) {
    return (int)
        Math.min(
            NodeKey.MAX_NODES / FIRST_SKETCHED,
            2L * (goal.nearest().limit() + (long) HeldBackQueries.K));
  }

  /**
   * As {@link #collect} for a scan. The best rows so far decide which sketches can still matter.
   */
  boolean collectScanned(SearchGoal goal) {
    boolean enough = collect(goal, Effort.PLAIN, scanWidth(goal), NodeKey.MAX_NODES);
    if (sketched == null) {
      return enough;
    }
    int last = Math.max(covered, width / 2) - 1;
    enter(
        sketched.take(
            enough && last < beam.size() ? beam.estimate(last) : Float.POSITIVE_INFINITY));
    return collect(goal, Effort.PLAIN, scanWidth(goal), NodeKey.MAX_NODES);
  }

  private boolean begin(SearchGoal goal, int count, int linked) {
    series = goal.filter().series();
    width = 0;
    tested = 0;
    accepted = 0;
    sketched = null;
    ranked.clear();
    estimatedBefore = estimated();
    walk.begin(count, linked);
    return estimator.aim(goal.ranking());
  }

  /**
   * Widens the beam until it covers enough accepted rows. Returns false if that needs more than
   * {@code maxWidth}, or if there are too few.
   */
  boolean collect(SearchGoal goal, Effort effort, int minWidth, double maxWidth) {
    int wanted = Math.max(goal.nearest().limit(), HeldBackQueries.K);
    double needed = Math.max(wanted, Math.max(width, minWidth));
    while (needed <= maxWidth) {
      SearchCancellation.check();
      width = (int) needed;

      walk.advance(width, effort.reach(width));

      int found = 0;
      int end = 0;
      for (; end < beam.size() && found < wanted; end++) {
        found += isAccepted(end, wanted - found, Float.POSITIVE_INFINITY, goal) ? 1 : 0;
      }
      if (found == wanted && end <= width + width / 8) {
        covered = end;
        return true;
      } else if (found < wanted && !beam.canWiden()) {
        return false;
      }
      needed = Math.max(width + 1, end + (wanted - found) / share(goal));
    }
    return false;
  }

  /** The expected share of accepted rows; the filter's own guess counts as one such row. */
  private double share(SearchGoal goal) {
    return (accepted + 1) / (tested + (walking ? 1 / goal.share() : 1));
  }

  private boolean isAccepted(int place, int wanted, float cutoff, SearchGoal goal) {
    if (!beam.has(place, TESTED)) {
      test(
          place,
          (int) Math.min(MAX_BATCH, Math.ceil(Math.max(2, wanted) / share(goal))),
          cutoff,
          goal);
    }
    return beam.has(place, NodeKey.ACCEPTED);
  }

  /** Tests up to this many nodes from a place on, and asks the batch filter once. */
  private void test(int from, int most, float cutoff, SearchGoal goal) {
    int taken = 0;
    for (int place = from;
        place < beam.size() && taken < most && beam.estimate(place) <= cutoff;
        place++) {
      if (!beam.has(place, TESTED)) {
        testedRows[taken] = nodes.rowId(beam.node(place));
        testedPlaces[taken++] = place;
      }
    }
    int count = 0;
    for (int i = 0; i < taken; i++) {
      if (testedRows[i] != VectorStore.EMPTY && goal.filter().accepts(testedRows[i])) {
        positions[count] = count;
        testedRows[count] = testedRows[i];
        testedPlaces[count++] = testedPlaces[i];
      } else {
        beam.mark(testedPlaces[i], NodeKey.DONE);
      }
    }
    int passed =
        count > 0 && goal.asked() instanceof BatchFilter asked
            ? asked.accepted(testedRows, count, positions)
            : count;
    for (int i = 0, next = 0; i < count; i++) {
      boolean passes = next < passed && positions[next] == i;
      next += passes ? 1 : 0;
      beam.mark(testedPlaces[i], passes ? NodeKey.ACCEPTED : NodeKey.DONE);
    }
    tested += taken;
    accepted += passed;
  }

  /** Offers the nearest accepted rows to the goal, and returns whether they are enough. */
  boolean rank(SearchGoal goal, double slack) {
    NearestRows nearest = goal.nearest();
    ranked.offerTo(goal);
    for (int place = 0; ; ) {
      float cutoff = cutoff(goal, slack);
      int missing = Math.max(nearest.limit(), HeldBackQueries.K) - ranked.count();
      int wanted =
          Math.clamp(
              Math.max(missing, nearest.limit() / 8), ranker.batchSize(), pendingRows.length);
      int count = 0;
      for (; count < wanted && hasCandidate(place, cutoff); place++) {
        if (isAccepted(place, Math.max(wanted - count, nearest.limit() / 4), cutoff, goal)
            && !beam.has(place, NodeKey.DONE)) {
          beam.mark(place, NodeKey.DONE);
          pendingRows[count] = nodes.rowId(beam.node(place));
          pendingEstimates[count++] = beam.estimate(place);
        }
      }
      rankPending(count, goal);
      if (count < wanted) {
        return nearest.complete();
      }
    }
  }

  private boolean hasCandidate(int place, float cutoff) {
    return (place < beam.size() || beam.admit(cutoff, Math.max(Long.SIZE, beam.size())))
        && beam.estimate(place) <= cutoff;
  }

  private float cutoff(SearchGoal goal, double slack) {
    if (!goal.nearest().complete()) {
      return Float.POSITIVE_INFINITY;
    }
    double bound = estimator.squaredDistance(goal.nearest().bound(), goal.ranking());
    return ranked.cutoff(bound, estimator.leastError(bound), slack);
  }

  private void rankPending(int count, SearchGoal goal) {
    double[] ranks = ranker.rank(goal.ranking(), pendingRows, count);
    for (int i = 0; i < count; i++) {
      if (ranks[i] != Double.POSITIVE_INFINITY) {
        goal.nearest().offer(ranks[i], pendingRows[i]);
        ranked.add(
            pendingRows[i],
            ranks[i],
            pendingEstimates[i] - estimator.squaredDistance(ranks[i], goal.ranking()));
      }
    }
  }
}
