package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.kernel.NibbleKernels;

/** A query in the integer form that is multiplied with codes. Reusable; confined to one thread. */
final class QuantizedVector {
  private static final int LANES = NibbleKernels.LANES;

  /** Adding this to a float puts its nearest integer into the low bits of the mantissa. */
  private static final float ROUNDER = 12_582_912f;

  private final int[] components;
  private final short[] weights;
  private float offset;
  private float unit;

  /** For vectors of a length that is a multiple of 64. */
  QuantizedVector(int length) {
    this.components = new int[length];
    this.weights = new short[length + LANES];
  }

  /** Takes a vector and its offset, which {@link Codes} describes. */
  void set(float[] image, float offset) {
    this.offset = offset;
    // By the Cauchy-Schwarz inequality, no lane overflows with this scale, whatever the code.
    int perLane = image.length / LANES;
    double most = Short.MAX_VALUE - 1 - 0.5 * 7.5 * perLane;
    float scale = (float) (most / (7.5 * Math.sqrt((double) perLane * largestLaneSquares(image))));
    unit = Float.isFinite(scale) ? 1 / scale : 0;
    float factor = Float.isFinite(scale) ? scale : 0;
    for (int i = 0; i < components.length; i++) {
      components[i] =
          Float.floatToRawIntBits(image[i] * factor + ROUNDER) - Float.floatToRawIntBits(ROUNDER);
    }
    NibbleKernels.weigh(components, weights);
  }

  private static float largestLaneSquares(float[] image) {
    float largest = 0;
    for (int lane = 0; lane < LANES; lane += 4) {
      float first = 0;
      float second = 0;
      float third = 0;
      float fourth = 0;
      for (int i = lane; i < image.length; i += LANES) {
        first += image[i] * image[i];
        second += image[i + 1] * image[i + 1];
        third += image[i + 2] * image[i + 2];
        fourth += image[i + 3] * image[i + 3];
      }
      largest = Math.max(largest, Math.max(Math.max(first, second), Math.max(third, fourth)));
    }
    return largest;
  }

  short[] weights() {
    return weights;
  }

  float offset() {
    return offset;
  }

  /** The length that an integer component of 1 stands for. */
  float unit() {
    return unit;
  }
}
