package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.RecallEstimate;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntToDoubleFunction;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/**
 * How far a walk must reach for each accuracy, measured with the graph's own vectors as queries. An
 * accuracy has no level if the tree achieves it at a lower cost. Immutable.
 */
final class ReachCalibration {
  static final ReachCalibration NONE = new ReachCalibration(new Level[100]);

  /** The cost of an estimate during a walk, in one-bit codes that the tree scans. */
  private static final int ESTIMATE_COST = 6;

  /** What a search of the tree spends beside its scan, in the same unit. */
  private static final int TREE_OVERHEAD = 3_000;

  private static final float MAX_REACH = 2;

  /**
   * The walk for one accuracy.
   *
   * @param reach see {@link BeamSearch}
   * @param recall what was measured
   * @param estimates the mean number of codes that it read
   */
  record Level(float reach, double recall, int estimates) {}

  /** By accuracy in percent. */
  private final @Nullable Level[] levels;

  private ReachCalibration(@Nullable Level[] levels) {
    this.levels = levels;
  }

  /** The level for an accuracy below 100, or null. */
  @Nullable Level level(int accuracyPercent) {
    return levels[Math.max(accuracyPercent, 80)];
  }

  boolean isUseful() {
    return Arrays.stream(levels).anyMatch(Objects::nonNull);
  }

  /**
   * Tries growing reaches until each accuracy is promised, or the tree is cheaper.
   *
   * @param firstRecent the first node that was added since the last measurement; the promises must
   *     also hold for these nodes alone, because data may drift
   * @param treeCodes the codes that the tree scans for an accuracy
   */
  static ReachCalibration measure(
      VectorStore store,
      Distance distance,
      Graph graph,
      int firstRecent,
      IntToDoubleFunction treeCodes) {
    Nodes nodes = graph.nodes();
    Sample all = new Sample(store, distance, graph, 0);
    boolean drifted = firstRecent > 0 && (nodes.count() - firstRecent) * 50L >= nodes.count();
    Sample recent = drifted ? new Sample(store, distance, graph, firstRecent) : all;
    @Nullable Level[] levels = new Level[100];
    int accuracy = 80;
    for (float margin = 0.02f; accuracy < 100 && 1 + margin < MAX_REACH; margin *= 1.1f) {
      RecallEstimate ofAll = all.recall(1 + margin);
      RecallEstimate ofRecent = drifted ? recent.recall(1 + margin) : ofAll;
      double cost = (double) ESTIMATE_COST * all.meanEstimates() - TREE_OVERHEAD;
      for (; accuracy < 100; accuracy++) {
        if (!ofAll.promises(accuracy / 100.0) || !ofRecent.promises(accuracy / 100.0)) {
          break;
        } else if (cost < treeCodes.applyAsDouble(accuracy)) {
          levels[accuracy] = new Level(1 + margin, ofAll.mean(), all.meanEstimates());
        }
      }
      if (cost > treeCodes.applyAsDouble(99)) {
        break;
      }
    }
    return new ReachCalibration(levels);
  }

  /** Queries that are drawn from the nodes after some first one. Each walks around its own node. */
  private static final class Sample {
    private final Graph graph;
    private final HeldBackQueries queries;
    private final Map<Integer, Integer> nodeOfSlot = new HashMap<>();
    private final LongAdder estimates = new LongAdder();

    Sample(VectorStore store, Distance distance, Graph graph, int first) {
      this.graph = graph;
      Nodes nodes = graph.nodes();
      SplittableRandom random = new SplittableRandom(nodes.count());
      this.queries =
          HeldBackQueries.draw(
              store,
              distance,
              1,
              HeldBackQueries.wanted(store),
              () -> {
                int node = random.nextInt(first, nodes.count());
                nodeOfSlot.put(nodes.slot(node), node);
                return nodes.slot(node);
              });
    }

    RecallEstimate recall(float reach) {
      estimates.reset();
      return queries.recall(0, queries.count(), () -> search(reach));
    }

    private HeldBackQueries.Search search(float reach) {
      GraphSearch search = graph.newSearch();
      return (query, filter, rows) -> {
        int own = nodeOfSlot.getOrDefault(query.slot(), Nodes.NONE);
        search.walk(query.ranking(), rows.limit(), graph.entries(), reach, own);
        search.rankCandidates(query.ranking(), filter, rows);
        estimates.add(search.estimated());
      };
    }

    /** Of the latest measurement. */
    int meanEstimates() {
      return (int) (estimates.sum() / Math.max(1, queries.count()));
    }
  }
}
