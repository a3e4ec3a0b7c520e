package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The patterns of one GRAPH_TABLE, read: variables and how they are linked.
 *
 * @param elements vertex and edge variables by name, in the order of the text
 * @param links edges and paths in the order of the text
 * @param paths path variables by name
 * @param iteration null for one row per match
 */
record GraphPattern(
    Map<String, ElementVariable> elements,
    List<PatternLink> links,
    Map<String, PathVariable> paths,
    @Nullable Iteration iteration) {
  GraphPattern {
    elements = new LinkedHashMap<>(elements);
    links = List.copyOf(links);
    paths = Map.copyOf(paths);
  }

  /**
   * A named path: its vertices and edges, in order.
   *
   * @param links between the vertices; none for a part of a path that is searched as a whole
   */
  record PathVariable(
      List<ElementVariable> vertices, List<ElementVariable> edges, List<PatternLink> links) {
    PathVariable {
      vertices = List.copyOf(vertices);
      edges = List.copyOf(edges);
      links = List.copyOf(links);
    }

    /** The tables that its vertices can be of. */
    List<Integer> vertexTables(ElementTables elements) {
      Set<Integer> tables = new TreeSet<>();
      vertices.forEach(vertex -> tables.addAll(vertex.tables));
      for (PatternLink link : links) {
        for (int table : link.path() == null ? List.<Integer>of() : link.edge().tables) {
          tables.add(elements.edge(table).sourceVertexTable());
          tables.add(elements.edge(table).destinationVertexTable());
        }
      }
      return List.copyOf(tables);
    }

    /** The tables that its edges can be of. */
    List<Integer> edgeTables() {
      return edges.stream().flatMap(edge -> edge.tables.stream()).distinct().sorted().toList();
    }

    /** This path, unless it is a part that a quantifier repeats (42803). */
    PathVariable requireSingle(SqlIdentifier name) {
      if (vertices.getFirst().group) {
        throw StatementErrors.at(
            name,
            SqlState.GROUPING_ERROR,
            "variable " + name.getSimple() + " refers to all repetitions of a part",
            "aggregate its elements, as in COUNT(e), or name the whole path");
      }
      return this;
    }
  }

  /**
   * ONE ROW PER VERTEX or PER STEP of a path.
   *
   * @param variables a vertex, or a vertex, an edge and a vertex
   */
  record Iteration(PathVariable path, List<ElementVariable> variables) {
    Iteration {
      variables = List.copyOf(variables);
    }

    boolean isByStep() {
      return variables.size() > 1;
    }
  }

  @Nullable ElementVariable element(String name) {
    return elements.get(name);
  }

  /** The vertices, in the order of the text. */
  List<ElementVariable> vertices() {
    return elements.values().stream()
        .filter(element -> element.kind == ElementKind.VERTEX && element.isJoined())
        .toList();
  }

  /** The variables of all kinds. */
  Set<String> names() {
    return Stream.concat(elements.keySet().stream(), paths.keySet().stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
