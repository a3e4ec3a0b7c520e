package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.FreshSlots;
import io.phenixdb.storage.index.vector.IndexSpace;

/**
 * The snapshot of one search: a version of the tree and the fresh vectors that are not in it yet.
 * Immutable.
 *
 * @param leafCount leaves of the tree
 * @param fresh slots of vectors outside of the tree
 */
record TreeState(Node root, int leafCount, IndexSpace space, VectorCodec codec, FreshSlots fresh) {

  /** The same with other fresh vectors. */
  TreeState with(FreshSlots newFresh) {
    return new TreeState(root, leafCount, space, codec, newFresh);
  }
}
