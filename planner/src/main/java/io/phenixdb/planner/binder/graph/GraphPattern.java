package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.rewrite.graph.ElementKind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The patterns of one GRAPH_TABLE, read: variables and how they are linked.
 *
 * @param elements vertex and edge variables by name, in the order of the text
 * @param links edges and paths in the order of the text
 * @param paths path variables by name
 */
record GraphPattern(
    Map<String, ElementVariable> elements,
    List<PatternLink> links,
    Map<String, PathVariable> paths) {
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
