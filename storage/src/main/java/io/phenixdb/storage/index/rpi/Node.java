package io.phenixdb.storage.index.rpi;

/** A node of the tree: immutable, except that its number is given out by the editor. */
sealed interface Node permits InnerNode, Leaf {
  /** The number by which the editor knows the node through all its versions. */
  int id();

  /** The mean of the vectors of the subtree, in index space. */
  float[] centroid();
}
