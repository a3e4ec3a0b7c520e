package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of a property graph that has a row of its own in PostgreSQL's catalog.
 *
 * @param names those of its element table, label and property, as far as its kind has them
 */
record GraphPart(PropertyGraphDefinition graph, Kind kind, List<String> names) {
  /** The kinds, each with the words for its names. */
  enum Kind {
    ELEMENT("element"),
    LABEL("label"),
    PROPERTY("property"),
    ELEMENT_LABEL("element", "label"),
    LABEL_PROPERTY("element", "label", "property");

    private final String words;

    Kind(String... words) {
      this.words = String.join(" ", words);
    }

    /** The system table that lists parts of this kind. */
    String table() {
      return "pg_propgraph_" + title().replace(' ', '_');
    }

    String title() {
      return this == LABEL_PROPERTY ? "label property" : words;
    }

    String word(int name) {
      return words.split(" ", -1)[name];
    }
  }

  /** All parts of a graph. */
  static Set<GraphPart> of(PropertyGraphDefinition graph) {
    Set<GraphPart> parts = new LinkedHashSet<>();
    for (ElementTable table : graph.elementTables()) {
      parts.add(of(graph, Kind.ELEMENT, table.alias()));
      for (PropertyGraphDefinition.Label label : table.labels()) {
        parts.add(of(graph, Kind.LABEL, label.name()));
        parts.add(of(graph, Kind.ELEMENT_LABEL, table.alias(), label.name()));
        for (PropertyGraphDefinition.Property property : label.properties()) {
          parts.add(of(graph, Kind.PROPERTY, property.name()));
          parts.add(of(graph, Kind.LABEL_PROPERTY, table.alias(), label.name(), property.name()));
        }
      }
    }
    return parts;
  }

  private static GraphPart of(PropertyGraphDefinition graph, Kind kind, String... names) {
    return new GraphPart(graph, kind, List.of(names));
  }

  long oid() {
    String name =
        names.stream().map(SchemaNames::quoted).collect(Collectors.joining(".", kind + " ", ""));
    return ObjectIds.named(graph.id(), name, 0);
  }

  /** The element table of a part whose first name is that of one. */
  ElementTable table() {
    return graph.elementTables().stream()
        .filter(table -> table.alias().equals(names.getFirst()))
        .findFirst()
        .orElseThrow();
  }

  /** The definition of a property of a label. */
  PropertyGraphDefinition.Property property() {
    return table().labels().stream()
        .filter(label -> label.name().equals(names.get(1)))
        .flatMap(label -> label.properties().stream())
        .filter(property -> property.name().equals(names.getLast()))
        .findFirst()
        .orElseThrow();
  }

  /**
   * The parts that it connects: the source and the destination of an edge table, the element table
   * and the label, or the label of an element table and the property.
   */
  List<GraphPart> connected() {
    return switch (kind) {
      case ELEMENT ->
          table() instanceof EdgeTable edge
              ? Stream.of(edge.sourceVertexTable(), edge.destinationVertexTable())
                  .map(end -> of(graph, Kind.ELEMENT, graph.vertexTables().get(end).alias()))
                  .toList()
              : List.of();
      case LABEL, PROPERTY -> List.of();
      case ELEMENT_LABEL ->
          List.of(
              of(graph, Kind.ELEMENT, names.getFirst()), of(graph, Kind.LABEL, names.getLast()));
      case LABEL_PROPERTY ->
          List.of(
              new GraphPart(graph, Kind.ELEMENT_LABEL, names.subList(0, 2)),
              of(graph, Kind.PROPERTY, names.getLast()));
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GraphPart part
        && graph.id() == part.graph.id()
        && kind == part.kind
        && names.equals(part.names);
  }

  /** Does not hash the whole graph. */
  @Override
  public int hashCode() {
    return names.hashCode();
  }
}
