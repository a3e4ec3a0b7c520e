package io.phenixdb.executor.function.vector;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARBIT;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.SparseVector;
import io.phenixdb.executor.value.codec.VectorCodec;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * pgvector's functions and operators of vectors whose type has no dimension, and of sparse vectors.
 * Two operands have one dimension (22000).
 */
public enum OpenVectorFunction implements ComputedFunction {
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

  @Override
  public RowFunction.Factory rows(DataType type) {
    return boxed(type).appending();
  }

  private BoxedFunction boxed(DataType type) {
    return switch (this) {
      case OPEN_L2_DISTANCE -> (args, row) -> distance(Distance.EUCLIDEAN, args, row);
      case OPEN_COSINE_DISTANCE -> (args, row) -> distance(Distance.COSINE, args, row);
      case OPEN_L1_DISTANCE -> (args, row) -> distance(Distance.MANHATTAN, args, row);
      case OPEN_DOT_DISTANCE -> (args, row) -> distance(Distance.DOT, args, row);
      case OPEN_INNER_PRODUCT -> (args, row) -> 0.0 - distance(Distance.DOT, args, row);
      case OPEN_NORM -> OpenVectorFunction::norm;
      case OPEN_NORMALIZE -> (args, row) -> normalized(args, row, type);
      case VECTOR_CMP ->
          (args, row) ->
              Integer.signum(ExtendedValues.compare(args.value(0, row), args.value(1, row)));
      case OPEN_DIMENSIONS -> (args, row) -> dense(args, 0, row).length;
      case OPEN_ADD -> (args, row) -> combined(args, row, type, Double::sum);
      case OPEN_SUBTRACT -> (args, row) -> combined(args, row, type, (a, b) -> a - b);
      case OPEN_MULTIPLY -> (args, row) -> combined(args, row, type, (a, b) -> a * b);
      case OPEN_CONCAT ->
          (args, row) -> VectorCodec.box(joined(dense(args, 0, row), dense(args, 1, row)), type);
      case OPEN_QUANTIZE -> (args, row) -> signs(dense(args, 0, row));
      case SUBVECTOR ->
          (args, row) ->
              VectorCodec.box(
                  part(dense(args, 0, row), args.longAt(1, row), args.longAt(2, row)), type);
    };
  }

  private static float[] dense(Arguments args, int argument, int row) {
    return VectorCodec.get(args.column(argument), args.position(argument, row));
  }

  /** Of sparse vectors only the places count at which either has a component. */
  private static double distance(Distance distance, Arguments args, int row) {
    if (!args.type(0).is(ExtendedKind.SPARSEVEC)) {
      return distance(distance, dense(args, 0, row), dense(args, 1, row));
    }
    SparseVector left = sparse(args, 0, row);
    SparseVector right = sparse(args, 1, row);
    VectorFunctions.checkDimensions(left.dimension(), right.dimension());
    int[] ones = left.indexes();
    int[] others = right.indexes();
    float[] ofLeft = new float[ones.length + others.length];
    float[] ofRight = new float[ofLeft.length];
    int count = 0;
    for (int i = 0, k = 0; i < ones.length || k < others.length; count++) {
      int order = i == ones.length ? 1 : k == others.length ? -1 : ones[i] - others[k];
      ofLeft[count] = order <= 0 ? left.components()[i++] : 0;
      ofRight[count] = order >= 0 ? right.components()[k++] : 0;
    }
    return Distances.distance(distance, ofLeft, 0, ofRight, 0, count);
  }

  private static SparseVector sparse(Arguments args, int argument, int row) {
    return SparseVector.decode(
        args.bytes(argument), args.start(argument, row), args.valueEnd(argument, row));
  }

  private static double distance(Distance distance, float[] left, float[] right) {
    VectorFunctions.checkDimensions(left.length, right.length);
    return Distances.distance(distance, left, 0, right, 0, left.length);
  }

  private static double norm(Arguments args, int row) {
    return norm(
        args.type(0).is(ExtendedKind.SPARSEVEC)
            ? sparse(args, 0, row).components()
            : dense(args, 0, row));
  }

  private static double norm(float[] components) {
    double sum = 0;
    for (double component : components) {
      sum += component * component;
    }
    return Math.sqrt(sum);
  }

  /** The zero vector has no direction and stays as it is. */
  private static Object normalized(Arguments args, int row, DataType type) {
    SparseVector sparse = type.is(ExtendedKind.SPARSEVEC) ? sparse(args, 0, row) : null;
    float[] components = sparse == null ? dense(args, 0, row) : sparse.components();
    double norm = norm(components);
    for (int i = 0; i < components.length && norm > 0; i++) {
      components[i] = (float) (components[i] / norm);
    }
    return sparse == null ? VectorCodec.box(components, type) : sparse.encode(type);
  }

  private static Object combined(
      Arguments args, int row, DataType type, DoubleBinaryOperator operator) {
    float[] left = dense(args, 0, row);
    float[] right = dense(args, 1, row);
    VectorFunctions.checkDimensions(left.length, right.length);
    for (int i = 0; i < left.length; i++) {
      double exact = operator.applyAsDouble(left[i], right[i]);
      left[i] = (float) exact;
      float stored =
          type.is(ExtendedKind.HALFVEC)
              ? Float.float16ToFloat(Float.floatToFloat16(left[i]))
              : left[i];
      if (Float.isInfinite(stored) || (stored == 0 && exact != 0)) {
        throw Errors.outOfRange(exact, type);
      }
    }
    return VectorCodec.box(left, type);
  }

  private static float[] joined(float[] left, float[] right) {
    float[] both = Arrays.copyOf(left, left.length + right.length);
    System.arraycopy(right, 0, both, left.length, right.length);
    return both;
  }

  private static String signs(float[] components) {
    StringBuilder bits = new StringBuilder(components.length);
    for (float component : components) {
      bits.append(component > 0 ? '1' : '0');
    }
    return bits.toString();
  }

  private static float[] part(float[] components, long start, long count) {
    int from = Math.clamp(start - 1, 0, components.length);
    return Arrays.copyOfRange(
        components, from, Math.clamp(start - 1 + count, from, components.length));
  }
}
