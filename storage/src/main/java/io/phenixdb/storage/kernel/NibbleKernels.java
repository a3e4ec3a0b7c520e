package io.phenixdb.storage.kernel;

/**
 * Inner products with four-bit codes. Implementations are stateless and thread-safe, and they give
 * the same results.
 *
 * <p>A code is a run of blocks of 64 components. A block is eight ints, read as 16 lanes of 16 bits
 * with the low half of an int first. Bits {@code 4p} to {@code 4p + 3} of lane {@code l} hold
 * component {@code 16p + l}. Each lane accumulates modulo 2^16, so a product is exact if the sum of
 * each lane fits 16 bits.
 */
public interface NibbleKernels {
  /** Components of a block. */
  int BLOCK = 64;

  /** Ints of a block. */
  int BLOCK_INTS = 8;

  /** Lanes of a block. */
  int LANES = 16;

  /** The most components for which {@link #dot} is exact. */
  int MAX_COMPONENTS = 4096;

  /** The fastest implementation that this process can use. */
  static NibbleKernels best() {
    return KernelChoice.NIBBLES;
  }

  /** The scalar implementation, which is the reference for tests. */
  static NibbleKernels scalar() {
    return new ScalarNibbleKernels();
  }

  /**
   * Turns integer components into the weights that {@link #dotMany} takes.
   *
   * <p>A lane w with the nibbles n0 to n3 has n0 = w - 16 (w >> 4), and so on. The weights absorb
   * these differences, so the product needs no masks. Behind them come the start values of the
   * lanes, which subtract 7.5 from each nibble.
   *
   * @param weights receives {@code components.length + 16} values
   */
  static void weigh(int[] components, short[] weights) {
    int length = components.length;
    int[] sums = new int[LANES];
    for (int block = 0; block < length; block += BLOCK) {
      for (int lane = 0; lane < LANES; lane++) {
        int at = block + lane;
        int first = components[at];
        int second = components[at + LANES];
        int third = components[at + 2 * LANES];
        int fourth = components[at + 3 * LANES];
        weights[at] = (short) first;
        weights[at + LANES] = (short) (second - 16 * first);
        weights[at + 2 * LANES] = (short) (third - 16 * second);
        weights[at + 3 * LANES] = (short) (fourth - 16 * third);
        sums[lane] += first + second + third + fourth;
      }
    }
    for (int lane = 0; lane < LANES; lane++) {
      weights[length + lane] = (short) (-15 * sums[lane] >> 1);
    }
  }

  /**
   * For each of some codes, the sum of {@code component * (nibble - 7.5)}, rounded down in each
   * lane. Lanes are signed.
   *
   * @param weights see {@link #weigh}
   * @param stride the ints from the start of one code to that of the next
   * @param out receives {@code count} values from index 0
   */
  void dotMany(short[] weights, int[] codes, int offset, int stride, int count, int[] out);

  /** The sum of the products of the nibbles of two codes. */
  int dot(int[] left, int leftOffset, int[] right, int rightOffset, int blocks);
}
