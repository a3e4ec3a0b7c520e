package io.phenixdb.executor.function;

import io.phenixdb.planner.catalog.builtin.EdgeMeasure;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.index.pgm.LearningRule;
import java.util.Arrays;

/**
 * The learned transition probabilities of a graph's edges. The graph is asked once for all rows of
 * a batch. Stateless.
 */
public final class EdgeProbability {
  private EdgeProbability() {}

  /**
   * A function of graph id, edge table and row id, the first two constant; see {@link EdgeMeasure}.
   */
  public static RowFunction open(Arguments args) {
    ColumnVector rows = args.column(2);
    long[] edges = new long[rows.size()];
    int[] places = new int[rows.size()];
    int count = 0;
    for (int row = 0; row < rows.size(); row++) {
      if (!rows.isNull(row)) {
        places[count] = row;
        edges[count++] = ((LongColumn) rows).get(row);
      }
    }
    LearnedEdges learned = args.context().learnedEdges(args.longAt(0, 0), args.intAt(1, 0));
    EdgeMeasure measure = EdgeMeasure.values()[args.intAt(3, 0)];
    long[] present = Arrays.copyOf(edges, count);
    double[] found =
        switch (measure) {
          case PROBABILITY -> learned.probabilities(present);
          case USES -> learned.counts(present);
          case STRENGTH, SHARE ->
              Arrays.stream(learned.counts(present)).map(LearningRule::strength).toArray();
        };
    double[] probabilities = new double[rows.size()];
    Arrays.fill(probabilities, Double.NaN);
    for (int i = 0; i < count; i++) {
      probabilities[places[i]] = found[i];
    }
    return (row, out) -> {
      double probability = probabilities[args.position(2, row)];
      if (Double.isNaN(probability)) {
        out.appendNull();
      } else {
        // A search may ask for the cost of an edge before it finds that the edge is hidden.
        out.appendDouble(
            measure == EdgeMeasure.SHARE
                ? Math.min(1, probability / args.doubleAt(4, row))
                : probability);
      }
    };
  }
}
