package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.directory.ViewColumns;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.printer.dump.PropertyQueries;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rows of information_schema about the properties of graphs.
 *
 * @param queries gives the types of expressions and of the columns of views
 */
record GraphPropertyRows(ViewColumns queries) {
  static void properties(Reading reading, RowSink sink) {
    GraphRows.forEachTable(
        reading,
        (graph, table) -> {
          for (Label label : table.labels()) {
            for (Property property : label.properties()) {
              ColumnDefinition column = stored(reading, table, property);
              GraphRows.row(
                      reading,
                      sink,
                      graph,
                      property.name(),
                      label.name(),
                      table.alias(),
                      column == null ? null : column.type().toString(),
                      property.expressionSql() instanceof String sql
                          ? sql
                          : GraphColumns.name(reading.catalog(), table, property.column()))
                  .set("property_graph_schema", graph.name().schema())
                  .add();
            }
          }
        });
  }

  static void tableProperties(Reading reading, RowSink sink) {
    GraphRows.forEachTable(
        reading,
        (graph, table) -> {
          for (Property property : properties(table)) {
            String sql = PropertyQueries.value(reading.catalog(), table, property);
            Object shown =
                reading
                    .execution()
                    .catalogCalls()
                    .call(CatalogFunction.PG_GET_EXPR, new Object[] {sql, 0L});
            GraphRows.row(reading, sink, graph, table.alias(), property.name(), shown).add();
          }
        });
  }

  static void labelProperties(Reading reading, RowSink sink) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      graph.elementTables().stream()
          .flatMap(table -> table.labels().stream())
          .flatMap(label ->
              label.properties().stream().map(property -> Map.entry(label.name(), property.name())))
          .distinct()
          .forEach(
              pair -> GraphRows.row(reading, sink, graph, pair.getKey(), pair.getValue()).add());
    }
  }

  /** A property has its type in the first element table that has it. */
  void dataTypes(Reading reading, RowSink sink) {
    Set<Map.Entry<Long, String>> seen = new HashSet<>();
    GraphRows.forEachTable(
        reading,
        (graph, table) -> {
          for (Property property : properties(table)) {
            if (seen.add(Map.entry(graph.id(), property.name()))
                && column(reading, table, property) instanceof ColumnDefinition column) {
              RowSink.Row row =
                  GraphRows.row(reading, sink, graph, property.name())
                      .set("dtd_identifier", property.name());
              if (column.collation() instanceof Collation collation) {
                row.set("collation_catalog", reading.database())
                    .set("collation_schema", reading.schema(collation.name().schema()))
                    .set("collation_name", collation.name().name());
              }
              TypeWords.of(column.type(), reading)
                  .declaredAs(column.declaredType())
                  .describe(row, "user_defined_type", reading)
                  .add();
            }
          }
        });
  }

  /** The properties of a table under all its labels, each name once. */
  private static Collection<Property> properties(ElementTable table) {
    Map<String, Property> byName = new LinkedHashMap<>();
    table
        .labels()
        .forEach(
            label -> label.properties().forEach(each -> byName.putIfAbsent(each.name(), each)));
    return byName.values();
  }

  private static @Nullable ColumnDefinition stored(
      Reading reading, ElementTable table, Property property) {
    return property.column() >= 0
            && reading.catalog().table(table.tableId()) instanceof TableDefinition stored
        ? stored.columns().get(property.column())
        : null;
  }

  /** A column with the type of a property; null if its view is invalid. */
  private @Nullable ColumnDefinition column(
      Reading reading, ElementTable table, Property property) {
    if (stored(reading, table, property) instanceof ColumnDefinition column) {
      return column;
    }
    ViewDefinition query = PropertyQueries.query(reading.catalog(), table, property);
    return queries.of(query, reading.catalog(), reading.execution()).stream()
        .findFirst()
        .map(result -> new ColumnDefinition(0, property.name(), result.type(), true))
        .orElse(null);
  }
}
