package io.phenixdb.storage.index.vector;

/** The index that a conformance suite is run on. */
interface TestedIndex {

  /** An empty index. */
  VectorIndex create(int dimension, Distance distance);

  /** Checks an index's inside. */
  default void check(VectorIndex index) {}

  /** Runs the background work until there is none. */
  default void settle(VectorIndex index) {
    index.maintain();
  }
}
