package io.phenixdb.storage.index.vector;

import java.util.List;

/**
 * Vectors that are to find their leaves in a tree of centroids: on each level the {@link #BEAM}
 * nearest inner nodes are opened, and of all leaves met the nearest wins, by Euclidean distance.
 * Confined to one thread.
 */
public interface RoutingWork {
  /** Inner nodes that are opened on each level. */
  int BEAM = 3;

  /**
   * An inner node with 1 to 64 children.
   *
   * @param centroids one for each child
   * @param links for each child its place in {@link #nodes}, or for a leaf {@code ~number}
   */
  record Branch(float[][] centroids, int[] links) {}

  /** The inner nodes, the root first and each before its children. */
  List<Branch> nodes();

  /** Components of vectors and centroids. */
  int dimension();

  /** Vectors to route. */
  int count();

  /** Copies one of them. */
  void read(int index, float[] out, int offset);

  /** The number of a vector's leaf as the processor finds it. */
  int leaf(float[] vectors, int offset);
}
