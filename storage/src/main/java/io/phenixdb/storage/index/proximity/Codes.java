package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.kernel.NibbleKernels;
import java.util.Arrays;

/**
 * Four-bit codes of one length, contiguous in an array. Safe for concurrent reads.
 *
 * <p>The code of a vector y has the components u = nibble - 7.5. With the slope s = |y|^2 / (u .
 * y), the inner product of y with a query q is about s (u . q). The error of s u is orthogonal to
 * y, so the estimate is best for the queries that are nearest. A squared distance is estimated as
 * the sum of the offsets of both vectors, usually their squared norms, less twice that product.
 */
final class Codes {
  /** The length of the quantization error, relative to that of the vector. */
  static final double RELATIVE_ERROR = 0.11;

  /** The step of the best uniform quantizer with 16 levels, in standard deviations. */
  static final double STEP = 0.335;

  private static final NibbleKernels KERNELS = NibbleKernels.best();

  // The ints before each code.
  private static final int OFFSET = 0;
  private static final int SLOPE = 1;
  private static final int NIBBLE_SUM = 2;
  private static final int HEADER = 3;

  private final int length;
  private final int stride;
  private final int[] ints;

  /** Room for codes of vectors whose length is a multiple of 64. */
  Codes(int length, int capacity) {
    this.length = length;
    this.stride = intsPerCode(length);
    this.ints = new int[capacity * stride];
  }

  static int intsPerCode(int length) {
    return HEADER + length / NibbleKernels.BLOCK * NibbleKernels.BLOCK_INTS;
  }

  int capacity() {
    return ints.length / stride;
  }

  int[] ints() {
    return ints;
  }

  private static int word(int component) {
    return HEADER + (component >> 6) * NibbleKernels.BLOCK_INTS + ((component & 15) >> 1);
  }

  private static int shift(int component) {
    return (component & 1) * 16 + (component >> 4 & 3) * 4;
  }

  /** Encodes a vector whose components are roughly normal. */
  void encode(int place, float[] vector, float squaredNorm, float offset) {
    int at = place * stride;
    Arrays.fill(ints, at, at + stride, 0);
    float inverseStep = (float) (1 / (STEP * Math.sqrt(squaredNorm / length)));
    float alignment = 0;
    int sum = 0;
    for (int i = 0; i < length; i++) {
      int nibble = Math.max(0, Math.min(15, (int) (vector[i] * inverseStep + 8)));
      alignment += (nibble - 7.5f) * vector[i];
      sum += nibble;
      ints[at + word(i)] |= nibble << shift(i);
    }
    float slope = squaredNorm / alignment;
    ints[at + OFFSET] = Float.floatToRawIntBits(offset);
    ints[at + SLOPE] = Float.floatToRawIntBits(Float.isFinite(slope) ? slope : 0);
    ints[at + NIBBLE_SUM] = sum;
  }

  /**
   * Writes the vector that the first code stands for. Returns its offset, or NaN if it was never
   * encoded.
   */
  float decodeFirst(float[] vector) {
    float slope = Float.intBitsToFloat(ints[SLOPE]);
    for (int i = 0; i < length; i++) {
      vector[i] = slope * ((ints[word(i)] >>> shift(i) & 15) - 7.5f);
    }
    return ints[NIBBLE_SUM] == 0 ? Float.NaN : Float.intBitsToFloat(ints[OFFSET]);
  }

  /** Estimates the squared distance between two of the vectors. */
  float estimate(int first, int second) {
    int left = first * stride;
    int right = second * stride;
    int nibbles =
        KERNELS.dot(ints, left + HEADER, ints, right + HEADER, length / NibbleKernels.BLOCK);
    int sums = ints[left + NIBBLE_SUM] + ints[right + NIBBLE_SUM];
    float product = (4 * nibbles - 30 * sums + 225 * length) / 4f;
    float slopes =
        Float.intBitsToFloat(ints[left + SLOPE]) * Float.intBitsToFloat(ints[right + SLOPE]);
    return Float.intBitsToFloat(ints[left + OFFSET])
        + Float.intBitsToFloat(ints[right + OFFSET])
        - 2 * slopes * product;
  }

  /** Estimates the squared distances of the first vectors. */
  void estimateDistances(QuantizedVector query, int count, int[] scratch, float[] out) {
    KERNELS.dotMany(query.weights(), ints, HEADER, stride, count, scratch);
    float factor = -2 * query.unit();
    for (int i = 0, at = 0; i < count; i++, at += stride) {
      out[i] =
          query.offset()
              + Float.intBitsToFloat(ints[at + OFFSET])
              + factor * Float.intBitsToFloat(ints[at + SLOPE]) * scratch[i];
    }
  }

  /** Estimates the inner products with all vectors. */
  void estimateProducts(QuantizedVector query, int[] scratch, float[] out) {
    KERNELS.dotMany(query.weights(), ints, HEADER, stride, out.length, scratch);
    for (int i = 0; i < out.length; i++) {
      out[i] = query.unit() * Float.intBitsToFloat(ints[i * stride + SLOPE]) * scratch[i];
    }
  }

  /** The offset of the first code. */
  float offset() {
    return Float.intBitsToFloat(ints[OFFSET]);
  }

  /** The slope of the first code. */
  float slope() {
    return Float.intBitsToFloat(ints[SLOPE]);
  }

  /** One bit of each nibble in a block of the first code, in an order that all codes share. */
  long bitPlane(int block, int bit) {
    long plane = 0;
    for (int i = 0; i < NibbleKernels.BLOCK_INTS; i++) {
      long bits = ints[HEADER + block * NibbleKernels.BLOCK_INTS + i] >>> bit & 0x1111_1111;
      plane |= bits << i / 4 * Integer.SIZE + i % 4;
    }
    return plane;
  }
}
