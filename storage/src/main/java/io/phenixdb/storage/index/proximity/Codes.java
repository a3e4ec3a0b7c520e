package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.kernel.NibbleKernels;
import java.util.Arrays;

/**
 * A list of four-bit codes of one length. Codes are only added. One thread writes while any number
 * read the codes that were added before they started.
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
  private static final double STEP = 0.335;

  private static final NibbleKernels KERNELS = NibbleKernels.best();
  private static final int CHUNK_BITS = 10;
  private static final int MASK = (1 << CHUNK_BITS) - 1;
  private static final int CACHE_LINE_INTS = 16;

  // The ints before each code.
  private static final int OFFSET = 0;
  private static final int SLOPE = 1;
  private static final int NIBBLE_SUM = 2;
  private static final int HEADER = 3;

  private final int length;
  private final int stride;
  private volatile int[][] chunks = {};
  private int count;

  /** For vectors of a length that is a multiple of 64. */
  Codes(int length) {
    this.length = length;
    this.stride = bytesPerCode(length) / Integer.BYTES;
  }

  static int bytesPerCode(int length) {
    return HEADER * Integer.BYTES + length / 2;
  }

  long memoryBytes() {
    return (long) chunks.length * bytesPerCode(length) << CHUNK_BITS;
  }

  /** Adds the code of a vector whose components are roughly normal. */
  void add(float[] vector, float squaredNorm, float offset) {
    if (count >> CHUNK_BITS == chunks.length) {
      int[][] more = Arrays.copyOf(chunks, chunks.length + 1);
      more[chunks.length] = new int[stride << CHUNK_BITS];
      chunks = more;
    }
    int[] codes = chunks[count >> CHUNK_BITS];
    int at = (count++ & MASK) * stride;
    float inverseStep = (float) (1 / (STEP * Math.sqrt(squaredNorm / length)));
    float alignment = 0;
    int sum = 0;
    for (int i = 0; i < length; i++) {
      int nibble = Math.max(0, Math.min(15, (int) (vector[i] * inverseStep + 8)));
      alignment += (nibble - 7.5f) * vector[i];
      sum += nibble;
      int word = (i >> 6) * NibbleKernels.BLOCK_INTS + ((i & 15) >> 1);
      codes[at + HEADER + word] |= nibble << ((i & 1) * 16 + (i >> 4 & 3) * 4);
    }
    float slope = squaredNorm / alignment;
    codes[at + OFFSET] = Float.floatToRawIntBits(offset);
    codes[at + SLOPE] = Float.floatToRawIntBits(Float.isFinite(slope) ? slope : 0);
    codes[at + NIBBLE_SUM] = sum;
  }

  /** Estimates the squared distance between two of the vectors. */
  float estimate(int first, int second) {
    int[][] all = chunks;
    int[] left = all[first >> CHUNK_BITS];
    int[] right = all[second >> CHUNK_BITS];
    int leftAt = (first & MASK) * stride;
    int rightAt = (second & MASK) * stride;
    int nibbles =
        KERNELS.dot(left, leftAt + HEADER, right, rightAt + HEADER, length / NibbleKernels.BLOCK);
    int sums = left[leftAt + NIBBLE_SUM] + right[rightAt + NIBBLE_SUM];
    float product = (4 * nibbles - 30 * sums + 225 * length) / 4f;
    float slopes =
        Float.intBitsToFloat(left[leftAt + SLOPE]) * Float.intBitsToFloat(right[rightAt + SLOPE]);
    return Float.intBitsToFloat(left[leftAt + OFFSET])
        + Float.intBitsToFloat(right[rightAt + OFFSET])
        - 2 * slopes * product;
  }

  /** Codes that are compared with a query together. Reusable; confined to one thread. */
  final class Batch {
    final int[] members;
    final float[] estimates;
    private final int[] places;
    private final int[] products;

    /** The sum of what was loaded ahead; without it the loads would be optimized away. */
    @SuppressWarnings("UnusedVariable")
    private int loaded;

    Batch(int capacity) {
      members = new int[capacity];
      estimates = new float[capacity];
      places = new int[2 * capacity];
      products = new int[capacity];
    }

    /** Estimates the squared distances of the first members. */
    void estimateDistances(QuantizedVector query, int size) {
      int[][] all = locate(size);
      loadAhead(all, size);
      estimate(all, query, size, query.offset(), -2 * query.unit());
    }

    /** Estimates the inner products with the first members, whose offsets are zero. */
    void estimateProducts(QuantizedVector query, int size) {
      estimate(locate(size), query, size, 0, query.unit());
    }

    private int[][] locate(int size) {
      for (int i = 0; i < size; i++) {
        places[2 * i] = members[i] >> CHUNK_BITS;
        places[2 * i + 1] = (members[i] & MASK) * stride + HEADER;
      }
      return chunks;
    }

    private void estimate(int[][] all, QuantizedVector query, int size, float base, float factor) {
      KERNELS.dotMany(query.weights(), all, places, size, products);
      for (int i = 0; i < size; i++) {
        int[] codes = all[places[2 * i]];
        int at = places[2 * i + 1] - HEADER;
        estimates[i] =
            base
                + Float.intBitsToFloat(codes[at + OFFSET])
                + factor * Float.intBitsToFloat(codes[at + SLOPE]) * products[i];
      }
    }

    /** Reads each cache line of the codes, so that the misses overlap. Java has no prefetch. */
    private void loadAhead(int[][] all, int size) {
      int sum = 0;
      for (int i = 0; i < size; i++) {
        int[] codes = all[places[2 * i]];
        int first = places[2 * i + 1] - HEADER;
        int last = first + stride - 1;
        // The mask keeps C2 from unrolling this short loop.
        for (int at = first; at < last; at = (at + CACHE_LINE_INTS) & Integer.MAX_VALUE) {
          sum += codes[at];
        }
        sum += codes[last];
      }
      loaded += sum;
    }
  }
}
