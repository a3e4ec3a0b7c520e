package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.kernel.VectorKernels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The principal subspace of the differences between near vectors. Walks compare vectors within it,
 * because its short codes take two cache lines where full codes take up to dozens. Immutable and
 * thread-safe.
 *
 * <p>The axes are found 64 at a time by subspace iteration, and are then mixed, so that all
 * coordinates have about the same variance. What lies outside is the <em>tail</em> of a vector. The
 * squared distance between two tails is estimated as a fixed share of their squared norms.
 */
final class Subspace {
  private static final VectorKernels KERNELS = VectorKernels.best();
  private static final int AXES_AT_ONCE = 64;
  private static final int MIN_AXES = 128;
  private static final int MAX_AXES = 384;
  private static final int ITERATIONS = 2;

  /** The share of the squared differences that the subspace must explain. */
  private static final double EXPLAINED = 0.7;

  /** The tails of nearest neighbours differ by about this share of those of the sampled pairs. */
  private static final float NEAREST_TAILS = 0.6f;

  /** One pair in this many is kept out of the training, to measure that share. */
  private static final int HELD_OUT = 8;

  private final float[][] axes;
  private final int[] zeros;
  private final Codes axisCodes;
  private final float tailShare;

  private Subspace(List<float[]> axes, float tailShare) {
    this.axes = axes.toArray(float[][]::new);
    this.zeros = new int[axes.size()];
    this.axisCodes = new Codes(axes.getFirst().length, axes.size());
    this.tailShare = tailShare;
    IntStream.range(0, axes.size()).forEach(axis -> axisCodes.encode(axis, axes.get(axis), 1, 0));
  }

  /** The most axes for images of a length: more would save too little. */
  static int maxLength(int length) {
    return Math.min(MAX_AXES, length / 2 / AXES_AT_ONCE * AXES_AT_ONCE);
  }

  /**
   * Finds the subspace, or returns null if few axes cannot explain the differences.
   *
   * @param images pairs of near vectors, one after the other
   */
  static @Nullable Subspace of(float[][] images) {
    int length = images[0].length;
    float[][] differences = new float[images.length / 2][];
    for (int pair = 0; pair < differences.length; pair++) {
      differences[pair] = images[2 * pair].clone();
      addScaled(differences[pair], -1, images[2 * pair + 1]);
    }
    int heldOut = differences.length / HELD_OUT;
    float[][] test = Arrays.copyOf(differences, heldOut);
    float[][] training = Arrays.copyOfRange(differences, heldOut, differences.length);
    Random random = new Random(length);
    List<float[]> axes = new ArrayList<>();
    while (axes.size() < maxLength(length) && maxLength(length) >= MIN_AXES) {
      addAxes(axes, training, random);
      double tails = squaredTails(test, axes);
      if (axes.size() >= MIN_AXES && tails < (1 - EXPLAINED) * squaredTails(test, List.of())) {
        double share = tails / squaredTails(Arrays.copyOf(images, 2 * heldOut), axes);
        return new Subspace(
            mixed(axes, random), (float) (share > 0 ? Math.min(1, share) : 0) * NEAREST_TAILS);
      }
    }
    return null;
  }

  private static void addAxes(List<float[]> axes, float[][] rows, Random random) {
    int first = axes.size();
    for (int i = 0; i < AXES_AT_ONCE; i++) {
      axes.add(combination(Arrays.asList(rows), random));
    }
    orthonormalize(axes, first);
    for (int iteration = 0; iteration < ITERATIONS; iteration++) {
      float[][] next = new float[AXES_AT_ONCE][rows[0].length];
      for (float[] row : rows) {
        for (int i = 0; i < next.length; i++) {
          addScaled(next[i], dot(row, axes.get(first + i)), row);
        }
      }
      for (int i = 0; i < next.length; i++) {
        axes.set(first + i, next[i]);
      }
      orthonormalize(axes, first);
    }
  }

  private static List<float[]> mixed(List<float[]> axes, Random random) {
    List<float[]> mixed = new ArrayList<>();
    axes.forEach(axis -> mixed.add(combination(axes, random)));
    orthonormalize(mixed, 0);
    return mixed;
  }

  private static float[] combination(List<float[]> rows, Random random) {
    float[] sum = new float[rows.getFirst().length];
    rows.forEach(row -> addScaled(sum, (float) random.nextGaussian(), row));
    return sum;
  }

  /** Gram-Schmidt, twice for accuracy. An axis that depends on the others becomes any new one. */
  private static void orthonormalize(List<float[]> axes, int first) {
    for (int i = first; i < axes.size(); i++) {
      float[] axis = axes.get(i);
      for (int round = 0; round < 2; round++) {
        for (float[] earlier : axes.subList(0, i)) {
          addScaled(axis, -dot(axis, earlier), earlier);
        }
        double squares = 0;
        for (float component : axis) {
          squares += (double) component * component;
        }
        for (int j = 0; j < axis.length; j++) {
          axis[j] = squares > 0 ? (float) (axis[j] / Math.sqrt(squares)) : i == j ? 1 : 0;
        }
      }
    }
  }

  private static double squaredTails(float[][] rows, List<float[]> axes) {
    double sum = 0;
    for (float[] row : rows) {
      sum += dot(row, row);
      for (float[] axis : axes) {
        sum -= Math.pow(dot(row, axis), 2);
      }
    }
    return sum;
  }

  private static float dot(float[] left, float[] right) {
    return KERNELS.dot(left, 0, right, 0, left.length);
  }

  private static void addScaled(float[] sum, float factor, float[] addend) {
    for (int i = 0; i < sum.length; i++) {
      sum[i] += factor * addend[i];
    }
  }

  /** The number of axes, a multiple of 64. */
  int length() {
    return axes.length;
  }

  /** Writes the coordinates of an image. */
  void project(float[] image, float[] coordinates) {
    KERNELS.dotMany(image, 0, axes, zeros, axes.length, image.length, coordinates);
  }

  /** Approximates the coordinates of an image, several times faster. */
  void project(QuantizedVector image, int[] scratch, float[] coordinates) {
    axisCodes.estimateProducts(image, scratch, coordinates);
  }

  static void write(@Nullable Subspace subspace, StructureWriter out) throws IOException {
    out.writeInt(subspace == null ? 0 : subspace.length() / AXES_AT_ONCE);
    if (subspace != null) {
      for (float[] axis : subspace.axes) {
        out.writeFloats(axis, axis.length);
      }
      out.writeDouble(subspace.tailShare);
    }
  }

  /** Reads the subspace of images of a length, if there is one. */
  static @Nullable Subspace read(StructureReader in, int length) {
    int count = AXES_AT_ONCE * in.readInt(0, MAX_AXES / AXES_AT_ONCE);
    List<float[]> axes = IntStream.range(0, count).mapToObj(_ -> in.readFloats(length)).toList();
    return count == 0 ? null : new Subspace(axes, (float) in.readDouble());
  }

  /** The offset for {@link Codes} of a vector with these squared norms, inside and in all. */
  float offset(float inside, float whole) {
    return inside + tailShare * Math.max(0, whole - inside);
  }
}
