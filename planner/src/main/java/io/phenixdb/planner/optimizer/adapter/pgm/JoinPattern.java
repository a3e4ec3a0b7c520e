package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Joins along the keys of a graph's edge tables, read as a pattern: its vertices and the edges
 * between them. Immutable.
 *
 * @param vertices at least two
 * @param edges connect all vertices; each joins two different ones
 * @param vertexOfClass by class of equal columns the vertex whose key they are
 * @param vertexOfScan by joined table the vertex that it is a scan of; none for those of edges
 */
record JoinPattern(
    PropertyGraphDefinition graph,
    List<Vertex> vertices,
    List<Edge> edges,
    Map<Integer, Integer> vertexOfClass,
    Map<Integer, Integer> vertexOfScan) {

  /** Whether there are several ways from one vertex to another. */
  boolean hasCycle() {
    return edges.size() >= vertices.size();
  }

  /**
   * A vertex.
   *
   * @param tables joined scans of its vertex table that have conditions
   */
  record Vertex(int vertexTable, List<Integer> tables) {}

  /**
   * An edge by positions of its ends among the vertices.
   *
   * @param withLoops whether it matches an edge from a vertex to itself
   */
  record Edge(int edgeTable, int source, int destination, boolean withLoops) {}

  /**
   * The joins as a pattern of a graph with keys of one column; null when they are none. An edge
   * without a row at one of its ends is in a join, but not in a graph: so each end needs a scan of
   * its vertex table or a foreign key.
   */
  static @Nullable JoinPattern of(JoinTree joins, PropertyGraphDefinition graph, Catalog catalog) {
    JoinPattern pattern = new Reader(joins, graph).read();
    return pattern != null
            && pattern.edges.stream().allMatch(edge -> graph.hasExactEnds(edge.edgeTable, catalog))
        ? pattern
        : null;
  }

  /** Reads one tree of joins; used once. */
  private static final class Reader {
    private final JoinTree joins;
    private final PropertyGraphDefinition graph;

    /** Position among the vertices by class of equal columns. */
    private final TreeMap<Integer, Integer> vertexOfClass = new TreeMap<>();

    private final Map<Integer, Integer> vertexOfScan = new TreeMap<>();
    private final List<Integer> vertexTables = new ArrayList<>();
    private final List<List<Integer>> conditions = new ArrayList<>();
    private final List<Boolean> present = new ArrayList<>();
    private final List<Edge> edges = new ArrayList<>();

    Reader(JoinTree joins, PropertyGraphDefinition graph) {
      this.joins = joins;
      this.graph = graph;
    }

    @Nullable JoinPattern read() {
      List<Integer> vertexScans = new ArrayList<>();
      for (int table = 0; table < joins.tables().size(); table++) {
        AccessPath path = joins.tables().get(table);
        Set<Integer> used = joins.joinedColumns(table);
        if (!path.tiers().containsAll(Set.of(Tier.values())) || used.isEmpty()) {
          return null;
        } else if (vertexTable(path, used) >= 0) {
          vertexScans.add(table);
        } else if (!addEdge(table, path, used)) {
          return null;
        }
      }
      for (int table : vertexScans) {
        if (!addVertexScan(table)) {
          return null;
        }
      }
      return present.contains(false) || !isConnected()
          ? null
          : new JoinPattern(
              graph, vertices(), List.copyOf(edges), Map.copyOf(vertexOfClass), vertexOfScan);
    }

    /** The position of the vertex table that is joined on its key alone, or -1. */
    private int vertexTable(AccessPath path, Set<Integer> used) {
      for (int i = 0; i < graph.vertexTables().size(); i++) {
        VertexTable vertex = graph.vertexTables().get(i);
        if (vertex.tableId() == path.table().id()
            && vertex.keyColumns().size() == 1
            && used.equals(Set.copyOf(vertex.keyColumns()))) {
          return i;
        }
      }
      return -1;
    }

    private boolean addEdge(int table, AccessPath path, Set<Integer> used) {
      for (int i = 0; i < graph.edgeTables().size(); i++) {
        EdgeTable edge = graph.edgeTables().get(i);
        if (edge.tableId() != path.table().id()
            || edge.sourceColumns().size() != 1
            || edge.destinationColumns().size() != 1
            || !List.of(edge.sourceColumns().getFirst(), edge.destinationColumns().getFirst())
                .containsAll(used)) {
          continue;
        }
        boolean withoutLoops = path.filter() != null && leavesOutLoops(path, edge);
        if (path.filter() != null && !withoutLoops) {
          return false;
        }
        int source =
            end(table, path, edge.sourceColumns().getFirst(), edge.sourceVertexTable(), used);
        int destination =
            end(
                table,
                path,
                edge.destinationColumns().getFirst(),
                edge.destinationVertexTable(),
                used);
        if (source < 0 || destination < 0 || source == destination) {
          return false;
        }
        edges.add(new Edge(i, source, destination, !withoutLoops));
        return true;
      }
      return false;
    }

    /** Whether the only condition on an edge is that its ends differ. */
    private static boolean leavesOutLoops(AccessPath path, EdgeTable edge) {
      return path.conjuncts().size() == 1
          && path.conjuncts().getFirst() instanceof RexCall call
          && call.getKind() == SqlKind.NOT_EQUALS
          && call.getOperands().get(0) instanceof RexInputRef one
          && call.getOperands().get(1) instanceof RexInputRef other
          && Set.of(one.getIndex(), other.getIndex())
              .equals(
                  Set.of(
                      path.field(edge.sourceColumns().getFirst()),
                      path.field(edge.destinationColumns().getFirst())));
    }

    /** The vertex at an end of an edge, a new one when no edge before had it; -1 when none fits. */
    private int end(int table, AccessPath path, int column, int vertexTable, Set<Integer> used) {
      boolean joined = used.contains(column);
      boolean referenced = isReferenced(path, column, graph.vertexTables().get(vertexTable));
      Integer known = joined ? vertexOfClass.get(joins.classOf(table, column)) : null;
      if (known == null) {
        known = vertexTables.size();
        vertexTables.add(vertexTable);
        conditions.add(new ArrayList<>());
        // Columns that are equal to others are not NULL.
        present.add(referenced && (joined || !path.table().columns().get(column).nullable()));
        if (joined) {
          vertexOfClass.put(joins.classOf(table, column), known);
        }
      } else if (referenced) {
        present.set(known, true);
      }
      return vertexTables.get(known) == vertexTable ? known : -1;
    }

    /** Whether a value of the column always is the key of a row of the vertex table. */
    private static boolean isReferenced(AccessPath path, int column, VertexTable vertex) {
      if (path.table().id() == vertex.tableId() && vertex.keyColumns().equals(List.of(column))) {
        return true;
      }
      for (ForeignKeyDefinition key : path.table().foreignKeys()) {
        if (key.isTrusted()
            && key.referencedTableId() == vertex.tableId()
            && key.columns().equals(List.of(column))
            && key.referencedColumns().equals(vertex.keyColumns())) {
          return true;
        }
      }
      return false;
    }

    private boolean addVertexScan(int table) {
      AccessPath path = joins.tables().get(table);
      int column = joins.joinedColumns(table).iterator().next();
      Integer vertex = vertexOfClass.get(joins.classOf(table, column));
      if (vertex == null
          || graph.vertexTables().get(vertexTables.get(vertex)).tableId() != path.table().id()) {
        return false;
      }
      present.set(vertex, true);
      vertexOfScan.put(table, vertex);
      if (path.filter() != null) {
        conditions.get(vertex).add(table);
      }
      return true;
    }

    private boolean isConnected() {
      if (edges.isEmpty()) {
        return false;
      }
      Set<Integer> reached = new TreeSet<>(Set.of(0));
      for (int before = 0; before < reached.size(); ) {
        before = reached.size();
        for (Edge edge : edges) {
          if (reached.contains(edge.source()) || reached.contains(edge.destination())) {
            reached.add(edge.source());
            reached.add(edge.destination());
          }
        }
      }
      return reached.size() == vertexTables.size();
    }

    private List<Vertex> vertices() {
      List<Vertex> vertices = new ArrayList<>();
      for (int i = 0; i < vertexTables.size(); i++) {
        vertices.add(new Vertex(vertexTables.get(i), List.copyOf(conditions.get(i))));
      }
      return vertices;
    }
  }
}
