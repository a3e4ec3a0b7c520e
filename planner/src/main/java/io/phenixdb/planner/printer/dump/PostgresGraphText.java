package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.printer.postgres.ObjectNaming;
import io.phenixdb.planner.printer.postgres.PostgresText;
import io.phenixdb.planner.statement.ddl.graph.GraphText;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes a graph as {@code pg_get_propgraphdef} does: element tables, labels and properties are in
 * the order of their names.
 */
public record PostgresGraphText(Catalog catalog, ObjectNaming naming) {
  /** The statement that makes an equivalent graph. */
  public String of(PropertyGraphDefinition graph) {
    return "CREATE PROPERTY GRAPH "
        + ObjectText.name(graph.name())
        + list("VERTEX", graph.vertexTables(), graph)
        + list("EDGE", graph.edgeTables(), graph);
  }

  private String list(
      String kind, List<? extends ElementTable> tables, PropertyGraphDefinition graph) {
    return tables.isEmpty()
        ? ""
        : tables.stream()
            .sorted(Comparator.comparing(ElementTable::alias))
            .map(table -> element(table, graph))
            .collect(
                Collectors.joining(
                    ",\n        ", "\n    " + kind + " TABLES (\n        ", "\n    )"));
  }

  private String element(ElementTable table, PropertyGraphDefinition graph) {
    GraphText clauses = new GraphText(catalog);
    QualifiedName name = GraphColumns.relation(catalog, table).name();
    return naming.parts(name).stream().map(Identifiers::text).collect(Collectors.joining("."))
        + (name.name().equals(table.alias()) ? "" : " AS " + Identifiers.text(table.alias()))
        + clauses.key(table, table.keyColumns())
        + (table instanceof EdgeTable edge
            ? clauses.ends(graph, graph.edgeTables().indexOf(edge))
            : "")
        + table.labels().stream()
            .sorted(Comparator.comparing(Label::name))
            .map(label -> label(table, label))
            .collect(Collectors.joining())
        + (table instanceof EdgeTable edge ? GraphText.options(edge) : "");
  }

  private String label(ElementTable table, Label label) {
    String name =
        !label.name().equals(table.alias())
            ? " LABEL " + Identifiers.text(label.name())
            : table.labels().size() > 1 ? " DEFAULT LABEL" : "";
    return name
        + (label.properties().isEmpty()
            ? " NO PROPERTIES"
            : label.properties().stream()
                .sorted(Comparator.comparing(Property::name))
                .map(property -> property(table, property))
                .collect(Collectors.joining(", ", " PROPERTIES (", ")")));
  }

  private String property(ElementTable table, Property property) {
    String name = Identifiers.text(property.name());
    String value = PropertyQueries.value(catalog, table, property);
    if (property.expressionSql() != null) {
      value = PostgresText.expression(value, naming);
    }
    return value.equals(name) ? name : value + " AS " + name;
  }
}
