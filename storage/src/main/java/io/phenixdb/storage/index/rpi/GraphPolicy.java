package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.proximity.ProximityIndex;
import io.phenixdb.storage.index.proximity.ProximityIndex.Extent;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.RowSubset;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a tree gets a {@link ProximityIndex} beside it. Many long vectors always get its
 * codes, for selective filters. They are linked if the calibration shows that searches scan many
 * leaves, as they do when the vectors form no separate clusters. COLD rows get {@link ColdCodes}.
 *
 * @param size vectors in the index
 */
record GraphPolicy(
    ProximityIndex graph, ColdCodes coldCodes, TreeState tree, Calibration calibration, long size) {
  private static final int MIN_VECTORS = 16_384;

  /** Leaves at an accuracy of 99 from which on a graph is tried. */
  private static final int MIN_LEAVES = 6;

  /** What a search of the tree spends beside its scan, in codes. */
  private static final int TREE_OVERHEAD = 4_000;

  /** What exists is kept until the index has half the size or half the need. */
  private Extent wanted() {
    if (!graph.fitsBudget()) {
      return Extent.NOTHING;
    } else if (graph.searchEffort() > 0 && size > VectorIndex.EXACT_UP_TO) {
      return Extent.LINKS;
    }
    Extent present = graph.extent();
    if (!graph.usesCodes() || size * (present == Extent.NOTHING ? 1 : 2) < MIN_VECTORS) {
      return Extent.NOTHING;
    }
    return leaves(99) * (present == Extent.LINKS ? 2 : 1) >= MIN_LEAVES
        ? Extent.LINKS
        : Extent.CODES;
  }

  private boolean awaitsCalibration() {
    return Double.isNaN(calibration.recall(99)) && size >= Calibrator.MIN_VECTORS;
  }

  /**
   * The graph's answer, or null if the tree should search. A walk ranks its candidates without
   * regard to blocks, so an index of mostly COLD rows prefers the tree.
   */
  @Nullable VectorMatches nearest(SearchGoal goal, SearchTarget target) {
    boolean prefersTree =
        2L * coldCodes.size() > size
            && graph.searchEffort() == 0
            && !(goal.filter() instanceof RowSubset subset && subset.size() <= RowSubset.FEW);
    return prefersTree
        ? null
        : graph.nearest(goal, target, k -> treeCodes(target.accuracyPercent(), k));
  }

  /** The codes that the tree scans for this many rows. */
  private double treeCodes(int accuracyPercent, double k) {
    return (double) calibration.effort(accuracyPercent, k, tree.leafCount()).leaves()
        * size
        / tree.leafCount();
  }

  private int leaves(int accuracyPercent) {
    return calibration.effort(accuracyPercent, HeldBackQueries.K, tree.leafCount()).leaves();
  }

  /** Does a bounded part of the work on graph and codes, once the tree is complete and measured. */
  void maintain(int maxFresh) {
    if (tree.fresh().count() <= maxFresh && !awaitsCalibration()) {
      if (size > VectorIndex.EXACT_UP_TO) {
        coldCodes.maintain(tree.space(), this::meanOfLeaves);
      }
      graph.maintain(
          wanted(),
          () ->
              leavesBelow(tree.root())
                  .flatMapToLong(leaf -> Arrays.stream(leaf.rowIds(), 0, leaf.count()))
                  .toArray(),
          accuracy -> TREE_OVERHEAD + treeCodes(accuracy, HeldBackQueries.K));
    }
  }

  private static Stream<Leaf> leavesBelow(Node node) {
    return switch (node) {
      case Leaf leaf -> Stream.of(leaf);
      case InnerNode inner -> Arrays.stream(inner.children()).flatMap(GraphPolicy::leavesBelow);
    };
  }

  private float[] meanOfLeaves() {
    float[] mean = new float[tree.space().dimension()];
    for (Leaf leaf : leavesBelow(tree.root()).toList()) {
      for (int i = 0; i < mean.length; i++) {
        mean[i] += leaf.centroid()[i] / tree.leafCount();
      }
    }
    return mean;
  }

  /** The status of the tree and the graph together. */
  VectorIndexStatus status(int accuracyPercent, int maxFresh) {
    double treeRecall = calibration.recall(accuracyPercent);
    double graphRecall = graph.recall(accuracyPercent);
    long waiting = tree.fresh().live();
    boolean measuring = awaitsCalibration() || !graph.isReady(wanted()) || !coldCodes.isReady();
    VectorIndexStatus.State state =
        waiting > maxFresh
            ? VectorIndexStatus.State.BUILDING
            : measuring ? VectorIndexStatus.State.MEASURING : VectorIndexStatus.State.READY;
    double recall = Double.isNaN(graphRecall) ? treeRecall : graphRecall;
    return graph.searchEffort() > 0
        ? new VectorIndexStatus(state, size - waiting, Double.NaN, graph.searchEffort())
        : new VectorIndexStatus(state, size - waiting, recall, leaves(accuracyPercent));
  }
}
