package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Ranking;

/**
 * Estimates squared distances from a query to nodes, and between nodes. An estimate that is not
 * finite excludes a node. Reusable; confined to one thread.
 */
interface Estimator {
  /** The most nodes that {@link #estimate} takes. */
  int BATCH = 128;

  /** Takes a query, and returns whether float arithmetic can represent its distances. */
  boolean aim(Ranking query);

  /** Takes a node as the query, unless it has no usable vector. */
  boolean aim(int node);

  void estimate(int[] nodes, int count, float[] out);

  /** The estimate without error that an exact rank stands for. */
  double squaredDistance(double rank, Ranking query);

  /** A lower bound of the standard error of the query's estimates near a squared distance. */
  double leastError(double squaredDistance);

  /** Loads nodes for {@link #between}, until the next call of another method. */
  void hold(int[] nodes, int count);

  /** The estimate for two of the held nodes, given by their places. */
  float between(int first, int second);
}
