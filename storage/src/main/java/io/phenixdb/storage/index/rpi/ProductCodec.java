package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.kernel.VectorKernels;
import io.phenixdb.storage.runtime.schedule.ParallelParts;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Product quantization of residuals: a vector's difference r to its leaf's centroid c is cut into
 * segments, and of each the nearest of 64 trained codewords is noted.
 *
 * <p>Source: Jegou, Douze and Schmid, Product Quantization for Nearest Neighbor Search (TPAMI
 * 2011). With s the codewords in a row and e = r - s what they miss, |q - c - s|^2 = |q - x|^2 +
 * |e|^2 + 2 (q - x) . e. Less |e|^2, which is known, the error 2 (q - x) . e has mean zero and is
 * small for the vectors that count, those near the query. Hence {@code slope} = -2 and {@code
 * offset} = |s|^2 - |e|^2 + 2 (c - mu) . s. Six bits a segment, where the paper has eight, let a
 * register serve as the table.
 */
final class ProductCodec implements VectorCodec {
  private static final int BLOCK = VectorKernels.BLOCK;

  /** Codewords of a segment. */
  private static final int WORDS = 64;

  private static final int ITERATIONS = 10;

  /**
   * Standard errors of the rounded table entries by which inner products are overestimated, and so
   * distances underestimated: where codewords are almost exact, rounding is what errs most.
   */
  private static final float ROUNDING_ERRORS = 3;

  private final int dimension;
  private final int segment;
  private final int groups;
  private final float[] mean;

  /** Codewords, component-major: {@code float[codedDimension * 64]}. */
  private final float[] words;

  private final SignCodec routing;

  private ProductCodec(int dimension, int segment, float[] mean) {
    this.dimension = dimension;
    this.segment = segment;
    this.groups = Math.ceilDiv(dimension, segment);
    this.mean = Arrays.copyOf(mean, groups * segment);
    this.words = new float[groups * segment * WORDS];
    this.routing = new SignCodec(dimension, Arrays.copyOf(mean, dimension));
  }

  /**
   * Learns codewords by k-means, each segment for itself, on all cores.
   *
   * @param segment components of a segment; the last one may be filled up with zeros
   * @param residuals row-major, at least one row
   */
  static ProductCodec train(int dimension, int segment, float[] mean, float[] residuals) {
    ProductCodec codec = new ProductCodec(dimension, segment, mean);
    ParallelParts.forEach(codec.groups, group -> codec.train(group, residuals));
    return codec;
  }

  private void train(int group, float[] residuals) {
    int rows = residuals.length / dimension;
    int width = Math.min(segment, dimension - group * segment);
    SplittableRandom random = new SplittableRandom(group);
    for (int word = 0; word < WORDS; word++) {
      place(group, word, width, residuals, random.nextInt(rows));
    }
    float[] part = new float[segment];
    float[] distances = new float[WORDS];
    for (int iteration = 0; iteration < ITERATIONS; iteration++) {
      float[] sums = new float[WORDS * width];
      int[] counts = new int[WORDS];
      for (int row = 0; row < rows; row++) {
        System.arraycopy(residuals, row * dimension + group * segment, part, 0, width);
        int word = nearest(group, part, distances);
        counts[word]++;
        for (int i = 0; i < width; i++) {
          sums[word * width + i] += part[i];
        }
      }
      for (int word = 0; word < WORDS; word++) {
        if (counts[word] == 0) {
          place(group, word, width, residuals, random.nextInt(rows));
        } else {
          for (int i = 0; i < width; i++) {
            words[wordAt(group, i) + word] = sums[word * width + i] / counts[word];
          }
        }
      }
    }
  }

  private void place(int group, int word, int width, float[] residuals, int row) {
    for (int i = 0; i < width; i++) {
      words[wordAt(group, i) + word] = residuals[row * dimension + group * segment + i];
    }
  }

  /** Where the 64 codewords' values of a segment's component begin. */
  private int wordAt(int group, int component) {
    return (group * segment + component) * WORDS;
  }

  /** The codeword nearest to a segment. */
  private int nearest(int group, float[] part, float[] distances) {
    Arrays.fill(distances, 0);
    for (int i = 0; i < segment; i++) {
      float value = part[i];
      int from = wordAt(group, i);
      for (int word = 0; word < WORDS; word++) {
        float difference = words[from + word] - value;
        distances[word] += difference * difference;
      }
    }
    int best = 0;
    for (int word = 1; word < WORDS; word++) {
      best = distances[word] < distances[best] ? word : best;
    }
    return best;
  }

  @Override
  public int dimension() {
    return dimension;
  }

  @Override
  public int codedDimension() {
    return groups * segment;
  }

  @Override
  public int groups() {
    return groups;
  }

  @Override
  public SignCodec routing() {
    return routing;
  }

  @Override
  public void transform(float[] vector, int offset, float[] out) {
    System.arraycopy(vector, offset, out, 0, dimension);
    Arrays.fill(out, dimension, codedDimension(), 0);
  }

  @Override
  public double encode(
      float[] vector,
      float[] centroid,
      int position,
      byte[] codes,
      float[] slopes,
      float[] offsets) {
    int at = (position >> 6) * groups * BLOCK + VectorKernels.blockPosition(position & 63);
    float[] part = new float[segment];
    float[] distances = new float[WORDS];
    float codedNorm = 0;
    float error = 0;
    float center = 0;
    for (int group = 0; group < groups; group++) {
      int first = group * segment;
      for (int i = 0; i < segment; i++) {
        part[i] = vector[first + i] - centroid[first + i];
      }
      int word = nearest(group, part, distances);
      codes[at + group * BLOCK] = (byte) word;
      error += distances[word];
      for (int i = 0; i < segment; i++) {
        float coded = words[wordAt(group, i) + word];
        codedNorm += coded * coded;
        center += (centroid[first + i] - mean[first + i]) * coded;
      }
    }
    float offset = codedNorm - error + 2 * center;
    boolean finite = Float.isFinite(offset);
    slopes[position] = finite ? -2 : 0;
    offsets[position] = finite ? offset : Float.NEGATIVE_INFINITY; // Always ranked.
    return finite ? error / dimension : 0;
  }

  @Override
  public void table(float[] query, byte[] table, float[] scratch, float[] scaleAndBase) {
    float widest = 0;
    float base = 0;
    for (int group = 0; group < groups; group++) {
      int row = group * WORDS;
      Arrays.fill(scratch, row, row + WORDS, 0);
      for (int i = 0; i < segment; i++) {
        float value = query[group * segment + i] - mean[group * segment + i];
        int from = wordAt(group, i);
        for (int word = 0; word < WORDS; word++) {
          scratch[row + word] += value * words[from + word];
        }
      }
      float least = Float.POSITIVE_INFINITY;
      float most = Float.NEGATIVE_INFINITY;
      for (int word = row; word < row + WORDS; word++) {
        least = Math.min(least, scratch[word]);
        most = Math.max(most, scratch[word]);
      }
      for (int word = row; word < row + WORDS; word++) {
        scratch[word] -= least;
      }
      base += least;
      widest = Math.max(widest, most - least);
    }
    float scale = widest / VectorKernels.levels(groups);
    float inverse = scale > 0 ? 1 / scale : 0;
    for (int i = 0; i < groups * WORDS; i++) {
      table[i] = (byte) (int) (scratch[i] * inverse + 0.5f);
    }
    scaleAndBase[0] = scale;
    scaleAndBase[1] = base + ROUNDING_ERRORS * scale * (float) Math.sqrt(groups / 12.0);
  }

  @Override
  public void write(StructureWriter out) throws IOException {
    out.writeFloats(mean, mean.length);
    out.writeFloats(words, words.length);
  }

  /** Reads a codec for a space of the same dimension with segments of the same length. */
  static ProductCodec read(StructureReader in, int dimension, int segment) {
    float[] mean = new float[Math.ceilDiv(dimension, segment) * segment];
    in.readFloats(mean, mean.length);
    ProductCodec codec = new ProductCodec(dimension, segment, mean);
    in.readFloats(codec.words, codec.words.length);
    return codec;
  }
}
