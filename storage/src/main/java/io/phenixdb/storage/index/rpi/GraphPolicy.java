package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ProximityIndex;
import io.phenixdb.storage.index.proximity.ProximityIndex.Extent;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Decides whether a tree gets a {@link ProximityIndex} beside it. Many long vectors always get its
 * codes, for selective filters. They are linked if the calibration shows that searches scan many
 * leaves, as they do when the vectors form no separate clusters.
 *
 * @param size vectors in the index
 */
record GraphPolicy(ProximityIndex graph, TreeState tree, Calibration calibration, long size) {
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

  /** The codes that the tree scans for this many rows. */
  double treeCodes(int accuracyPercent, double k) {
    return (double) calibration.effort(accuracyPercent, k, tree.leafCount()).leaves()
        * size
        / tree.leafCount();
  }

  private int leaves(int accuracyPercent) {
    return calibration.effort(accuracyPercent, HeldBackQueries.K, tree.leafCount()).leaves();
  }

  /** Does a bounded part of the graph's work, once the tree is complete and measured. */
  void maintain(int maxFresh) {
    if (tree.fresh().count() <= maxFresh && !awaitsCalibration()) {
      graph.maintain(
          wanted(),
          () -> rowIds(tree.root()).toArray(),
          accuracy -> TREE_OVERHEAD + treeCodes(accuracy, HeldBackQueries.K));
    }
  }

  private static LongStream rowIds(Node node) {
    return switch (node) {
      case Leaf leaf -> Arrays.stream(leaf.rowIds(), 0, leaf.count());
      case InnerNode inner -> Arrays.stream(inner.children()).flatMapToLong(GraphPolicy::rowIds);
    };
  }

  /** The status of the tree and the graph together. */
  VectorIndexStatus status(int accuracyPercent, int maxFresh) {
    double treeRecall = calibration.recall(accuracyPercent);
    double graphRecall = graph.recall(accuracyPercent);
    long waiting = tree.fresh().live();
    boolean measuring = awaitsCalibration() || !graph.isReady(wanted());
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
