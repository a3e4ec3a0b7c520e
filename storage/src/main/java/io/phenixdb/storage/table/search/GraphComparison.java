package io.phenixdb.storage.table.search;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.RowComparison;
import io.phenixdb.storage.index.pgm.Adjacency;
import io.phenixdb.storage.index.pgm.EdgeRows;
import io.phenixdb.storage.index.pgm.EdgeTail;
import io.phenixdb.storage.index.pgm.VertexDirectory;
import io.phenixdb.storage.table.search.GraphMaintainer.EdgeSide;
import io.phenixdb.storage.table.search.GraphMaintainer.VertexSide;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A graph against its tables. Each vertex row is looked up; the edges are compared by the sum of a
 * hash of each (source, destination, row id), both ways, which needs a bit a row of memory.
 */
final class GraphComparison implements RowComparison {
  private static final int MOST_PROBLEMS = 10;

  private final GraphMaintainer graph;
  private final List<SeenEdges> edges = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /** The edges of one table as its rows say. */
  private static final class SeenEdges {
    final RowIdSet rowIds = new RowIdSet();
    long sum;
  }

  GraphComparison(GraphMaintainer graph) {
    this.graph = graph;
    graph.edgeSides().forEach(side -> edges.add(new SeenEdges()));
  }

  @Override
  public void add(long tableId, long[] rowIds, Batch rows) {
    for (int i = 0; i < graph.vertexSides().size(); i++) {
      VertexSide side = graph.vertexSides().get(i);
      for (int row = 0; side.definition().tableId() == tableId && row < rows.size(); row++) {
        if (!KeyColumns.anyNull(rows, side.keyColumns(), row)
            && !hasRow(graph.find(i, rows, side.keyColumns(), row), rowIds[row])) {
          report(
              "row "
                  + rowIds[row]
                  + " of vertex table "
                  + side.definition().alias()
                  + " is no"
                  + " vertex");
        }
      }
    }
    for (int i = 0; i < edges.size(); i++) {
      EdgeSide side = graph.edgeSides().get(i);
      for (int row = 0; side.definition().tableId() == tableId && row < rows.size(); row++) {
        addEdge(side, edges.get(i), rowIds[row], rows, row);
      }
    }
  }

  private boolean hasRow(int vertex, long rowId) {
    VertexDirectory directory = graph.directory();
    return vertex >= 0
        && (directory.latestRow(vertex) == rowId
            || Arrays.stream(directory.olderRows(vertex)).anyMatch(older -> older == rowId));
  }

  private void addEdge(EdgeSide side, SeenEdges seen, long rowId, Batch rows, int row) {
    int source =
        graph.findEnd(side.definition().sourceVertexTable(), rows, side.sourceColumns(), row);
    int destination =
        graph.findEnd(
            side.definition().destinationVertexTable(), rows, side.destinationColumns(), row);
    seen.rowIds.add(rowId);
    seen.sum += hash(source, destination, rowId);
  }

  private static long hash(int source, int destination, long rowId) {
    long mixed = ((long) source << 32 | destination) * 0x9E3779B97F4A7C15L + rowId;
    mixed = (mixed ^ mixed >>> 32) * 0xD6E8FEB86659FD93L;
    return mixed ^ mixed >>> 32;
  }

  @Override
  public List<String> problems() {
    for (int i = 0; i < edges.size(); i++) {
      EdgeSide side = graph.edgeSides().get(i);
      Adjacency.Snapshot held = side.adjacency().snapshot();
      compare(side, edges.get(i), held.out(), held.tail(), true);
      compare(side, edges.get(i), held.in(), held.tail(), false);
    }
    return problems;
  }

  private void compare(
      EdgeSide side, SeenEdges seen, EdgeRows base, EdgeTail tail, boolean forward) {
    long count = 0;
    long sum = 0;
    for (int vertex = 0; vertex < graph.directory().count(); vertex++) {
      for (int edge = base.start(vertex); edge < base.end(vertex); edge++) {
        if (seen.rowIds.accepts(base.rowId(edge))) {
          int neighbor = base.neighbor(edge);
          sum += hash(forward ? vertex : neighbor, forward ? neighbor : vertex, base.rowId(edge));
          count++;
        }
      }
    }
    int recent = tail.size();
    for (int edge = 0; edge < recent; edge++) {
      if (seen.rowIds.accepts(tail.rowId(edge))) {
        sum += hash(tail.source(edge), tail.destination(edge), tail.rowId(edge));
        count++;
      }
    }
    if (count != seen.rowIds.size() || sum != seen.sum) {
      report(
          "edge table "
              + side.definition().alias()
              + " has "
              + seen.rowIds.size()
              + " edges, "
              + (forward ? "by source " : "by destination ")
              + count
              + " are known"
              + (count == seen.rowIds.size() ? ", with other ends" : ""));
    }
  }

  private void report(String problem) {
    if (problems.size() < MOST_PROBLEMS) {
      problems.add(problem);
    }
  }
}
