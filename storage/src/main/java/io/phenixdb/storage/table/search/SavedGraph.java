package io.phenixdb.storage.table.search;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeCollation;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.index.pgm.VertexDirectory;
import io.phenixdb.storage.index.pgm.VertexKey;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.table.search.GraphMaintainer.EdgeSide;
import io.phenixdb.storage.table.search.GraphMaintainer.VertexSide;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A graph's vertices and edges in a file, as {@code docs/formats/graph-index.md} says. For each
 * table it holds the rows before some row id; as ids ascend in the order of commits, an opening
 * takes the later rows from the table and leaves out those that have ended.
 *
 * <p>Confined to one thread; commits continue while a graph is saved.
 */
final class SavedGraph {
  private static final int MAX_KIND_BYTES = 1 << 20;
  private static final int MAX_KEY_BYTES = 1 << 28;

  /** In place of a vertex table: the vertex of {@link VertexDirectory#nowhere}. */
  private static final int NOWHERE = -1;

  private final GraphMaintainer graph;
  private final VertexDirectory directory;

  SavedGraph(GraphMaintainer graph) {
    this.graph = graph;
    this.directory = graph.directory();
  }

  /** What must be the same for a saved graph to fit: tables, key columns and their types. */
  private byte[] kind() {
    StringBuilder kind = new StringBuilder(graph.convertsKeys() ? "PGM 3" : "PGM 2");
    for (VertexSide side : graph.vertexSides()) {
      kind.append(" vertex ").append(side.definition().tableId());
      kind.append(side.definition().keyColumns()).append(side.key().types());
      if (side.key().isCollated()) {
        side.key().types().forEach(type -> kind.append(' ').append(equatingLocale(type)));
      }
    }
    for (EdgeSide side : graph.edgeSides()) {
      kind.append(" edge ").append(side.definition().tableId());
      kind.append(side.definition().sourceColumns());
      kind.append(side.definition().sourceVertexTable());
      kind.append(side.definition().destinationColumns());
      kind.append(side.definition().destinationVertexTable());
    }
    return kind.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String equatingLocale(DataType type) {
    return type.collation() instanceof TypeCollation collation && !collation.deterministic()
        ? collation.locale()
        : "-";
  }

  /** The graph's tables, each once, in order of their ids. */
  private List<Long> tables() {
    return graph.tableIds().stream().sorted().toList();
  }

  private static <T> T of(Map<Long, T> byTable, long tableId) {
    return Objects.requireNonNull(byTable.get(tableId));
  }

  void write(StructureWriter out) throws IOException {
    byte[] kind = kind();
    out.writeInt(kind.length);
    out.writeBytes(kind, kind.length);
    // The limits come first: what is read after them holds at least the rows before them.
    Map<Long, Long> limits = new HashMap<>();
    for (long tableId : tables()) {
      long limit = graph.nextRowId(tableId);
      limits.put(tableId, limit);
      out.writeLong(limit);
    }
    int vertices = directory.count();
    writeVertices(out, vertices, limits);
    for (EdgeSide side : graph.edgeSides()) {
      side.adjacency().save(out, of(limits, side.definition().tableId()), vertices);
    }
  }

  private void writeVertices(StructureWriter out, int vertices, Map<Long, Long> limits)
      throws IOException {
    out.writeInt(vertices);
    for (int vertex = 0; vertex < vertices; vertex++) {
      if (vertex == directory.nowhere()) {
        out.writeInt(NOWHERE);
        continue;
      }
      int table = directory.table(vertex);
      VertexSide side = graph.vertexSides().get(table);
      out.writeInt(table);
      if (side.key().singleLong()) {
        out.writeLong(directory.longKey(vertex));
      } else {
        byte[] key = directory.byteKey(vertex);
        out.writeInt(key.length);
        out.writeBytes(key, key.length);
      }
      out.writeLong(rowBefore(of(limits, side.definition().tableId()), vertex));
    }
  }

  /** The latest row version of a vertex before a row id, or 0. */
  private long rowBefore(long limit, int vertex) {
    long latest = directory.latestRow(vertex);
    if (latest != VertexDirectory.NO_ROW && latest < limit) {
      return latest;
    }
    long found = 0;
    for (long older : directory.olderRows(vertex)) {
      found = older < limit ? Math.max(found, older) : found;
    }
    return found;
  }

  /**
   * Fills the graph, which is empty.
   *
   * @throws io.phenixdb.storage.error.DatabaseException XX001 when what was saved is damaged or of
   *     another graph
   */
  void read(StructureReader in, RowFeed rows) {
    byte[] kind = new byte[in.readInt(0, MAX_KIND_BYTES)];
    in.readBytes(kind, kind.length);
    if (!Arrays.equals(kind, kind())) {
      throw in.damaged("it holds a graph over other tables or keys");
    }
    Map<Long, Long> limits = new LinkedHashMap<>();
    Map<Long, RowIdSet> standing = new HashMap<>();
    for (long tableId : tables()) {
      long limit = in.readLong();
      limits.put(tableId, limit);
      standing.put(tableId, rows.standing(tableId, limit));
    }
    int vertices = readVertices(in, standing);
    for (EdgeSide side : graph.edgeSides()) {
      RowIdSet present = of(standing, side.definition().tableId());
      side.adjacency().restore(in, vertices, rowId -> !present.accepts(rowId));
      side.rows().add(present.size());
    }
    limits.forEach(graph::goOnFrom);
    limits.forEach(rows::from);
  }

  private int readVertices(StructureReader in, Map<Long, RowIdSet> standing) {
    int vertices = in.readInt(0, Integer.MAX_VALUE - 8);
    for (int vertex = 0; vertex < vertices; vertex++) {
      int table = in.readInt(NOWHERE, graph.vertexSides().size() - 1);
      if (table == NOWHERE) {
        if (directory.internNowhere() != vertex) {
          throw in.damaged("vertex " + vertex + " is the second one without a key");
        }
        continue;
      }
      VertexSide side = graph.vertexSides().get(table);
      int id;
      if (side.key().singleLong()) {
        id = directory.intern(table, in.readLong());
      } else {
        byte[] key = new byte[in.readInt(0, MAX_KEY_BYTES)];
        in.readBytes(key, key.length);
        id = directory.intern(table, new VertexKey(key));
      }
      if (id != vertex) {
        throw in.damaged("vertex " + vertex + " has the key of vertex " + id);
      }
      long row = in.readLong();
      if (row > 0 && of(standing, side.definition().tableId()).accepts(row)) {
        directory.addRow(vertex, row);
      }
    }
    return vertices;
  }
}
