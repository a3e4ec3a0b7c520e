package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.NibbleKernels;
import io.phenixdb.storage.kernel.VectorKernels;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The space in which vectors are quantized. A vector of the {@link IndexSpace} is centred, padded
 * and rotated, which makes its components roughly normal. The result is its <em>image</em>.
 * Immutable.
 *
 * @param flips the signs that precede each of two Hadamard transforms
 * @param subspace what the codes cover, or null if they cover the whole image
 */
record CodeSpace(float[] mean, float[] flips, @Nullable Subspace subspace) {
  private static final VectorKernels KERNELS = VectorKernels.best();

  /** Pairs of near vectors from which the mean and the subspace are learned. */
  private static final int SAMPLED_PAIRS = 3072;

  /** Limits the memory of that sample for very long vectors. */
  private static final int SAMPLED_FLOATS = 6 << 20;

  /** Learns a space from rows in an order in which near vectors follow each other. */
  static CodeSpace train(VectorStore store, IndexSpace space, long[] order) {
    int length = lengthFor(space.dimension());
    SplittableRandom random = new SplittableRandom(order.length);
    int[] slots =
        random
            .ints(Math.min(SAMPLED_PAIRS, SAMPLED_FLOATS / 2 / length), 0, order.length - 1)
            .flatMap(first -> IntStream.of(first, first + 1))
            .map(place -> Math.max(0, store.find(order[place])))
            .toArray();
    float[][] images = new float[slots.length][length];
    float[] mean =
        store.reading(
            slots,
            0,
            slots.length,
            () -> {
              IntStream.range(0, slots.length)
                  .forEach(i -> space.project(store, slots[i], images[i], 0));
              return space.mean(store, slots, 0, slots.length);
            });
    CodeSpace whole = around(mean, random);
    Arrays.stream(images).forEach(whole::rotate);
    return new CodeSpace(mean, whole.flips, Subspace.of(images));
  }

  /** A space whose codes cover the whole image. */
  static CodeSpace around(float[] mean, SplittableRandom random) {
    float[] flips = new float[2 * Integer.highestOneBit(lengthFor(mean.length))];
    for (int i = 0; i < flips.length; i++) {
      flips[i] = random.nextBoolean() ? 1 : -1;
    }
    return new CodeSpace(mean, flips, null);
  }

  static int lengthFor(int dimension) {
    return Math.ceilDiv(dimension, NibbleKernels.BLOCK) * NibbleKernels.BLOCK;
  }

  /** Components of an image, a multiple of 64. */
  int imageLength() {
    return lengthFor(mean.length);
  }

  /** Components of a code, a multiple of 64. */
  int codeLength() {
    return subspace == null ? imageLength() : subspace.length();
  }

  /** Replaces a vector with its image, and returns the squared norm of that. */
  float rotate(float[] image) {
    for (int i = 0; i < mean.length; i++) {
      image[i] -= mean[i];
    }
    Arrays.fill(image, mean.length, image.length, 0);
    int window = flips.length / 2;
    for (int round = 0; round < 2; round++) {
      int start = round * (image.length - window);
      KERNELS.multiply(image, start, flips, round * window, window);
      KERNELS.hadamard(image, start, window);
    }
    return KERNELS.dot(image, 0, image, 0, image.length);
  }

  void write(StructureWriter out) throws IOException {
    out.writeFloats(mean, mean.length);
    out.writeFloats(flips, flips.length);
    Subspace.write(subspace, out);
  }

  static CodeSpace read(StructureReader in, int dimension) {
    int length = lengthFor(dimension);
    return new CodeSpace(
        in.readFloats(dimension),
        in.readFloats(2 * Integer.highestOneBit(length)),
        Subspace.read(in, length));
  }
}
