package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.GraphReader;
import java.util.Arrays;
import java.util.List;

/** Finds the vertices that input rows name by key. */
final class GraphKeys {
  private GraphKeys() {}

  /** The dense id of each row's vertex, -1 when a key column is NULL or no vertex has the key. */
  static int[] vertices(
      GraphReader graph,
      int vertexTable,
      List<Evaluator> key,
      Batch input,
      ExecutionContext context) {
    ColumnVector[] columns =
        key.stream().map(column -> column.evaluate(input, context)).toArray(ColumnVector[]::new);
    return vertices(graph, vertexTable, columns, input.size());
  }

  /** The same for the columns of some keys. */
  static int[] vertices(GraphReader graph, int vertexTable, ColumnVector[] columns, int size) {
    boolean nullable = Arrays.stream(columns).anyMatch(ColumnVector::mayHaveNulls);
    int[] positions = new int[size];
    int count = 0;
    for (int row = 0; row < size; row++) {
      if (!nullable || complete(columns, row)) {
        positions[count++] = row;
      }
    }
    int[] ids = new int[size];
    Arrays.fill(ids, -1);
    Batch keys = Batch.of(size, columns);
    int[] found = new int[count];
    graph.vertexIds(vertexTable, count == size ? keys : keys.select(positions, count), found);
    for (int i = 0; i < count; i++) {
      ids[positions[i]] = found[i];
    }
    return ids;
  }

  private static boolean complete(ColumnVector[] columns, int row) {
    for (ColumnVector column : columns) {
      if (column.isNull(row)) {
        return false;
      }
    }
    return true;
  }
}
