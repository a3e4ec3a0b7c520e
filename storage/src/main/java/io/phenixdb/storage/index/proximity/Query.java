package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.kernel.VectorKernels;
import org.jspecify.annotations.Nullable;

/** A query in the forms that full and coarse codes need. Reusable; confined to one thread. */
final class Query {
  private static final VectorKernels KERNELS = VectorKernels.best();

  private final CodeSpace space;
  private final @Nullable Subspace subspace;
  private final Codes.@Nullable Batch projection;
  private final float[] image;
  private final QuantizedVector full;
  private final QuantizedVector coarse;

  Query(CodeSpace space, @Nullable Subspace subspace) {
    this.space = space;
    this.subspace = subspace;
    this.projection = subspace == null ? null : subspace.newProjection();
    this.image = new float[space.length()];
    this.full = new QuantizedVector(space.length());
    this.coarse = subspace == null ? full : new QuantizedVector(subspace.length());
  }

  /** Takes a vector, and returns whether float arithmetic can represent its distances. */
  boolean prepare(float[] vector) {
    float squaredNorm = space.project(vector, image);
    full.set(image, squaredNorm);
    if (subspace != null && projection != null) {
      float[] coordinates = projection.estimates;
      projection.estimateProducts(full, coordinates.length);
      float inside = KERNELS.dot(coordinates, 0, coordinates, 0, coordinates.length);
      coarse.set(coordinates, subspace.offset(inside, squaredNorm));
    }
    return Float.isFinite(4 * squaredNorm);
  }

  QuantizedVector full() {
    return full;
  }

  QuantizedVector coarse() {
    return coarse;
  }
}
