package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;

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

  private EdgeTable definition() {
    return graph.edgeTables().get(edgeTable);
  }
}
