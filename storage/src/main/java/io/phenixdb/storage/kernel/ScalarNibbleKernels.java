package io.phenixdb.storage.kernel;

/** {@link NibbleKernels} in plain loops. */
final class ScalarNibbleKernels implements NibbleKernels {
  @Override
  public void dotMany(short[] weights, int[] codes, int offset, int stride, int count, int[] out) {
    for (int i = 0; i < count; i++) {
      out[i] = dotOne(weights, codes, offset + i * stride);
    }
  }

  private static int dotOne(short[] weights, int[] codes, int offset) {
    int blocks = weights.length / BLOCK;
    int total = 0;
    for (int lane = 0; lane < LANES; lane++) {
      int sum = weights[blocks * BLOCK + lane];
      for (int block = 0; block < blocks; block++) {
        int bits = codes[offset + block * BLOCK_INTS + lane / 2] >>> lane % 2 * 16 & 0xffff;
        for (int place = 0; place < 4; place++) {
          sum += weights[block * BLOCK + place * LANES + lane] * (bits >>> 4 * place);
        }
      }
      total += (short) sum;
    }
    return total;
  }

  @Override
  public int dot(int[] left, int leftOffset, int[] right, int rightOffset, int blocks) {
    int total = 0;
    for (int i = 0; i < blocks * BLOCK_INTS; i++) {
      for (int shift = 0; shift < Integer.SIZE; shift += 4) {
        total += (left[leftOffset + i] >>> shift & 15) * (right[rightOffset + i] >>> shift & 15);
      }
    }
    return total;
  }
}
