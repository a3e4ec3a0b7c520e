package io.phenixdb.executor.function.vector;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Maximal marginal relevance (Carbonell and Goldstein, SIGIR 1998). It selects the candidate with
 * the highest score, and then repeatedly the one for which {@code lambda * score - (1 - lambda) *
 * similarity} is greatest. The similarity is the largest cosine with a selected candidate, and a
 * zero vector has the cosine 0. Ties go to the higher score, and then to the earlier candidate.
 */
public enum MarginalRelevance implements ComputedFunction {
  /**
   * Arguments: the scores, the vectors, how many to select, lambda. Gives their positions from 1,
   * in the order of selection.
   */
  MMR_SELECTION;

  @Override
  public Declaration declaration() {
    return takes(DataType.array(DataType.DOUBLE), ANY_ARRAY, DataType.BIGINT, DataType.DOUBLE)
        .gives(DataType.array(DataType.BIGINT))
        .named("$MMR")
        .hidden()
        .of(name());
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction selection = MarginalRelevance::select;
    return selection.appending();
  }

  private static List<Long> select(Arguments args, int row) {
    long count = args.longAt(2, row);
    double lambda = args.doubleAt(3, row);
    if (count < 0 || !(lambda >= 0 && lambda <= 1)) {
      throw invalid(
          "takes a K from 0 on and a LAMBDA from 0 to 1, not " + count + " and " + lambda);
    }
    if (!(elements(args, 0, row) instanceof DoubleColumn scores)
        || !(elements(args, 1, row) instanceof VectorColumn vectors)
        || scores.size() != vectors.size()) {
      throw invalid("takes a vector for each score");
    }
    Selection selection = new Selection(scores, vectors, lambda);
    while (selection.positions.size() < Math.min(count, scores.size())) {
      args.context().checkCancelled();
      selection.add(selection.best());
    }
    return selection.positions;
  }

  private static ColumnVector elements(Arguments args, int argument, int row) {
    int[] offsets = args.arrays(argument).offsets();
    int array = args.position(argument, row);
    int[] positions = IntStream.range(offsets[array], offsets[array + 1]).toArray();
    return args.arrays(argument).elements().gather(positions, positions.length);
  }

  private static DatabaseException invalid(String what) {
    return new DatabaseException(SqlState.INVALID_ARGUMENT, "MMR " + what);
  }

  private static final class Selection {
    final List<Long> positions = new ArrayList<>();
    private final DoubleColumn scores;
    private final VectorColumn vectors;
    private final double lambda;
    private final BitSet selected = new BitSet();

    /** The largest similarity of each candidate to a selected one. */
    private final double[] similarities;

    Selection(DoubleColumn scores, VectorColumn vectors, double lambda) {
      this.scores = scores;
      this.vectors = vectors;
      this.lambda = lambda;
      this.similarities = new double[scores.size()];
    }

    int best() {
      int best = selected.nextClearBit(0);
      for (int i = best; i < scores.size(); i = selected.nextClearBit(i + 1)) {
        if (!Double.isFinite(scores.get(i))) {
          throw invalid("takes finite scores, not " + scores.get(i));
        }
        if (gain(i) > gain(best) || (gain(i) == gain(best) && scores.get(i) > scores.get(best))) {
          best = i;
        }
      }
      return best;
    }

    private double gain(int candidate) {
      return lambda * scores.get(candidate) - (1 - lambda) * similarities[candidate];
    }

    void add(int candidate) {
      int dimension = vectors.dimension();
      double[] distances = new double[scores.size()];
      Distances.distances(
          Distance.COSINE,
          vectors.values(),
          candidate * dimension,
          vectors.values(),
          0,
          distances.length,
          dimension,
          distances);
      for (int i = 0; i < distances.length; i++) {
        double similarity = Double.isNaN(distances[i]) ? 0 : 1 - distances[i];
        similarities[i] = positions.isEmpty() ? similarity : Math.max(similarities[i], similarity);
      }
      selected.set(candidate);
      positions.add(candidate + 1L);
    }
  }
}
