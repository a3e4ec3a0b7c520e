package io.phenixdb.executor.function;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.Arrays;

/**
 * The learned transition probabilities of a graph's edges. The graph is asked once for all rows of
 * a batch. Stateless.
 */
public final class EdgeProbability {
  private EdgeProbability() {}

  /** A function of graph id, edge table and row id, the first two constant. */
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
    double[] found =
        args.context()
            .learnedEdges(args.longAt(0, 0), args.intAt(1, 0))
            .probabilities(edges, count);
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
        out.appendDouble(probability);
      }
    };
  }
}
