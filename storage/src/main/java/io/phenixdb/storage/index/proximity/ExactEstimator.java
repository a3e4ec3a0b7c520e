package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.VectorStore;

/**
 * Computes distances from the vectors of the table, where codes cannot estimate them. Walks cannot
 * pass through tombstones then.
 */
final class ExactEstimator implements Estimator {
  private final VectorStore store;
  private final IndexSpace space;
  private final Nodes nodes;
  private final int length;
  private final float[] query;
  private final long[] rowIds = new long[Long.SIZE];
  private float[] vectors = {};
  private float[] images = {};
  private boolean[] usable = {};

  ExactEstimator(VectorStore store, IndexSpace space, Nodes nodes) {
    this.store = store;
    this.space = space;
    this.nodes = nodes;
    this.length = space.dimension();
    this.query = new float[length];
  }

  @Override
  public boolean aim(Ranking ranking) {
    space.projectQuery(ranking, query);
    return Float.isFinite(4 * ranking.squaredNorm());
  }

  @Override
  public boolean aim(int node) {
    return store.vectors().read(nodes.rowId(node), query, 0) && space.project(query, 0);
  }

  @Override
  public void estimate(int[] members, int count, float[] out) {
    hold(members, count);
    for (int i = 0; i < count; i++) {
      out[i] = distance(query, 0, i);
    }
  }

  @Override
  public double squaredDistance(double rank, Ranking ranking) {
    return IndexSpace.serves(space.distance())
        ? space.squaredDistance(rank, ranking)
        : (float) (rank * rank);
  }

  @Override
  public double leastError(double squaredDistance) {
    return 0;
  }

  @Override
  public void hold(int[] members, int count) {
    int dimension = store.dimension();
    if (usable.length < count) {
      usable = new boolean[count];
      images = new float[count * length];
      vectors = new float[Math.min(count, rowIds.length) * dimension];
    }
    for (int from = 0; from < count; from += rowIds.length) {
      int together = Math.min(rowIds.length, count - from);
      for (int i = 0; i < together; i++) {
        rowIds[i] = nodes.rowId(members[from + i]);
      }
      long found = store.vectors().read(rowIds, 0, together, dimension, vectors);
      for (int i = 0; i < together; i++) {
        System.arraycopy(vectors, i * dimension, images, (from + i) * length, dimension);
        usable[from + i] = (found >> i & 1) != 0 && space.project(images, (from + i) * length);
      }
    }
  }

  @Override
  public float between(int first, int second) {
    return usable[first] ? distance(images, first * length, second) : Float.POSITIVE_INFINITY;
  }

  private float distance(float[] from, int offset, int held) {
    if (!usable[held]) {
      return Float.POSITIVE_INFINITY;
    }
    Distance metric = IndexSpace.serves(space.distance()) ? Distance.EUCLIDEAN : space.distance();
    double distance = Distances.distance(metric, from, offset, images, held * length, length);
    return (float) (distance * distance);
  }
}
