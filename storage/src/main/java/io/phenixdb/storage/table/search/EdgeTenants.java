package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.RowSource;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the tenants of edges, as {@link LearnedEdges#tenants}. Confined to the view's thread. */
final class EdgeTenants {
  private final GraphView graph;
  private final EdgeKeys keys;
  private final RowSource source;
  private final List<End> ends = new ArrayList<>();
  private final boolean secured;

  /** An end of the edges whose vertex table has a tenant column. */
  private record End(int vertexTable, boolean isSource, long tableId, int tenantOrdinal) {}

  EdgeTenants(GraphView graph, EdgeTable edges, EdgeKeys keys, RowSource source) {
    this.graph = graph;
    this.keys = keys;
    this.source = source;
    Catalog catalog = source.catalog();
    boolean anySecured = catalog.rowPolicies().security(edges.tableId()).enabled();
    for (boolean isSource : new boolean[] {true, false}) {
      int vertexTable = isSource ? edges.sourceVertexTable() : edges.destinationVertexTable();
      long tableId = graph.definition().vertexTables().get(vertexTable).tableId();
      anySecured |= catalog.rowPolicies().security(tableId).enabled();
      int ordinal = keys.tenantPosition() >= 0 ? -1 : EdgeKeys.tenantOrdinal(tableId, catalog);
      if (ordinal >= 0) {
        ends.add(new End(vertexTable, isSource, tableId, ordinal));
      }
    }
    this.secured = anySecured;
  }

  /** Whether the edges or their ends have a tenant column. */
  boolean haveColumn() {
    return keys.tenantPosition() >= 0 || !ends.isEmpty();
  }

  /** The tenants of a number of edges, if they do not {@link #haveColumn}. */
  long[] withoutColumn(int edges) {
    long[] tenants = new long[edges];
    Arrays.fill(tenants, secured ? LearnedEdges.UNKNOWN_TENANT : LearnedEdges.ONLY_TENANT);
    return tenants;
  }

  /** The tenants of edges with some {@link EdgeKeys#ends}. */
  long[] of(Batch edges) {
    if (keys.tenantPosition() >= 0) {
      return EdgeKeys.hashes(edges.column(keys.tenantPosition()));
    }
    long[] tenants = haveColumn() ? new long[edges.size()] : withoutColumn(edges.size());
    for (End end : ends) {
      int[] vertices = new int[tenants.length];
      Arrays.setAll(
          vertices,
          row -> graph.visibleVertex(end.vertexTable, edges, keys.positions(end.isSource), row));
      int[] found = IntStream.range(0, vertices.length).filter(i -> vertices[i] >= 0).toArray();
      long[] rows = new long[found.length];
      graph.vertexRows(Arrays.stream(found).map(i -> vertices[i]).toArray(), found.length, rows);
      int[] column = {end.tenantOrdinal};
      long[] hashes =
          EdgeKeys.hashes(
              source
                  .reader(end.tableId)
                  .peek(rows, rows.length, column, new ScanStatistics())
                  .column(0));
      for (int i = 0; i < found.length; i++) {
        tenants[found[i]] = 31 * tenants[found[i]] + hashes[i];
      }
    }
    return tenants;
  }
}
