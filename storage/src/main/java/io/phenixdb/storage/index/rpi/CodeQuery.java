package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.kernel.VectorKernels;

/**
 * A query as {@link VectorCodec} codes are read with it: the lookup table of its components. Reused
 * between queries; confined to one thread.
 */
final class CodeQuery {
  private static final VectorKernels KERNELS = VectorKernels.best();
  private static final int BLOCK = VectorKernels.BLOCK;

  private final VectorCodec codec;
  private final float[] transformed;
  private final byte[] table;
  private final float[] tableScratch;
  private final float[] scaleAndBase = new float[2];
  private final short[] sums = new short[BLOCK];

  CodeQuery(VectorCodec codec) {
    this.codec = codec;
    this.transformed = new float[codec.codedDimension()];
    this.table = new byte[codec.groups() * 64];
    this.tableScratch = new float[codec.groups() * 64];
  }

  /** The codec whose codes it reads. */
  VectorCodec codec() {
    return codec;
  }

  /** Takes a query, a vector of the index's space. */
  void prepare(float[] image) {
    codec.transform(image, 0, transformed);
    codec.table(transformed, table, tableScratch, scaleAndBase);
  }

  /**
   * Estimates the squared distances of 64 vectors, less the squared distance to the centroid that
   * their codes are relative to.
   *
   * @param block of the 64 codes
   * @param lift added to the inner products, so that estimates become bounds
   * @param estimates receives 64 of them from index 0
   * @return a bit for each vector, set unless its estimate is at least the threshold
   */
  long scan(
      byte[] codes,
      int block,
      float[] slopes,
      float[] offsets,
      float lift,
      float threshold,
      float[] estimates) {
    return KERNELS.scanSigns(
        codes,
        block * codec.groups() * BLOCK,
        table,
        codec.groups(),
        slopes,
        offsets,
        block * BLOCK,
        scaleAndBase[0],
        scaleAndBase[1] + lift,
        threshold,
        sums,
        estimates);
  }
}
