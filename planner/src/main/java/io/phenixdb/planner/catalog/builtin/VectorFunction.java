package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_VECTOR;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.index.vector.Distance;
import org.jspecify.annotations.Nullable;

/**
 * Functions of vectors. Two VECTOR operands have one dimension, checked again at run time (22000).
 */
public enum VectorFunction implements ScalarFunction {
  EUCLIDEAN_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR)
          .gives(DOUBLE)
          .named("EUCLIDEAN_DISTANCE", "L2_DISTANCE", "<->")
          .written("L2_DISTANCE")),
  EUCLIDEAN_SQUARED_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR).gives(DOUBLE).named("EUCLIDEAN_SQUARED_DISTANCE").hidden()),
  COSINE_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR)
          .gives(DOUBLE)
          .named("COSINE_DISTANCE", "<=>")
          .written("COSINE_DISTANCE")),
  DOT_DISTANCE(takes(ANY_VECTOR, ANY_VECTOR).gives(DOUBLE).named("DOT_DISTANCE", "<#>").hidden()),
  MANHATTAN_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR)
          .gives(DOUBLE)
          .named("MANHATTAN_DISTANCE", "L1_DISTANCE", "<+>")
          .written("L1_DISTANCE")),
  HAMMING_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR)
          .gives(DOUBLE)
          .named("HAMMING_DISTANCE", "<~>")
          .written("HAMMING_DISTANCE")),
  JACCARD_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR)
          .gives(DOUBLE)
          .named("JACCARD_DISTANCE", "<%>")
          .written("JACCARD_DISTANCE")),
  POINCARE_DISTANCE(
      takes(ANY_VECTOR, ANY_VECTOR).gives(DOUBLE).named("POINCARE_DISTANCE").hidden()),
  ANGULAR_DISTANCE(takes(ANY_VECTOR, ANY_VECTOR).gives(DOUBLE).named("ANGULAR_DISTANCE").hidden()),
  INNER_PRODUCT(takes(ANY_VECTOR, ANY_VECTOR).gives(DOUBLE)),
  L2_NORM(takes(ANY_VECTOR).gives(DOUBLE)),
  L2_NORMALIZE(takes(ANY_VECTOR).gives(typeOf(0))),
  VECTOR_DIMS(takes(ANY_VECTOR).gives(INTEGER)),
  /** One where a component is positive. */
  BINARY_QUANTIZE(takes(ANY_VECTOR).gives(new ResultType.Vector(0, VectorElement.BINARY))),
  /** From the upper half-space to the Poincare ball. */
  CAYLEY(takes(ANY_VECTOR).gives(new ResultType.Vector(0, VectorElement.FLOAT32))),
  CAYLEY_INVERSE(takes(ANY_VECTOR).gives(new ResultType.Vector(0, VectorElement.FLOAT32))),
  /** One component more. */
  POINCARE_TO_LORENTZ(takes(ANY_VECTOR).gives(new ResultType.Vector(1, VectorElement.FLOAT32))),
  LORENTZ_TO_POINCARE(takes(ANY_VECTOR).gives(new ResultType.Vector(-1, VectorElement.FLOAT32))),
  /** Arguments: name of a vector index, query as vector or text, number of rows; percent. */
  VECTOR_INDEX_ACCURACY(
      takes(VARCHAR, ANY, INTEGER).gives(DOUBLE).nullable().varying(Stability.STATEMENT)),
  VECTOR_ADD(
      takes(ANY_VECTOR, ANY_VECTOR).gives(ResultType.Derived.COMPUTED_VECTOR).named("+").hidden()),
  VECTOR_SUBTRACT(
      takes(ANY_VECTOR, ANY_VECTOR).gives(ResultType.Derived.COMPUTED_VECTOR).named("-").hidden()),
  VECTOR_MULTIPLY(
      takes(ANY_VECTOR, ANY_VECTOR).gives(ResultType.Derived.COMPUTED_VECTOR).named("*").hidden());

  private final Declaration declaration;

  VectorFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  /** The distance that it computes, or null. */
  public @Nullable Distance distance() {
    String suffix = "_DISTANCE";
    return name().endsWith(suffix) ? Distance.valueOf(name().replace(suffix, "")) : null;
  }
}
