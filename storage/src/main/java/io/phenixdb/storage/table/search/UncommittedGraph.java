package io.phenixdb.storage.table.search;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.table.search.OwnElements.Row;
import io.phenixdb.storage.table.search.OwnElements.Vertex;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's uncommitted additions to a graph, as of the creation of a view: its vertices, and
 * its edges in both directions. New keys get ids after those of the directory. Creating one costs
 * only the rows that were written since the last.
 */
final class UncommittedGraph {
  /** An own edge seen from one of its ends. */
  record OwnEdge(int neighbor, long rowId) {}

  private final GraphMaintainer graph;
  private final RowSource source;
  private final OwnElements elements;
  private final long rowCount;
  private final int localCount;
  private final int committedLimit;

  UncommittedGraph(GraphMaintainer graph, RowSource source) {
    this.graph = graph;
    this.source = source;
    this.elements =
        source.indexOwnRows(
            graph, graph.tableIds(), OwnElements.class, () -> new OwnElements(graph));
    this.rowCount = elements.rowCount();
    this.localCount = elements.localCount();
    // Read last, so that it covers every key that was given no local number.
    this.committedLimit = graph.directory().count();
  }

  /** The id of the key in a row, committed or own, or -1. */
  int find(int vertexTable, Batch rows, int[] columns, int row) {
    int vertex = graph.find(vertexTable, rows, columns, row);
    if (vertex >= 0 && vertex < committedLimit) {
      return vertex;
    }
    return elements.find(vertexTable, rows, columns, row) instanceof Vertex own ? localId(own) : -1;
  }

  private int id(Vertex vertex) {
    int committed = elements.committedId(vertex);
    return committed >= 0 && committed < committedLimit ? committed : localId(vertex);
  }

  private int localId(Vertex vertex) {
    return vertex.localNumber >= 0 && vertex.localNumber < localCount
        ? committedLimit + vertex.localNumber
        : -1;
  }

  /** Null if no own row names a vertex, or for a local id whose key is now the directory's. */
  private @Nullable Vertex vertex(int id) {
    if (rowCount == 0) {
      return null;
    }
    if (id < committedLimit) {
      return elements.ofCommitted(id);
    }
    Vertex local = elements.local(id - committedLimit);
    return id(local) == id ? local : null;
  }

  /** Ids below are the directory's. */
  int committedLimit() {
    return committedLimit;
  }

  /** Exclusive upper bound of all ids. */
  int limit() {
    return committedLimit + localCount;
  }

  /** The table of a vertex that is not the directory's. */
  int localTable(int vertex) {
    return elements.local(vertex - committedLimit).table;
  }

  /** The key of a vertex that is not the directory's: a Long or a VertexKey. */
  Object localKey(int vertex) {
    return elements.local(vertex - committedLimit).key;
  }

  /** The own row of a vertex, or {@link TableReader#NO_ROW}. */
  long row(int id) {
    if (vertex(id) instanceof Vertex vertex) {
      long tableId = graph.vertexSides().get(vertex.table).definition().tableId();
      for (Row row : vertex.rows().reversed()) {
        if (isSeen(tableId, row)) {
          return row.rowId();
        }
      }
    }
    return TableReader.NO_ROW;
  }

  /** Own edges of a vertex in one direction. */
  List<OwnEdge> edges(int edgeTable, int id, boolean forward) {
    if (!(vertex(id) instanceof Vertex vertex)) {
      return List.of();
    }
    long tableId = graph.edgeSides().get(edgeTable).definition().tableId();
    List<OwnEdge> edges = new ArrayList<>();
    for (Row row : vertex.edges(edgeTable, forward)) {
      int neighbor = isSeen(tableId, row) ? id(row.other()) : -1;
      if (neighbor >= 0) {
        edges.add(new OwnEdge(neighbor, row.rowId()));
      }
    }
    return edges;
  }

  private boolean isSeen(long tableId, Row row) {
    return row.number() < rowCount && source.stands(tableId, row.rowId());
  }
}
