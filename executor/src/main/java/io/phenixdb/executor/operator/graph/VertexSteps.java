package io.phenixdb.executor.operator.graph;

import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.path.VertexCondition;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The tables that a vertex may be of, each with its condition. Confined to one thread. */
final class VertexSteps implements VertexCondition {
  private final GraphReader graph;

  /** By position, with null for a table that is not allowed. */
  private final @Nullable ElementRows[] rowsByTable;

  private final int[] oneVertex = new int[1];
  private final long[] oneRow = new long[1];
  private int[] met = new int[64];
  private long[] metRows = new long[64];

  /**
   * The steps of a vertex.
   *
   * @param rows makes the rows of a step; the caller closes them
   */
  VertexSteps(
      GraphReader graph,
      List<PathProgram.Step> steps,
      Function<PathProgram.Step, ElementRows> rows) {
    this.graph = graph;
    this.rowsByTable =
        new ElementRows[steps.stream().mapToInt(PathProgram.Step::table).max().orElse(-1) + 1];
    steps.forEach(step -> rowsByTable[step.table()] = rows.apply(step));
  }

  @Override
  public void meet(int[] vertices, int from, int to) {
    if (met.length < to - from) {
      met = new int[2 * (to - from)];
      metRows = new long[met.length];
    }
    for (int table = 0; table < rowsByTable.length; table++) {
      if (rowsByTable[table] instanceof ElementRows rows && !rows.isComplete()) {
        int count = 0;
        for (int i = from; i < to; i++) {
          if (graph.vertexTable(vertices[i]) == table) {
            met[count++] = vertices[i];
          }
        }
        graph.vertexRows(met, count, metRows);
        rows.meet(metRows, count);
      }
    }
  }

  @Override
  public boolean accepts(int vertex) {
    int table = graph.vertexTable(vertex);
    if (table >= rowsByTable.length || !(rowsByTable[table] instanceof ElementRows rows)) {
      return false;
    }
    if (rows.isTrivial()) {
      return true;
    }
    oneVertex[0] = vertex;
    graph.vertexRows(oneVertex, 1, oneRow);
    return rows.accepts(oneRow[0]);
  }
}
