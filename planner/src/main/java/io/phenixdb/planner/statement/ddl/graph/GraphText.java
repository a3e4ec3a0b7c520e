package io.phenixdb.planner.statement.ddl.graph;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes property graphs as CREATE PROPERTY GRAPH, every default spelled out. */
public final class GraphText {
  private final Catalog catalog;

  /** A writer for the graphs of a catalog. */
  public GraphText(Catalog catalog) {
    this.catalog = catalog;
  }

  /** The statement that makes an equal graph. */
  public String of(PropertyGraphDefinition graph) {
    return "CREATE PROPERTY GRAPH "
        + ObjectText.name(graph.name())
        + list(
            "VERTEX",
            graph.vertexTables().stream().map(vertex -> element(vertex) + labels(vertex)).toList())
        + list(
            "EDGE",
            IntStream.range(0, graph.edgeTables().size()).mapToObj(i -> edge(graph, i)).toList());
  }

  private static String list(String kind, List<String> tables) {
    return tables.isEmpty()
        ? ""
        : "\n  " + kind + " TABLES (\n    " + String.join(",\n    ", tables) + ")";
  }

  private String edge(PropertyGraphDefinition graph, int position) {
    EdgeTable edge = graph.edgeTables().get(position);
    return element(edge) + ends(graph, position) + labels(edge) + options(edge);
  }

  /** The options of an edge table after a blank, or nothing. */
  public static String options(PropertyGraphDefinition.EdgeTable edge) {
    return edge.shortcuts()
        ? " WITH (SHORTCUTS = LEARNED)"
        : edge.isLearned() ? " WITH (PROBABILITY = LEARNED)" : "";
  }

  /** The SOURCE and DESTINATION clauses of an edge table, after a blank. */
  public String ends(PropertyGraphDefinition graph, int edgeTable) {
    return " SOURCE"
        + end(new EdgeEnd(graph, edgeTable, true))
        + " DESTINATION"
        + end(new EdgeEnd(graph, edgeTable, false));
  }

  private String end(EdgeEnd end) {
    return key(end.definition(), end.columns())
        + " REFERENCES "
        + Identifiers.text(end.vertices().alias())
        + ' '
        + columns(end.vertices(), end.targets());
  }

  private String element(ElementTable table) {
    return ObjectText.name(GraphColumns.relation(catalog, table).name())
        + " AS "
        + Identifiers.text(table.alias())
        + key(table, table.keyColumns());
  }

  /** A KEY clause after a blank; empty without columns. */
  public String key(ElementTable table, List<Integer> ordinals) {
    return ordinals.isEmpty() ? "" : " KEY " + columns(table, ordinals);
  }

  private String columns(ElementTable table, List<Integer> ordinals) {
    return GraphColumns.names(catalog, table, ordinals).stream()
        .map(Identifiers::text)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private String labels(ElementTable table) {
    return table.labels().stream()
        .map(label ->
            " LABEL "
                + Identifiers.text(label.name())
                + (label.properties().isEmpty()
                    ? " NO PROPERTIES"
                    : label.properties().stream()
                        .map(property -> property(table, property))
                        .collect(Collectors.joining(", ", " PROPERTIES (", ")"))))
        .collect(Collectors.joining());
  }

  private String property(ElementTable table, Property property) {
    String name = Identifiers.text(property.name());
    if (property.expressionSql() != null) {
      return property.expressionSql() + " AS " + name;
    }
    String column = Identifiers.text(GraphColumns.name(catalog, table, property.column()));
    return column.equals(name) ? name : column + " AS " + name;
  }
}
