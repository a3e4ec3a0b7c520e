package io.phenixdb.planner.printer.dump;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;

/** Writes the values of a graph's properties as SQL. Stateless. */
public final class PropertyQueries {
  private PropertyQueries() {}

  /** The value of a property, over the columns of its element table. */
  public static String value(Catalog catalog, ElementTable table, Property property) {
    return property.expressionSql() instanceof String sql
        ? sql
        : Identifiers.text(GraphColumns.name(catalog, table, property.column()));
  }

  /** An unnamed view whose only column has the type of a property. */
  public static ViewDefinition query(Catalog catalog, ElementTable table, Property property) {
    String sql =
        "SELECT "
            + value(catalog, table, property)
            + " FROM "
            + ObjectText.name(GraphColumns.relation(catalog, table).name());
    return new ViewDefinition(
        0, new QualifiedName(Catalog.DEFAULT_SCHEMA, table.alias()), sql, List.of());
  }
}
