package io.phenixdb.planner.statement.ddl.graph;

import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.list;
import static io.phenixdb.planner.syntax.Trees.name;

import io.phenixdb.parser.graph.CreatePropertyGraph;
import io.phenixdb.parser.graph.EdgeTable;
import io.phenixdb.parser.graph.EndPoint;
import io.phenixdb.parser.graph.LabelClause;
import io.phenixdb.parser.graph.VertexTable;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Builds the statement that creates an existing property graph, for ALTER to edit. Immutable. */
record GraphSyntax(PropertyGraphDefinition graph, Catalog catalog) {
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  CreatePropertyGraph statement() {
    return new CreatePropertyGraph(
        ZERO,
        name(graph.name()),
        false,
        false,
        false,
        list(
            graph.vertexTables().stream()
                .map(
                    each -> element(each.tableId(), each.alias(), each.keyColumns(), each.labels()))
                .toList()),
        list(graph.edgeTables().stream().map(this::edge).toList()));
  }

  private EdgeTable edge(PropertyGraphDefinition.EdgeTable edge) {
    return new EdgeTable(
        ZERO,
        element(edge.tableId(), edge.alias(), edge.keyColumns(), edge.labels()),
        endPoint(edge.tableId(), edge.sourceColumns(), edge.sourceVertexTable()),
        endPoint(edge.tableId(), edge.destinationColumns(), edge.destinationVertexTable()),
        edge.isLearned()
            ? SqlNodeList.of(new OptionEntry(ZERO, name("probability"), name("learned")))
            : SqlNodeList.EMPTY);
  }

  private EndPoint endPoint(long tableId, List<Integer> key, int vertexTable) {
    PropertyGraphDefinition.VertexTable vertex = graph.vertexTables().get(vertexTable);
    return new EndPoint(
        ZERO,
        columnList(tableId, key),
        name(vertex.alias()),
        columnList(vertex.tableId(), vertex.keyColumns()));
  }

  private VertexTable element(long tableId, String alias, List<Integer> key, List<Label> labels) {
    return new VertexTable(
        ZERO,
        name(table(tableId).name()),
        name(alias),
        key.isEmpty() ? null : columnList(tableId, key),
        list(labels.stream().map(label -> label(tableId, label)).toList()));
  }

  private LabelClause label(long tableId, Label label) {
    return new LabelClause(
        ZERO,
        name(label.name()),
        label.properties().isEmpty()
            ? LabelClause.PropertyMode.NONE
            : LabelClause.PropertyMode.LISTED,
        list(label.properties().stream().map(property -> property(tableId, property)).toList()));
  }

  private SqlNode property(long tableId, Property property) {
    String sql = property.expressionSql();
    SqlNode value =
        sql == null ? column(tableId, property.column()) : StoredExpression.of(tableId, sql);
    return as(value, property.name());
  }

  private SqlNodeList columnList(long tableId, List<Integer> ordinals) {
    return list(ordinals.stream().map(ordinal -> column(tableId, ordinal)).toList());
  }

  private SqlNode column(long tableId, int ordinal) {
    return name(table(tableId).columns().get(ordinal).name());
  }

  private TableDefinition table(long id) {
    return Objects.requireNonNull(catalog.table(id));
  }
}
