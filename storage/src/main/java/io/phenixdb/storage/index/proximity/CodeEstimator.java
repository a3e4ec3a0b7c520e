package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.Ranking;

/** Writes the codes of nodes, and estimates distances from them. */
final class CodeEstimator implements Estimator {
  private final IndexSpace space;
  private final CodeSpace codeSpace;
  private final Records stored;
  private final float[] image;

  /** The same array as the image if there is no subspace. */
  private final float[] coordinates;

  private final QuantizedVector quantizedImage;
  private final QuantizedVector query;
  private final int[] scratch;

  /** Copies of codes, because the kernels read arrays. */
  private Codes held;

  /** The sum of what was loaded ahead; without it the loads would be optimized away. */
  @SuppressWarnings("UnusedVariable")
  private int loaded;

  CodeEstimator(IndexSpace space, CodeSpace codeSpace, Records stored) {
    this.space = space;
    this.codeSpace = codeSpace;
    this.stored = stored;
    this.image = new float[codeSpace.imageLength()];
    this.coordinates = codeSpace.subspace() == null ? image : new float[codeSpace.codeLength()];
    this.quantizedImage = new QuantizedVector(image.length);
    this.query = new QuantizedVector(coordinates.length);
    this.scratch = new int[Math.max(BATCH, coordinates.length)];
    this.held = new Codes(coordinates.length, BATCH);
  }

  /** Writes the code of a node. */
  void encode(int node, float[] values, int offset) {
    System.arraycopy(values, offset, image, 0, space.sourceDimension());
    boolean usable = space.project(image, 0);
    float squaredNorm = codeSpace.rotate(image);
    if (codeSpace.subspace() instanceof Subspace subspace) {
      subspace.project(image, coordinates);
    }
    held.encode(
        0,
        coordinates,
        squaredNormInside(),
        usable ? offset(squaredNorm) : Float.POSITIVE_INFINITY);
    stored.write(node, held.ints(), 0, stored.stride());
  }

  private float squaredNormInside() {
    return Distances.squaredNorm(coordinates, 0, coordinates.length);
  }

  private float offset(float squaredNorm) {
    return codeSpace.subspace() instanceof Subspace subspace
        ? subspace.offset(squaredNormInside(), squaredNorm)
        : squaredNorm;
  }

  @Override
  public boolean aim(Ranking ranking) {
    space.projectQuery(ranking, image);
    float squaredNorm = codeSpace.rotate(image);
    if (codeSpace.subspace() instanceof Subspace subspace) {
      quantizedImage.set(image, squaredNorm);
      subspace.project(quantizedImage, scratch, coordinates);
    }
    query.set(coordinates, offset(squaredNorm));
    return Float.isFinite(4 * squaredNorm);
  }

  @Override
  public boolean aim(int node) {
    stored.read(node, held.ints(), 0);
    float offset = held.decodeFirst(coordinates);
    query.set(coordinates, offset);
    return Float.isFinite(4 * offset);
  }

  @Override
  public void estimate(int[] nodes, int count, float[] out) {
    hold(nodes, count);
    held.estimateDistances(query, count, scratch, out);
  }

  @Override
  public double squaredDistance(double rank, Ranking ranking) {
    return space.squaredDistance(rank, ranking);
  }

  @Override
  public double leastError(double squaredDistance) {
    return 2
        * Codes.RELATIVE_ERROR
        * Math.sqrt(Math.max(0, squaredDistance) * query.offset() / coordinates.length);
  }

  @Override
  public void hold(int[] nodes, int count) {
    if (count > BATCH && count > held.capacity()) {
      held = new Codes(coordinates.length, count);
    }
    loaded += stored.loadAhead(nodes, count);
    for (int i = 0; i < count; i++) {
      stored.read(nodes[i], held.ints(), i * stored.stride());
    }
  }

  @Override
  public float between(int first, int second) {
    return held.estimate(first, second);
  }

  /** The code of the query that it has taken. */
  Codes queryCode() {
    Codes code = new Codes(coordinates.length, 1);
    code.encode(0, coordinates, squaredNormInside(), query.offset());
    return code;
  }
}
