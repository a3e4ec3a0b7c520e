package io.phenixdb.parser.vector;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** The distance operators of vectors, and the functions that VECTOR_DISTANCE calls. */
public final class VectorOperators {

  /** {@code a <-> b}. */
  public static final DistanceOperator EUCLIDEAN = new DistanceOperator("<->");

  /** {@code a <=> b}: cosine distance of vectors; NULL-safe {@code =} of other operands. */
  public static final DistanceOperator COSINE = new DistanceOperator("<=>");

  /** {@code a <#> b}, the negative inner product. */
  public static final DistanceOperator NEGATIVE_INNER_PRODUCT = new DistanceOperator("<#>");

  /** {@code a <+> b}. */
  public static final DistanceOperator MANHATTAN = new DistanceOperator("<+>");

  /** {@code a <~> b}. */
  public static final DistanceOperator HAMMING = new DistanceOperator("<~>");

  /** {@code a <%> b}. */
  public static final DistanceOperator JACCARD = new DistanceOperator("<%>");

  private static final Map<DistanceMetric, DistanceFunction> DISTANCES = distances();

  private VectorOperators() {}

  /**
   * Returns the function that {@code VECTOR_DISTANCE(a, b, metric)} calls, with the two vectors as
   * operands.
   */
  public static DistanceFunction distance(DistanceMetric metric) {
    return Objects.requireNonNull(DISTANCES.get(metric));
  }

  private static Map<DistanceMetric, DistanceFunction> distances() {
    Map<DistanceMetric, DistanceFunction> functions = new EnumMap<>(DistanceMetric.class);
    for (DistanceMetric metric : DistanceMetric.values()) {
      functions.put(metric, new DistanceFunction(metric));
    }
    return functions;
  }
}
