package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.dataset.NearestNeighbours;
import io.phenixdb.benchmarks.dataset.TopicEmbeddings;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Vectors to index, queries, and the truth about them.
 *
 * @param name with sizes
 */
record VectorData(String name, float[][] vectors, float[][] queries, NearestNeighbours truth) {
  /** Where Debian's package dataset-fashion-mnist installs its files. */
  static final Path FASHION_FOLDER = Path.of("/usr/share/datasets/fashion-mnist");

  private static final int DIMENSION = 128;
  private static final int IMAGES_INDEXED = 9_000;
  private static final String IMAGES = "t10k-images-idx3-ubyte.gz";

  private static VectorData of(String name, float[][] vectors, float[][] queries, int neighbours) {
    return new VectorData(
        String.format(
            java.util.Locale.ROOT, "%s %,d x %d", name, vectors.length, vectors[0].length),
        vectors,
        queries,
        NearestNeighbours.of(vectors, queries, neighbours));
  }

  /** The synthetic set {@code mixture}. */
  static VectorData mixture(int vectors, int queries, int neighbours) {
    GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
    return of("mixture", mixture.draw(vectors, 43), mixture.draw(queries, 44), neighbours);
  }

  /** The synthetic set {@code hard}, whose queries lie beside the vectors. */
  static VectorData hard(int vectors, int queries, int neighbours) {
    GaussianMixture mixture = GaussianMixture.hard(DIMENSION);
    return of("hard", mixture.draw(vectors, 43), mixture.drawShifted(queries, 44), neighbours);
  }

  /** Generated embeddings of 384 dimensions with overlapping topics. */
  static VectorData topics(int vectors, int queries, int neighbours) {
    TopicEmbeddings topics = new TopicEmbeddings(384);
    return of("topics", topics.draw(vectors, 43), topics.draw(queries, 44), neighbours);
  }

  /** Fashion-MNIST with test images as queries; empty unless Debian's package is installed. */
  static Optional<VectorData> fashion(int queries, int neighbours) throws IOException {
    if (!Files.isDirectory(FASHION_FOLDER)) {
      return Optional.empty();
    }
    float[][] training = images(FASHION_FOLDER.resolve("train-images-idx3-ubyte.gz"));
    float[][] test = Arrays.copyOf(images(FASHION_FOLDER.resolve(IMAGES)), queries);
    return Optional.of(of("Fashion-MNIST", training, test, neighbours));
  }

  /**
   * Handwritten digits of 28 x 28 pixels, the first 9,000 indexed and the rest as queries; empty
   * unless the variable {@code PHENIX_MNIST} names the file of MNIST's test images.
   */
  static Optional<VectorData> digits(int queries, int neighbours) throws IOException {
    String file = System.getenv("PHENIX_MNIST");
    if (file == null) {
      return Optional.empty();
    }
    float[][] all = images(Path.of(file));
    return Optional.of(
        of(
            "digits",
            Arrays.copyOf(all, IMAGES_INDEXED),
            Arrays.copyOfRange(all, IMAGES_INDEXED, Math.min(all.length, IMAGES_INDEXED + queries)),
            neighbours));
  }

  static float[][] images(Path file) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
      int magic = in.readInt();
      if (magic != 0x803) {
        throw new IOException(file + " holds no images: it begins with " + magic);
      }
      float[][] images = new float[in.readInt()][];
      int pixels = in.readInt() * in.readInt();
      byte[] bytes = new byte[pixels];
      for (int i = 0; i < images.length; i++) {
        in.readFully(bytes);
        images[i] = new float[pixels];
        for (int j = 0; j < pixels; j++) {
          images[i][j] = bytes[j] & 0xff;
        }
      }
      return images;
    }
  }
}
