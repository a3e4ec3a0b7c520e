package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An inner node: up to 64 children, and all that a search needs to choose among them, so that it
 * touches none that it does not open.
 *
 * @param centroid mean of the children's centroids
 * @param centroids the children's
 * @param transposed the same for routing without codes
 * @param children as many as there are
 * @param leaves a bit for each child that is a leaf
 * @param codes of the children's centroids, null while the tree is being built and where the
 *     dimension is small
 */
record InnerNode(
    int id,
    float[] centroid,
    float[][] centroids,
    TransposedCentroids transposed,
    Node[] children,
    long leaves,
    @Nullable ChildCodes codes)
    implements Node {
  /** Most children: the codes of one block. */
  static final int MAX_CHILDREN = VectorKernels.BLOCK;

  /** A coordinate that no data reaches and whose square is still finite. */
  static final float FAR = 1e15f;

  /** A node over some children, with codes where they pay. */
  static InnerNode over(int id, Node[] children, LeafEncoding encoding) {
    InnerNode plain = over(id, children);
    return plain.with(encoding.codes(plain.centroid, plain.centroids));
  }

  /** A node over some children, without codes. */
  static InnerNode over(int id, Node[] children) {
    float[][] centroids = new float[children.length][];
    for (int child = 0; child < children.length; child++) {
      centroids[child] = children[child].centroid();
    }
    int dimension = centroids[0].length;
    float[] mean = new float[dimension];
    for (float[] centroid : centroids) {
      for (int i = 0; i < dimension; i++) {
        mean[i] += centroid[i] / children.length;
      }
    }
    return new InnerNode(
        id, mean, centroids, new TransposedCentroids(centroids), children, leaves(children), null);
  }

  /**
   * This node with some of its children, in other versions at the same places.
   *
   * @param positions where they are among all
   */
  InnerNode with(Node[] some, int[] positions) {
    float[][] theirs = new float[some.length][];
    for (int i = 0; i < some.length; i++) {
      theirs[i] = centroids[positions[i]];
    }
    return new InnerNode(
        id,
        centroid,
        theirs,
        new TransposedCentroids(theirs),
        some,
        leaves(some),
        codes == null ? null : codes.only(positions, some.length));
  }

  private InnerNode with(@Nullable ChildCodes newCodes) {
    return new InnerNode(id, centroid, centroids, transposed, children, leaves, newCodes);
  }

  private static long leaves(Node[] children) {
    long leaves = 0;
    for (int child = 0; child < children.length; child++) {
      leaves |= children[child] instanceof Leaf ? 1L << child : 0;
    }
    return leaves;
  }

  /** Where the child with the number is. */
  int position(int childId) {
    for (int i = 0; i < children.length; i++) {
      if (children[i].id() == childId) {
        return i;
      }
    }
    throw new AssertionError("node " + id + " has no child " + childId);
  }

  /** This node with a new version of one child. Its own centroid stays, a little out of date. */
  InnerNode withChild(Node child, LeafEncoding encoding) {
    int position = position(child.id());
    Node[] copy = children.clone();
    copy[position] = child;
    long newLeaves = leaves & ~(1L << position) | (child instanceof Leaf ? 1L << position : 0);
    if (child.centroid() == centroids[position]) {
      return new InnerNode(id, centroid, centroids, transposed, copy, newLeaves, codes);
    }
    float[][] moved = centroids.clone();
    moved[position] = child.centroid();
    return new InnerNode(
        id,
        centroid,
        moved,
        new TransposedCentroids(moved),
        copy,
        newLeaves,
        encoding.codes(centroid, moved));
  }

  /** The children with a new version of one of them, and one more. */
  Node[] childrenWith(Node replaced, Node added) {
    Node[] copy = Arrays.copyOf(children, children.length + 1);
    copy[position(replaced.id())] = replaced;
    copy[children.length] = added;
    return copy;
  }

  /** The children without one. */
  Node[] childrenWithout(int childId) {
    int position = position(childId);
    Node[] copy = Arrays.copyOf(children, children.length - 1);
    if (position < copy.length) {
      System.arraycopy(children, position + 1, copy, position, copy.length - position);
    }
    return copy;
  }

  long memoryBytes() {
    return 96L
        + transposed.memoryBytes()
        + centroid.length * 4L
        + children.length * 8L
        + (codes == null ? 0 : codes.memoryBytes());
  }
}
