package io.phenixdb.executor.function.vector;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.VectorIndexProbe;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowCall;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.VectorValues;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import java.util.List;

/** Functions of vectors: distances, norms and component-wise arithmetic. */
public final class VectorFunctions {
  private VectorFunctions() {}

  /** The call of a function. */
  public static Evaluator of(VectorFunction function, List<Evaluator> arguments, DataType type) {
    return switch (function) {
      case EUCLIDEAN_DISTANCE -> distance(Distance.EUCLIDEAN, arguments, type);
      case EUCLIDEAN_SQUARED_DISTANCE -> distance(Distance.EUCLIDEAN_SQUARED, arguments, type);
      case COSINE_DISTANCE -> distance(Distance.COSINE, arguments, type);
      case DOT_DISTANCE -> distance(Distance.DOT, arguments, type);
      case MANHATTAN_DISTANCE -> distance(Distance.MANHATTAN, arguments, type);
      case HAMMING_DISTANCE -> distance(Distance.HAMMING, arguments, type);
      case JACCARD_DISTANCE -> distance(Distance.JACCARD, arguments, type);
      case POINCARE_DISTANCE -> distance(Distance.POINCARE, arguments, type);
      case ANGULAR_DISTANCE -> distance(Distance.ANGULAR, arguments, type);
      case INNER_PRODUCT ->
          new DistanceEvaluator(Distance.DOT, -1, arguments.get(0), arguments.get(1), type);
      case L2_NORM -> call(args -> norm(args.vectors(0), args), arguments, type);
      case L2_NORMALIZE -> call(VectorFunctions::normalize, arguments, type);
      case VECTOR_DIMS ->
          call(args -> (row, out) -> out.appendLong(args.vectors(0).dimension()), arguments, type);
      case VECTOR_ADD -> call(args -> combine(args, (a, b) -> a + b), arguments, type);
      case VECTOR_SUBTRACT -> call(args -> combine(args, (a, b) -> a - b), arguments, type);
      case VECTOR_MULTIPLY -> call(args -> combine(args, (a, b) -> a * b), arguments, type);
      case BINARY_QUANTIZE -> call(VectorFunctions::quantize, arguments, type);
      case CAYLEY -> map(CurvedSpaces::cayley, arguments, type);
      case CAYLEY_INVERSE -> map(CurvedSpaces::inverseCayley, arguments, type);
      case POINCARE_TO_LORENTZ -> map(CurvedSpaces::poincareToLorentz, arguments, type);
      case LORENTZ_TO_POINCARE -> map(CurvedSpaces::lorentzToPoincare, arguments, type);
      case VECTOR_INDEX_ACCURACY -> call(VectorFunctions::accuracy, arguments, type);
    };
  }

  private static Evaluator distance(Distance distance, List<Evaluator> arguments, DataType type) {
    return new DistanceEvaluator(distance, 1, arguments.get(0), arguments.get(1), type);
  }

  private static Evaluator call(
      RowFunction.Factory function, List<Evaluator> arguments, DataType type) {
    return new RowCall(function, arguments, type, true, true);
  }

  private static Evaluator map(CurvedSpaces.Map map, List<Evaluator> arguments, DataType type) {
    float[] image = new float[type.precision()];
    return call(
        args -> {
          VectorColumn vectors = args.vectors(0);
          int dimension = vectors.dimension();
          return (row, out) -> {
            map.apply(vectors.values(), args.position(0, row) * dimension, dimension, image);
            for (int i = 0; i < image.length; i++) {
              image[i] = VectorValues.component(image[i], type);
            }
            out.appendVector(image, 0);
          };
        },
        arguments,
        type);
  }

  private static RowFunction quantize(Arguments args) {
    VectorColumn vectors = args.vectors(0);
    int dimension = vectors.dimension();
    float[] bits = new float[dimension];
    return (row, out) -> {
      int start = args.position(0, row) * dimension;
      for (int i = 0; i < dimension; i++) {
        bits[i] = vectors.values()[start + i] > 0 ? 1 : 0;
      }
      out.appendVector(bits, 0);
    };
  }

  /** How many percent of the true neighbours an index finds for one query. */
  private static RowFunction accuracy(Arguments args) {
    return (row, out) -> {
      VectorIndexProbe index = args.context().vectorIndex(args.string(0, row));
      out.appendDouble(100 * index.recall(query(args, row, index), args.intAt(2, row)));
    };
  }

  private static float[] query(Arguments args, int row, VectorIndexProbe index) {
    if (args.column(1) instanceof VectorColumn vectors) {
      return vectors.get(args.position(1, row));
    }
    if (!args.type(1).isCharacter()) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "VECTOR_INDEX_ACCURACY needs a vector as its second argument, not " + args.type(1));
    }
    return (float[]) CastText.parse(args.string(1, row), index.vectorType(), args.context().zone());
  }

  /** Raises 22000 unless two vectors have one dimension. */
  static void checkDimensions(int left, int right) {
    if (left != right) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "vectors of " + left + " and " + right + " dimensions cannot be combined");
    }
  }

  private static RowFunction norm(VectorColumn vectors, Arguments args) {
    int dimension = vectors.dimension();
    return (row, out) ->
        out.appendDouble(
            Math.sqrt(
                Distances.squaredNorm(
                    vectors.values(), args.position(0, row) * dimension, dimension)));
  }

  private static RowFunction normalize(Arguments args) {
    VectorColumn vectors = args.vectors(0);
    int dimension = vectors.dimension();
    float[] result = new float[dimension];
    return (row, out) -> {
      int start = args.position(0, row) * dimension;
      // The squares of large and small components do not fit floats.
      double squares = 0;
      for (int i = start; i < start + dimension; i++) {
        squares += (double) vectors.values()[i] * vectors.values()[i];
      }
      double norm = Math.sqrt(squares);
      for (int i = 0; i < dimension; i++) {
        // The zero vector has no direction and stays as it is.
        float component = norm == 0 ? 0 : (float) (vectors.values()[start + i] / norm);
        result[i] =
            out.type().element() == VectorElement.FLOAT16
                ? VectorValues.component(component, out.type())
                : component;
      }
      out.appendVector(result, 0);
    };
  }

  @FunctionalInterface
  private interface Combination {
    float apply(float left, float right);
  }

  private static RowFunction combine(Arguments args, Combination combination) {
    VectorColumn left = args.vectors(0);
    VectorColumn right = args.vectors(1);
    int dimension = left.dimension();
    checkDimensions(dimension, right.dimension());
    float[] result = new float[dimension];
    return (row, out) -> {
      checkDimensions(dimension, out.type().precision());
      int a = args.position(0, row) * dimension;
      int b = args.position(1, row) * dimension;
      for (int i = 0; i < dimension; i++) {
        result[i] =
            VectorValues.component(
                combination.apply(left.values()[a + i], right.values()[b + i]), out.type());
      }
      out.appendVector(result, 0);
    };
  }
}
