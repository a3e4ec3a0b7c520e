package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.kernel.VectorKernels;
import java.io.IOException;
import java.util.SplittableRandom;

/**
 * The code of a vector relative to its leaf: one bit a component of the rotated residual, and two
 * factors that turn a query's inner product with those signs into an estimate of the squared
 * distance.
 *
 * <p>Source: Gao and Long, RaBitQ (SIGMOD 2024). With o = x - c the rotated residual and xbar =
 * sign(o) / sqrt(D): A = |o|^2 / (xbar . o), {@code offset} = |o|^2 + 2A xbar . (c - mu), {@code
 * slope} = -2A, and |q - x|^2 is about |q - c|^2 + offset + slope * xbar . (q - mu). The right-hand
 * factor depends on the query alone, hence one table a query. The standard error of xbar . (q - c)
 * is |q - c| * sqrt((1 - w^2) / (D - 1)), w = xbar . o / |o|.
 *
 * <p>The rotation consists of sign flips and Hadamard transforms. If the padded dimension is not a
 * power of two, it uses two overlapping windows that are. Immutable and thread-safe.
 */
final class SignCodec implements VectorCodec {
  private static final VectorKernels KERNELS = VectorKernels.best();

  /** Any seed will do: files hold the flips themselves. */
  private static final long SEED = 0x5048454E4958L;

  private final int dimension;
  private final int rotated;
  private final int window;
  private final int rounds;
  private final float[] flips;
  private final float[] mean;

  /**
   * A codec for a space.
   *
   * @param mean mu, near the middle of the vectors, so that table entries are small
   */
  SignCodec(int dimension, float[] mean) {
    this(dimension);
    SplittableRandom random = new SplittableRandom(SEED);
    for (int i = 0; i < flips.length; i++) {
      flips[i] = random.nextBoolean() ? 1 : -1;
    }
    transform(mean, 0, this.mean);
  }

  private SignCodec(int dimension) {
    this.dimension = dimension;
    this.rotated = Math.max(16, (dimension + 15) & -16);
    this.window = Integer.highestOneBit(rotated);
    this.rounds = window == rotated ? 2 : 4;
    this.flips = new float[rounds * window];
    this.mean = new float[rotated];
  }

  /** Writes the flips and the rotated mean. */
  @Override
  public void write(StructureWriter out) throws IOException {
    out.writeFloats(flips, flips.length);
    out.writeFloats(mean, mean.length);
  }

  /** Reads a codec for a space of the same dimension. */
  static SignCodec read(StructureReader in, int dimension) {
    SignCodec codec = new SignCodec(dimension);
    in.readFloats(codec.flips, codec.flips.length);
    in.readFloats(codec.mean, codec.mean.length);
    return codec;
  }

  @Override
  public int dimension() {
    return dimension;
  }

  @Override
  public int codedDimension() {
    return rotated;
  }

  @Override
  public SignCodec routing() {
    return this;
  }

  /** Groups of six components. */
  @Override
  public int groups() {
    return (rotated + VectorKernels.GROUP - 1) / VectorKernels.GROUP;
  }

  /** Rotates. */
  @Override
  public void transform(float[] vector, int offset, float[] out) {
    System.arraycopy(vector, offset, out, 0, dimension);
    for (int i = dimension; i < rotated; i++) {
      out[i] = 0;
    }
    for (int round = 0; round < rounds; round++) {
      int start = (round & 1) == 0 ? 0 : rotated - window;
      KERNELS.multiply(out, start, flips, round * window, window);
      KERNELS.hadamard(out, start, window);
    }
  }

  @Override
  public void table(float[] query, byte[] table, float[] scratch, float[] scaleAndBase) {
    // (q - mu) / sqrt(D), padded.
    int groups = groups();
    float[] prepared = new float[groups * VectorKernels.GROUP];
    float scale = (float) (1 / Math.sqrt(rotated));
    for (int i = 0; i < rotated; i++) {
      prepared[i] = (query[i] - mean[i]) * scale;
    }
    KERNELS.signTable(prepared, groups, VectorKernels.levels(groups), table, scratch, scaleAndBase);
  }

  /** The error is (1 - w^2) / (D - 1). */
  @Override
  public double encode(
      float[] vector,
      float[] centroid,
      int position,
      byte[] codes,
      float[] slopes,
      float[] offsets) {
    int groups = groups();
    int at =
        (position >> 6) * groups * VectorKernels.BLOCK + VectorKernels.blockPosition(position & 63);
    float squaredNorm = 0;
    float signedResidual = 0;
    float signedCentroid = 0;
    for (int group = 0; group < groups; group++) {
      int bits = 0;
      int first = group * VectorKernels.GROUP;
      int last = Math.min(rotated, first + VectorKernels.GROUP);
      for (int i = first; i < last; i++) {
        float residual = vector[i] - centroid[i];
        float center = centroid[i] - mean[i];
        squaredNorm += residual * residual;
        // Without a branch, which would be mispredicted every other time.
        int sign = Float.floatToRawIntBits(residual) & Integer.MIN_VALUE;
        bits |= (~sign >>> 31) << (i - first);
        signedResidual += Math.abs(residual);
        signedCentroid += Float.intBitsToFloat(Float.floatToRawIntBits(center) ^ sign);
      }
      codes[at + group * VectorKernels.BLOCK] = (byte) ((bits & 15) << 2 | bits >> 4);
    }
    float scale = (float) (1 / Math.sqrt(rotated));
    float alignment = signedResidual * scale;
    float factor = squaredNorm > 0 ? squaredNorm / alignment : 0;
    float offset = squaredNorm + 2 * factor * signedCentroid * scale;
    if (Float.isFinite(offset) && Float.isFinite(factor)) {
      slopes[position] = -2 * factor;
      offsets[position] = offset;
    } else {
      slopes[position] = 0;
      offsets[position] = Float.NEGATIVE_INFINITY; // Beyond float arithmetic: always ranked.
    }
    double cosine = squaredNorm > 0 ? Math.min(1, alignment / Math.sqrt(squaredNorm)) : 1;
    return (1 - cosine * cosine) / (rotated - 1);
  }
}
