package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.Catalog;
import org.apache.calcite.rel.RelNode;

/** Tells which elements of indexed graphs an input reads. A table can have both kinds. */
record ElementScans(Catalog catalog) {

  boolean hasEdges(RelNode input) {
    return AccessPath.of(input) instanceof AccessPath path
        && catalog.indexedGraphs().stream()
            .flatMap(graph -> graph.edgeTables().stream())
            .anyMatch(edges -> edges.tableId() == path.table().id());
  }

  boolean hasVertices(RelNode input) {
    return AccessPath.of(input) instanceof AccessPath path
        && catalog.indexedGraphs().stream()
            .flatMap(graph -> graph.vertexTables().stream())
            .anyMatch(vertices -> vertices.tableId() == path.table().id());
  }
}
