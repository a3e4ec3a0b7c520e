package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.rewrite.graph.ElementKeys;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.sql.SqlNode;

/**
 * A vertex or an edge as a JSONB object with {@code id}, {@code table}, {@code labels} and {@code
 * properties}. An edge also has {@code source} and {@code destination}, the identifiers of
 * vertices.
 *
 * @param property gives the syntax of a property by its name
 */
record ElementJson(
    ElementTables tables, ElementKind kind, Names names, Function<String, ElementSyntax> property)
    implements ElementSyntax {
  private static final String OBJECT = "JSONB_BUILD_OBJECT";

  @Override
  public SqlNode in(String alias, int table) {
    ElementKeys keys = new ElementKeys(tables);
    Map<String, SqlNode> members = new LinkedHashMap<>();
    members.put("id", keys.identifier(kind, table, alias, names));
    members.put("table", Trees.text(tables.alias(kind, table)));
    members.put(
        "labels",
        Trees.call(
            "JSONB_BUILD_ARRAY",
            tables.labels(kind, table).stream().map(label -> Trees.text(label.name())).toList()));
    if (kind == ElementKind.EDGE) {
      EdgeTable edge = tables.edge(table);
      members.put("source", end(alias, table, edge.sourceVertexTable(), edge.sourceColumns()));
      members.put(
          "destination",
          end(alias, table, edge.destinationVertexTable(), edge.destinationColumns()));
    }
    Map<String, SqlNode> properties = new LinkedHashMap<>();
    for (String name : tables.properties(kind, List.of(table))) {
      properties.put(name, property.apply(name).in(alias, table));
    }
    members.put("properties", object(properties));
    return object(members);
  }

  /** The identifier of the vertex that some columns of an edge refer to. */
  private SqlNode end(String alias, int edgeTable, int vertexTable, List<Integer> columns) {
    TableDefinition edges = tables.table(ElementKind.EDGE, edgeTable);
    TableDefinition vertices = tables.table(ElementKind.VERTEX, vertexTable);
    List<Integer> key = tables.key(ElementKind.VERTEX, vertexTable);
    List<SqlNode> parts = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      parts.add(
          Trees.cast(
              names.column(alias, edges, columns.get(i)),
              vertices.columns().get(key.get(i)).type()));
    }
    return new ElementKeys(tables).identifier(ElementKind.VERTEX, vertexTable, parts);
  }

  private static SqlNode object(Map<String, SqlNode> members) {
    List<SqlNode> arguments = new ArrayList<>();
    members.forEach((name, value) -> arguments.addAll(List.of(Trees.text(name), value)));
    return Trees.call(OBJECT, arguments);
  }
}
