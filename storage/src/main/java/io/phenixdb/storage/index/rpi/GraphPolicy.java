package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ProximityIndex;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Decides whether a tree gets a {@link ProximityIndex} beside it. It does if its calibration shows
 * that searches scan many leaves, as they do when the vectors form no separate clusters.
 *
 * @param size vectors in the index
 */
record GraphPolicy(ProximityIndex graph, TreeState tree, Calibration calibration, long size) {
  private static final int MIN_VECTORS = 16_384;

  /** Leaves at an accuracy of 99 from which on a graph is tried. */
  private static final int MIN_LEAVES = 6;

  /** A graph that exists is kept until the index has half the size or half the need. */
  private boolean wantsGraph() {
    int hysteresis = graph.exists() ? 2 : 1;
    return size * hysteresis >= MIN_VECTORS
        && !Double.isNaN(calibration.recall(99))
        && leaves(99) * hysteresis >= MIN_LEAVES
        && graph.isPossible();
  }

  private int leaves(int accuracyPercent) {
    return calibration.effort(accuracyPercent, HeldBackQueries.K, tree.leafCount()).leaves();
  }

  /** Does a bounded part of the graph's work, once few vectors wait for the tree. */
  void maintain(int maxFresh) {
    if (!wantsGraph()) {
      graph.drop();
    } else if (tree.fresh().count() <= maxFresh) {
      if (!graph.exists()) {
        graph.begin(slots(tree.root()).toArray());
      }
      graph.maintain(accuracy -> (double) leaves(accuracy) * size / tree.leafCount());
    }
  }

  private static IntStream slots(Node node) {
    return switch (node) {
      case Leaf leaf -> Arrays.stream(leaf.slots(), 0, leaf.count());
      case InnerNode inner -> Arrays.stream(inner.children()).flatMapToInt(GraphPolicy::slots);
    };
  }

  /** The status of the tree and the graph together. */
  VectorIndexStatus status(int accuracyPercent, int maxFresh) {
    double treeRecall = calibration.recall(accuracyPercent);
    double graphRecall = graph.recall(accuracyPercent);
    long waiting = tree.fresh().live();
    boolean measuring =
        (Double.isNaN(treeRecall) && size >= Calibrator.MIN_VECTORS)
            || (!graph.isReady() && wantsGraph());
    VectorIndexStatus.State state =
        waiting > maxFresh
            ? VectorIndexStatus.State.BUILDING
            : measuring ? VectorIndexStatus.State.MEASURING : VectorIndexStatus.State.READY;
    double recall = Double.isNaN(graphRecall) ? treeRecall : graphRecall;
    return new VectorIndexStatus(state, size - waiting, recall, leaves(accuracyPercent));
  }
}
