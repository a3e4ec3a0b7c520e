package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.Page;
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
  private final int pageBlocks;

  /** A block of a mapped page, because the kernels read arrays. */
  private final byte[] copy;

  private final float[] tableScratch;
  private final float[] scaleAndBase = new float[2];
  private final short[] sums = new short[BLOCK];

  CodeQuery(VectorCodec codec) {
    this.codec = codec;
    this.transformed = new float[codec.codedDimension()];
    this.pageBlocks = CodePages.blocks(codec.groups());
    this.copy = new byte[codec.groups() * BLOCK];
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
  long scan(Leaf leaf, int block, float lift, float threshold, float[] estimates) {
    Page page = leaf.codes()[block / pageBlocks];
    int start = block % pageBlocks * copy.length;
    byte[] codes = page.array();
    if (codes == null) {
      page.copy(start, copy, 0, copy.length);
      codes = copy;
      start = 0;
    }
    return KERNELS.scanSigns(
        codes,
        start,
        table,
        codec.groups(),
        leaf.slopes(),
        leaf.offsets(),
        block * BLOCK,
        scaleAndBase[0],
        scaleAndBase[1] + lift,
        threshold,
        sums,
        estimates);
  }

  /** The same for the children of a node. */
  long scan(ChildCodes children, float threshold, float[] estimates) {
    return KERNELS.scanSigns(
        children.codes(),
        0,
        table,
        codec.groups(),
        children.slopes(),
        children.offsets(),
        0,
        scaleAndBase[0],
        scaleAndBase[1],
        threshold,
        sums,
        estimates);
  }
}
