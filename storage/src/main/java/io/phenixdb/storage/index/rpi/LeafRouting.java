package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.KeySelection;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A level-synchronous beam search from the root to the leaves near a vector. A parent holds all
 * that is needed to rank its children, so only expanded nodes are read. Reused between calls;
 * confined to one thread.
 *
 * <p>Nodes with {@link ChildCodes} are read by estimates. The distances of those candidates that
 * look nearest are computed then, for the others there is no need.
 */
final class LeafRouting {
  private static final VectorKernels KERNELS = VectorKernels.best();

  /** Leaves whose distances are computed when estimates have ordered them, for each one wanted. */
  private static final int CHECKED_FACTOR = 2;

  private static final int CHECKED_MORE = 16;

  /** Candidates are thinned out when there are this many times more than are of use. */
  private static final int THINNED_FROM = 4;

  private static final int CHILD_BITS = 6;

  private final int dimension;
  private final float[] distances = new float[InnerNode.MAX_CHILDREN];
  private final float[] lanes = new float[VectorKernels.CENTROIDS];

  /** Centroids whose distances are computed together, each at the start of its array. */
  private float[][] centroids = {};

  private int[] zeros = {};
  private float[] centroidDistances = {};

  /** Opened nodes; keys name a child by its node's place here and its own place there. */
  private InnerNode[] opened = new InnerNode[64];

  private int openedCount;
  private long[] innerKeys = new long[64];
  private int innerCount;
  private long[] leafKeys = new long[256];
  private int leafCount;

  /** Whether keys behind the ordered ones are by estimates. */
  private boolean estimated;

  /** Leaves whose distances are known, in order. */
  private int ordered;

  /** What candidates must be nearer than to be of use. */
  private float leafBound;

  /** The tree, where it is a single leaf. */
  private @Nullable Leaf onlyLeaf;

  LeafRouting(int dimension) {
    this.dimension = dimension;
  }

  /**
   * Finds the leaves for a search, nearest first: those that are wanted and some behind them.
   *
   * @param image the query in the index's space, prepared in {@code query} too
   * @return how many there are; {@link #more} finds others
   */
  int collect(Node root, float[] image, CodeQuery query, SearchEffort effort) {
    int checked =
        (int)
            Math.min(Integer.MAX_VALUE / 2, (long) CHECKED_FACTOR * effort.leaves() + CHECKED_MORE);
    estimated = root instanceof InnerNode inner && inner.codes() != null;
    open(root, image, 0, estimated ? query : null, effort.beam(), 2 * checked);
    KeySelection.select(leafKeys, leafCount, checked);
    ordered = 0;
    return order(image, Math.min(leafCount, checked));
  }

  /** Finds the leaves that come next; says how many there are now. */
  int more(float[] image) {
    Arrays.sort(leafKeys, ordered, leafCount);
    return order(image, Math.min(leafCount, 2 * ordered));
  }

  /** Computes the distances of leaves that were estimated, and puts them in order. */
  private int order(float[] image, int to) {
    if (estimated) {
      int count = to - ordered;
      reserveCentroids(count);
      for (int i = 0; i < count; i++) {
        int child = (int) leafKeys[ordered + i];
        InnerNode node = opened[child >> CHILD_BITS];
        centroids[i] = node.centroids()[child & InnerNode.MAX_CHILDREN - 1];
      }
      KERNELS.squaredL2Many(image, 0, centroids, zeros, count, dimension, centroidDistances);
      for (int i = 0; i < count; i++) {
        leafKeys[ordered + i] = KeySelection.key(centroidDistances[i], (int) leafKeys[ordered + i]);
      }
    }
    Arrays.sort(leafKeys, ordered, to);
    ordered = to;
    return to;
  }

  /** The nearest leaf of those that a narrow beam meets. */
  Leaf nearest(Node root, float[] vector, int offset, int beam) {
    open(root, vector, offset, null, beam, 1);
    KeySelection.select(leafKeys, leafCount, 1);
    return leaf(0);
  }

  /**
   * Opens at most {@code beam} nodes on each level.
   *
   * @param query null to compute every distance
   * @param wanted leaves that are of use
   */
  private void open(
      Node root, float[] image, int offset, @Nullable CodeQuery query, int beam, int wanted) {
    openedCount = 0;
    leafCount = 0;
    leafBound = Float.POSITIVE_INFINITY;
    switch (root) {
      case Leaf leaf -> {
        onlyLeaf = leaf;
        float distance = KERNELS.squaredL2(image, offset, leaf.centroid(), 0, dimension);
        leafKeys[leafCount++] = KeySelection.key(distance, 0);
      }
      case InnerNode inner -> {
        onlyLeaf = null;
        innerCount = 0;
        openedCount = 1;
        opened[0] = inner;
        readLevel(0, image, offset, query, wanted);
        while (innerCount > 0) {
          int width = Math.min(beam, innerCount);
          KeySelection.smallest(innerKeys, innerCount, width);
          int from = openedCount;
          openLevel(width);
          readLevel(from, image, offset, query, wanted);
        }
      }
    }
  }

  /** Opens the first {@code width} of the inner nodes found. */
  private void openLevel(int width) {
    if (openedCount + width > opened.length) {
      opened = Arrays.copyOf(opened, Math.max(openedCount + width, openedCount * 2));
    }
    for (int i = 0; i < width; i++) {
      int child = (int) innerKeys[i];
      Node node = opened[child >> CHILD_BITS].children()[child & InnerNode.MAX_CHILDREN - 1];
      opened[openedCount + i] = (InnerNode) node;
    }
    openedCount += width;
    innerCount = 0;
  }

  /** Reads the children of the opened nodes from a place on. */
  private void readLevel(
      int from, float[] image, int offset, @Nullable CodeQuery query, int wanted) {
    if (query != null) {
      int count = openedCount - from;
      reserveCentroids(count);
      for (int i = 0; i < count; i++) {
        centroids[i] = opened[from + i].centroid();
      }
      KERNELS.squaredL2Many(image, offset, centroids, zeros, count, dimension, centroidDistances);
    }
    for (int i = from; i < openedCount; i++) {
      InnerNode node = opened[i];
      if (query == null) {
        measureChildren(node, image, offset);
        add(node, i, 0, -1L);
      } else {
        ChildCodes codes = Objects.requireNonNull(node.codes());
        float base = centroidDistances[i - from];
        float bound = leafBound - base;
        long near = query.scan(codes, bound, distances);
        add(node, i, base, near);
      }
      if (leafCount > (long) THINNED_FROM * wanted) {
        thinOut(wanted);
      }
    }
  }

  /**
   * Adds the children of an opened node to the candidates.
   *
   * @param base added to their {@link #distances}
   * @param near a bit for each leaf that may be of use
   */
  private void add(InnerNode node, int place, float base, long near) {
    int count = node.children().length;
    reserve(count);
    int first = place << CHILD_BITS;
    long all = -1L >>> -count;
    for (long rest = all & ~node.leaves(); rest != 0; rest &= rest - 1) {
      int child = Long.numberOfTrailingZeros(rest);
      innerKeys[innerCount++] = KeySelection.key(base + distances[child], first + child);
    }
    for (long rest = near & node.leaves(); rest != 0; rest &= rest - 1) {
      int child = Long.numberOfTrailingZeros(rest);
      if (!(base + distances[child] > leafBound)) { // A NaN may be all there is.
        leafKeys[leafCount++] = KeySelection.key(base + distances[child], first + child);
      }
    }
  }

  private void reserveCentroids(int count) {
    if (centroids.length < count) {
      centroids = new float[2 * count][];
      zeros = new int[2 * count];
      centroidDistances = new float[2 * count];
    }
  }

  private void measureChildren(InnerNode node, float[] image, int offset) {
    float[][] groups = node.transposed().groups();
    for (int group = 0; group < groups.length; group++) {
      KERNELS.route(image, offset, groups[group], dimension, lanes);
      System.arraycopy(lanes, 0, distances, group * lanes.length, lanes.length);
    }
  }

  private void reserve(int count) {
    if (innerCount + count > innerKeys.length) {
      innerKeys = Arrays.copyOf(innerKeys, innerKeys.length * 2);
    }
    if (leafCount + count > leafKeys.length) {
      leafKeys = Arrays.copyOf(leafKeys, leafKeys.length * 2);
    }
  }

  /** Keeps the nearest candidates; later ones must be nearer than the farthest of these. */
  private void thinOut(int wanted) {
    KeySelection.select(leafKeys, leafCount, wanted);
    leafCount = wanted;
    long farthest = Long.MIN_VALUE;
    for (int i = 0; i < wanted; i++) {
      farthest = Math.max(farthest, leafKeys[i]);
    }
    leafBound = KeySelection.value(farthest);
  }

  /** The leaf in a place of the order. */
  Leaf leaf(int place) {
    Leaf only = onlyLeaf;
    if (only != null) {
      return only;
    }
    int child = (int) leafKeys[place];
    return (Leaf) opened[child >> CHILD_BITS].children()[child & InnerNode.MAX_CHILDREN - 1];
  }

  /** The squared distance to the centroid of the leaf in a place of the order. */
  float squaredDistance(int place) {
    return KeySelection.value(leafKeys[place]);
  }

  /** Releases nodes, so that a pooled object keeps no old version of the tree alive. */
  void clear() {
    Arrays.fill(opened, 0, openedCount, null);
    openedCount = 0;
    leafCount = 0;
    onlyLeaf = null;
  }
}
