package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import java.util.Objects;

/**
 * One end of the edges of an edge table: the graph's adjacency finds the rows that name a vertex
 * there, whether or not there is such a vertex.
 *
 * @param edgeTable position among the graph's edge tables
 * @param isSource whether it is the end that edges come from, else the one that they lead to
 */
@WireName("EdgeEnd")
public record EdgeEnd(PropertyGraphDefinition graph, int edgeTable, boolean isSource)
    implements LookupIndex {

  @Override
  public List<Integer> columns() {
    return isSource ? definition().sourceColumns() : definition().destinationColumns();
  }

  @Override
  public String description() {
    return "the edges of graph " + graph.name().name();
  }

  /** Position of the vertex table that the columns refer to. */
  public int vertexTable() {
    return isSource ? definition().sourceVertexTable() : definition().destinationVertexTable();
  }

  /** The ordinals of the columns of the vertex table that the columns refer to. */
  public List<Integer> targets() {
    return Objects.requireNonNullElse(
        isSource ? definition().sourceTargets() : definition().destinationTargets(),
        vertices().keyColumns());
  }

  /** The vertex table that the columns refer to. */
  public VertexTable vertices() {
    return graph.vertexTables().get(vertexTable());
  }

  /**
   * Whether the rows that name one vertex have the same bytes as its key. Only then can the
   * adjacency answer a comparison or a join of the end's columns. False without an index.
   */
  public boolean isExact(Catalog catalog) {
    if (graph.unindexed()) {
      return false;
    }
    VertexTable vertices = vertices();
    TableDefinition edgeRows = requireNonNull(catalog.table(definition().tableId()));
    TableDefinition vertexRows = requireNonNull(catalog.table(vertices.tableId()));
    for (int i = 0; i < columns().size(); i++) {
      DataType key = vertexRows.columns().get(vertices.keyColumns().get(i)).type();
      DataType own = edgeRows.columns().get(columns().get(i)).type();
      if (key.hasNondeterministicCollation() || PaddedTexts.differ(own, key)) {
        return false;
      }
    }
    return true;
  }

  /** The edge table. */
  public EdgeTable definition() {
    return graph.edgeTables().get(edgeTable);
  }
}
