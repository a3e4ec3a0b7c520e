package io.phenixdb.storage.index.rpi;

/**
 * The fanout and leaf size of a tree.
 *
 * @param fanout most children of an inner node, 4 to 64
 * @param targetLeaf vectors that a leaf aims for: it splits above twice as many and is dissolved
 *     into its neighbours below a quarter
 */
record TreeShape(int fanout, int targetLeaf) {

  /** For one in {@code parts} of the vectors: as many leaves, which the others fill later. */
  TreeShape forPart(int parts) {
    return new TreeShape(fanout, Math.max(1, targetLeaf / parts));
  }

  /** The most vectors that stay together. */
  int maxLeaf() {
    return 2 * targetLeaf;
  }

  /** The fewest vectors that a leaf is kept for. */
  int minLeaf() {
    return targetLeaf / 4;
  }
}
