package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.DOUBLE;
import static io.phenixdb.storage.type.DataType.INTEGER;
import static io.phenixdb.storage.type.DataType.VARBIT;

import io.phenixdb.storage.type.DataType;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * pgvector's functions and operators of vectors whose type has no dimension, and of sparse vectors.
 * Two operands have one dimension (22000).
 */
public enum OpenVectorFunction implements ExtendedFunction {
  OPEN_L2_DISTANCE(true, v -> takes(v, v).gives(DOUBLE).named("L2_DISTANCE", "<->")),
  OPEN_COSINE_DISTANCE(true, v -> takes(v, v).gives(DOUBLE).named("COSINE_DISTANCE", "<=>")),
  OPEN_L1_DISTANCE(true, v -> takes(v, v).gives(DOUBLE).named("L1_DISTANCE", "<+>")),
  OPEN_INNER_PRODUCT(true, v -> takes(v, v).gives(DOUBLE).named("INNER_PRODUCT")),
  OPEN_DOT_DISTANCE(true, v -> takes(v, v).gives(DOUBLE).named("<#>")),
  OPEN_NORM(true, v -> takes(v).gives(DOUBLE).named("L2_NORM", "VECTOR_NORM")),
  OPEN_NORMALIZE(true, v -> takes(v).gives(v).named("L2_NORMALIZE")),
  /** -1, 0 or 1. */
  VECTOR_CMP(true, v -> takes(v, v).gives(INTEGER).named(v.extension() + "_CMP")),
  OPEN_DIMENSIONS(false, v -> takes(v).gives(INTEGER).named("VECTOR_DIMS")),
  OPEN_ADD(false, v -> takes(v, v).gives(v).named("+")),
  OPEN_SUBTRACT(false, v -> takes(v, v).gives(v).named("-")),
  OPEN_MULTIPLY(false, v -> takes(v, v).gives(v).named("*")),
  OPEN_CONCAT(false, v -> takes(v, v).gives(v).named("||")),
  OPEN_QUANTIZE(false, v -> takes(v).gives(VARBIT).named("BINARY_QUANTIZE")),
  /** Arguments: vector, first position from 1, count. */
  SUBVECTOR(false, v -> takes(v, INTEGER, INTEGER).gives(v));

  private final List<Declaration> overloads;

  OpenVectorFunction(boolean sparse, Function<DataType, Declaration> declaration) {
    this.overloads =
        Stream.of(DataType.OPEN_VECTOR, DataType.OPEN_HALFVEC, DataType.SPARSEVEC)
            .limit(sparse ? 3 : 2)
            .map(type -> declaration.apply(type).of(name()))
            .toList();
  }

  @Override
  public Declaration declaration() {
    return overloads.getFirst();
  }

  @Override
  public List<Declaration> overloads() {
    return overloads;
  }
}
