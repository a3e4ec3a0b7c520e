package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.OwnRowIndex;
import io.phenixdb.storage.engine.read.UncommittedRows;
import io.phenixdb.storage.index.pgm.VertexDirectory;
import io.phenixdb.storage.index.pgm.VertexKey;
import io.phenixdb.storage.table.search.GraphMaintainer.EdgeSide;
import io.phenixdb.storage.table.search.GraphMaintainer.VertexSide;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The vertex and edge rows that a transaction has written, by vertex key. Keys stand in for dense
 * ids, because a concurrent commit can give a key its id at any time. It only grows: {@link
 * UncommittedGraph} decides what a statement sees. Confined to the transaction's thread.
 */
final class OwnElements implements OwnRowIndex {
  /**
   * A row.
   *
   * @param number counts the rows in the order in which they were added
   * @param other the far end of an edge, or the vertex itself
   */
  record Row(long number, long rowId, Vertex other) {}

  /** A key that an own row names. */
  static final class Vertex {
    final int table;

    /** A Long or a {@link VertexKey}. */
    final Object key;

    /** The position among the keys that had a vertex row before they had a dense id, or -1. */
    int localNumber = -1;

    /** The vertex rows, then for each edge table the outgoing and the incoming edges. */
    private final List<List<Row>> lists = new ArrayList<>(0);

    private Vertex(int table, Object key) {
      this.table = table;
      this.key = key;
    }

    List<Row> rows() {
      return list(0);
    }

    List<Row> edges(int edgeTable, boolean outgoing) {
      return list(position(edgeTable, outgoing));
    }

    private static int position(int edgeTable, boolean outgoing) {
      return 2 * edgeTable + (outgoing ? 1 : 2);
    }

    private List<Row> list(int position) {
      return position < lists.size() ? lists.get(position) : List.of();
    }

    private void add(int position, Row row) {
      while (lists.size() <= position) {
        lists.add(List.of());
      }
      if (lists.get(position).isEmpty()) {
        lists.set(position, new ArrayList<>(2));
      }
      lists.get(position).add(row);
    }
  }

  private final GraphMaintainer graph;
  private final List<Map<Object, Vertex>> byKey = new ArrayList<>();
  private final List<Vertex> local = new ArrayList<>();
  private long rowCount;

  OwnElements(GraphMaintainer graph) {
    this.graph = graph;
    graph.vertexSides().forEach(_ -> byKey.add(new HashMap<>()));
  }

  @Override
  public void add(long tableId, UncommittedRows rows) {
    for (int table = 0; table < graph.vertexSides().size(); table++) {
      if (graph.vertexSides().get(table).definition().tableId() == tableId) {
        addVertices(table, rows);
      }
    }
    for (int table = 0; table < graph.edgeSides().size(); table++) {
      if (graph.edgeSides().get(table).definition().tableId() == tableId) {
        addEdges(table, rows);
      }
    }
  }

  private void addVertices(int table, UncommittedRows own) {
    VertexSide side = graph.vertexSides().get(table);
    for (int row = 0; row < own.rows().size(); row++) {
      if (intern(table, own.rows(), side.keyColumns(), row) instanceof Vertex vertex) {
        vertex.add(0, new Row(rowCount++, own.rowIds()[row], vertex));
        if (vertex.localNumber < 0 && committedId(vertex) < 0) {
          vertex.localNumber = local.size();
          local.add(vertex);
        }
      }
    }
  }

  private void addEdges(int table, UncommittedRows own) {
    EdgeSide side = graph.edgeSides().get(table);
    EdgeTable edges = side.definition();
    for (int row = 0; row < own.rows().size(); row++) {
      Vertex source = intern(edges.sourceVertexTable(), own.rows(), side.sourceColumns(), row);
      Vertex destination =
          intern(edges.destinationVertexTable(), own.rows(), side.destinationColumns(), row);
      if (source != null && destination != null) {
        long rowId = own.rowIds()[row];
        source.add(Vertex.position(table, true), new Row(rowCount, rowId, destination));
        destination.add(Vertex.position(table, false), new Row(rowCount++, rowId, source));
      }
    }
  }

  private @Nullable Vertex intern(int table, Batch rows, int[] columns, int row) {
    return KeyColumns.anyNull(rows, columns, row)
        ? null
        : byKey
            .get(table)
            .computeIfAbsent(key(table, rows, columns, row), key -> new Vertex(table, key));
  }

  private Object key(int table, Batch rows, int[] columns, int row) {
    KeyColumns key = graph.vertexSides().get(table).key();
    return key.singleLong()
        ? (Object) KeyColumns.longKey(rows, columns, row)
        : key.byteKey(rows, columns, row);
  }

  /** The vertex with the key in some columns of a row, if an own row names it. */
  @Nullable Vertex find(int table, Batch rows, int[] columns, int row) {
    return byKey.get(table).isEmpty() || KeyColumns.anyNull(rows, columns, row)
        ? null
        : byKey.get(table).get(key(table, rows, columns, row));
  }

  /** The vertex with an id of the directory, if an own row names it. */
  @Nullable Vertex ofCommitted(int id) {
    VertexDirectory directory = graph.directory();
    int table = directory.table(id);
    if (byKey.get(table).isEmpty() || id == directory.nowhere()) {
      return null;
    }
    return byKey
        .get(table)
        .get(
            graph.vertexSides().get(table).key().singleLong()
                ? (Object) directory.longKey(id)
                : new VertexKey(directory.byteKey(id)));
  }

  /** The id that the directory has for a vertex now, or -1. */
  int committedId(Vertex vertex) {
    return vertex.key instanceof VertexKey bytes
        ? graph.directory().find(vertex.table, bytes)
        : graph.directory().find(vertex.table, (Long) vertex.key);
  }

  Vertex local(int localNumber) {
    return local.get(localNumber);
  }

  int localCount() {
    return local.size();
  }

  long rowCount() {
    return rowCount;
  }
}
