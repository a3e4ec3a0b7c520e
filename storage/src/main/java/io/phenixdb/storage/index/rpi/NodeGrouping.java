package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.KeySelection;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Builds the inner nodes bottom-up: it groups near leaves into nearly full nodes, and repeats that
 * until one root is left. A tree of full nodes is as flat as it can be, so that a search opens few
 * of them.
 *
 * <p>Nodes are divided in two along the line between two means, at the place nearest to the border
 * between them that leaves full groups on both sides; then each half again. O(n log n) distances.
 */
final class NodeGrouping {
  private static final VectorKernels KERNELS = VectorKernels.best();

  private static final int MAX_SAMPLE = 2048;

  private final int dimension;
  private final int groupSize;
  private final Clustering clustering;

  /**
   * A grouping.
   *
   * @param fanout most children of a node; an eighth of it is left free for those that come later
   */
  NodeGrouping(int dimension, int fanout) {
    this.dimension = dimension;
    this.groupSize = Math.max(2, fanout - fanout / 8);
    this.clustering = new Clustering(dimension);
  }

  /** The root of a tree over at least one node. New nodes have no numbers and no codes. */
  Node over(List<? extends Node> nodes) {
    Node[] level = nodes.toArray(Node[]::new);
    while (level.length > 1) {
      List<Node> above = new ArrayList<>();
      group(level, 0, level.length, Math.ceilDiv(level.length, groupSize), above);
      level = above.toArray(Node[]::new);
    }
    return level[0];
  }

  private void group(Node[] nodes, int from, int to, int groups, List<Node> above) {
    if (groups == 1) {
      above.add(InnerNode.over(-1, Arrays.copyOfRange(nodes, from, to)));
      return;
    }
    int count = to - from;
    float[][] means = twoMeans(nodes, from, count);
    float[] lanes = new float[VectorKernels.CENTROIDS];
    long[] keys = new long[count];
    int nearerToFirst = 0;
    for (int i = 0; i < count; i++) {
      KERNELS.route(nodes[from + i].centroid(), 0, means[0], dimension, lanes);
      keys[i] = KeySelection.key(lanes[0] - lanes[1], i);
      nearerToFirst += lanes[0] < lanes[1] ? 1 : 0;
    }
    Arrays.sort(keys);
    Node[] sorted = new Node[count];
    for (int i = 0; i < count; i++) {
      sorted[i] = nodes[from + (int) keys[i]];
    }
    System.arraycopy(sorted, 0, nodes, from, count);
    int firstGroups = (int) Math.round((double) groups * nearerToFirst / count);
    firstGroups = Math.max(1, Math.min(groups - 1, firstGroups));
    int border = from + (int) ((long) count * firstGroups / groups);
    group(nodes, from, border, firstGroups, above);
    group(nodes, border, to, groups - firstGroups, above);
  }

  private float[][] twoMeans(Node[] nodes, int from, int count) {
    int sampled = Math.min(count, MAX_SAMPLE);
    float[] rows = new float[sampled * dimension];
    for (int i = 0; i < sampled; i++) {
      System.arraycopy(
          nodes[from + (int) ((long) i * count / sampled)].centroid(),
          0,
          rows,
          i * dimension,
          dimension);
    }
    return clustering.cluster(rows, sampled, 2, count);
  }
}
