package io.phenixdb.storage.index.rpi;

import java.util.Arrays;

/**
 * The centroids of a node's children as codes relative to the node's own centroid, one block of
 * them: 22 bytes a child at 128 dimensions where the centroid takes 512, so that routing reads
 * little memory. Immutable.
 *
 * @param codes {@code groups * 64} bytes
 * @param slopes see {@link VectorCodec}, 64 of them
 * @param offsets infinite where there is no child
 */
record ChildCodes(byte[] codes, float[] slopes, float[] offsets) {
  /** Components from which routing by codes pays; below, centroids are short and codes coarse. */
  static final int FROM_DIMENSION = 64;

  /** The codes of some children alone, the first ones of a block. */
  ChildCodes only(int[] positions, int count) {
    float[] newSlopes = new float[slopes.length];
    float[] newOffsets = new float[offsets.length];
    Arrays.fill(newOffsets, count, offsets.length, Float.POSITIVE_INFINITY);
    for (int i = 0; i < count; i++) {
      newSlopes[i] = slopes[positions[i]];
      newOffsets[i] = offsets[positions[i]];
    }
    return new ChildCodes(
        Leaf.gather(codes, codes.length / slopes.length, positions, count), newSlopes, newOffsets);
  }

  long memoryBytes() {
    return 64L + codes.length + 4L * slopes.length + 4L * offsets.length;
  }
}
