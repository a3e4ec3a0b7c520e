package io.phenixdb.planner.statement.ddl.graph;

import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.name;

import io.phenixdb.parser.graph.EdgeTable;
import io.phenixdb.parser.graph.EndPoint;
import io.phenixdb.parser.graph.LabelClause;
import io.phenixdb.parser.graph.VertexTable;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.GraphColumns;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Builds the element tables in the statement that creates a property graph, for ALTER to edit.
 * Immutable.
 */
record GraphSyntax(PropertyGraphDefinition graph, Catalog catalog) {
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  List<VertexTable> vertexTables() {
    return graph.vertexTables().stream().map(this::element).toList();
  }

  List<EdgeTable> edgeTables() {
    return IntStream.range(0, graph.edgeTables().size()).mapToObj(this::edge).toList();
  }

  private EdgeTable edge(int position) {
    PropertyGraphDefinition.EdgeTable edge = graph.edgeTables().get(position);
    return new EdgeTable(
        ZERO,
        element(edge),
        endPoint(new EdgeEnd(graph, position, true)),
        endPoint(new EdgeEnd(graph, position, false)),
        edge.isLearned()
            ? SqlNodeList.of(
                new OptionEntry(
                    ZERO,
                    name(edge.shortcuts() ? GraphPlanner.SHORTCUTS : GraphPlanner.PROBABILITY),
                    name("learned")))
            : SqlNodeList.EMPTY);
  }

  private EndPoint endPoint(EdgeEnd end) {
    return new EndPoint(
        ZERO,
        columns(end.definition(), end.columns()),
        name(end.vertices().alias()),
        columns(end.vertices(), end.targets()));
  }

  private VertexTable element(ElementTable table) {
    return new VertexTable(
        ZERO,
        name(GraphColumns.relation(catalog, table).name()),
        name(table.alias()),
        table.keyColumns().isEmpty() ? null : columns(table, table.keyColumns()),
        list(
            table.labels().stream()
                .map(label ->
                    label(
                        label.name(),
                        label.properties().stream()
                            .map(property -> property(table, property))
                            .toList()))
                .toList()));
  }

  /** A label with exactly some properties. */
  static LabelClause label(String name, List<SqlNode> properties) {
    return new LabelClause(
        ZERO,
        name(name),
        properties.isEmpty() ? LabelClause.PropertyMode.NONE : LabelClause.PropertyMode.LISTED,
        list(properties));
  }

  private SqlNode property(ElementTable table, Property property) {
    String sql = property.expressionSql();
    return as(
        sql == null
            ? name(GraphColumns.name(catalog, table, property.column()))
            : StoredExpression.of(table.tableId(), sql),
        property.name());
  }

  private SqlNodeList columns(ElementTable table, List<Integer> ordinals) {
    return list(Trees.names(GraphColumns.names(catalog, table, ordinals)));
  }
}
