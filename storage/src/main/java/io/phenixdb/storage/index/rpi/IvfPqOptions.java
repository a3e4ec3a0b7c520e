package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.IndexOptions;
import io.phenixdb.storage.index.vector.StructureReader;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The settings of an IVF_PQ index.
 *
 * @param lists lists that a build aims for: {@code lists}, 1 to 65,536; 0 for as many as give each
 *     256 vectors. More come as the table grows
 * @param segments parts into which a vector is cut, each of which takes a byte: {@code m}, 1 to
 *     8,192; 0 for one for each four components
 */
public record IvfPqOptions(int lists, int segments) {
  private static final int STANDARD_LIST = 256;
  private static final int SHORTEST_LIST = 64;
  private static final int LONGEST_LIST = 2048;
  private static final int STANDARD_SEGMENT = 4;

  /** What an index has unless something else is written. */
  public static IvfPqOptions defaults() {
    return new IvfPqOptions(0, 0);
  }

  /**
   * The settings as written; what is not written has its default.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22023 for one that is unknown or out of
   *     range
   */
  public static IvfPqOptions of(Map<String, String> written) {
    IndexOptions options = IndexOptions.of("an IVF_PQ index", written, List.of("lists", "m"));
    return new IvfPqOptions(
        options.number("lists", 1, 65_536, 0), options.number("m", 1, RpiIndex.MAX_DIMENSION, 0));
  }

  TreeMethod method() {
    return new Method();
  }

  private int segmentLength(int dimension) {
    int length =
        segments == 0 ? STANDARD_SEGMENT : Math.ceilDiv(dimension, Math.min(dimension, segments));
    return Math.min(length, dimension);
  }

  private final class Method implements TreeMethod {
    @Override
    public TreeShape shape(long vectors) {
      long list = lists == 0 ? STANDARD_LIST : vectors / lists;
      return new TreeShape(
          InnerNode.MAX_CHILDREN, (int) Math.max(SHORTEST_LIST, Math.min(LONGEST_LIST, list)));
    }

    @Override
    public VectorCodec train(int dimension, float[] mean, Supplier<float[]> residuals) {
      return ProductCodec.train(dimension, segmentLength(dimension), mean, residuals.get());
    }

    @Override
    public VectorCodec read(StructureReader in, int dimension) {
      return ProductCodec.read(in, dimension, segmentLength(dimension));
    }
  }
}
