package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.rewrite.graph.KeyEquality;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.ElementTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * The query that stands for an element table where no index does. It selects the key, the keys of
 * the vertices at the ends of an edge, and the properties, each as a column.
 */
final class ElementQuery {
  private static final String ROW = "element";

  /**
   * The table or view of an element table.
   *
   * @param source its name, perhaps with FOR SYSTEM_TIME
   */
  record Rows(TableDefinition table, SqlNode source) {}

  private final ElementTable element;
  private final Rows own;
  private final Map<String, SqlNode> columns = new LinkedHashMap<>();
  private final List<Integer> key = new ArrayList<>();
  private final List<List<Integer>> ends = new ArrayList<>();
  private final List<Label> labels;
  private SqlNode from;

  /**
   * Builds the query.
   *
   * @param position among all element tables of the graph
   * @param rows of each element table
   * @param wanted accepts the names of the properties to select
   */
  ElementQuery(
      PropertyGraphDefinition graph, int position, List<Rows> rows, Predicate<String> wanted) {
    this.element = graph.elementTables().get(position);
    this.own = rows.get(position);
    this.from = Trees.as(own.source(), ROW);
    this.labels = new ArrayList<>();
    element.keyColumns().forEach(ordinal -> key.add(add(column(ordinal).name(), value(ordinal))));
    if (key.isEmpty() && own.source() instanceof SqlIdentifier) {
      key.add(add("#row", Trees.name(ROW, HiddenColumns.ROW_ID)));
    }
    for (EdgeEnd end : graph.ends()) {
      if (end.definition().equals(element)) {
        ends.add(vertexKey(end, rows.get(end.vertexTable())));
      }
    }
    for (Label label : element.labels()) {
      labels.add(
          new Label(
              label.name(),
              label.properties().stream()
                  .filter(each -> wanted.test(each.name()))
                  .map(this::selected)
                  .toList()));
    }
  }

  /** The ordinal of a column, which is added unless there is one of its name. */
  private int add(String name, SqlNode value) {
    columns.putIfAbsent(name, value);
    return List.copyOf(columns.keySet()).indexOf(name);
  }

  private ColumnDefinition column(int ordinal) {
    return own.table().columns().get(ordinal);
  }

  private SqlNode value(int ordinal) {
    return Trees.name(ROW, column(ordinal).name());
  }

  private Property selected(Property property) {
    int ordinal =
        property.expressionSql() instanceof String sql
            ? add(
                "#property " + property.name(),
                StoredExpression.of(
                    element.tableId(),
                    sql,
                    tree -> Calls.withNames(tree, name -> Trees.name(ROW, name.names.getLast()))))
            : add(column(property.column()).name(), value(property.column()));
    return new Property(property.name(), ordinal, null);
  }

  /** The columns with the key of the vertex at one end. A join finds it unless the edge has it. */
  private List<Integer> vertexKey(EdgeEnd end, Rows vertices) {
    List<ColumnDefinition> targets =
        end.targets().stream().map(vertices.table().columns()::get).toList();
    boolean hasKey = end.targets().equals(end.vertices().keyColumns());
    String alias = end.isSource() ? "source" : "destination";
    List<SqlNode> conditions = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      ColumnDefinition referring = column(end.columns().get(i));
      ColumnDefinition target = targets.get(i);
      hasKey &=
          referring.type().layout() == target.type().layout()
              && referring.type().scale() == target.type().scale();
      conditions.add(
          Trees.equal(
              KeyEquality.referring(value(end.columns().get(i)), referring, target),
              Trees.name(alias, target.name())));
    }
    if (hasKey) {
      return end.columns().stream()
          .map(ordinal -> add(column(ordinal).name(), value(ordinal)))
          .toList();
    }
    from =
        SelectBuilder.joined(
            from, JoinType.INNER, Trees.as(vertices.source(), alias), Trees.and(conditions));
    return end.vertices().keyColumns().stream()
        .map(ordinal -> vertices.table().columns().get(ordinal).name())
        .map(name -> add("#" + alias + " " + name, Trees.name(alias, name)))
        .toList();
  }

  /**
   * The query.
   *
   * @param numbered whether a last column has row ids from 1 on
   */
  SqlNode select(boolean numbered) {
    SelectBuilder select =
        SelectBuilder.select(
                Trees.aliased(List.copyOf(columns.values()), List.copyOf(columns.keySet())))
            .from(from);
    return (numbered
            ? select.item(
                Trees.over(Trees.call("ROW_NUMBER"), List.of(), List.of()), HiddenColumns.ROW_ID)
            : select)
        .build();
  }

  /** The element table over the columns of the query. */
  ElementTable element(long tableId) {
    return switch (element) {
      case VertexTable _ -> new VertexTable(element.alias(), tableId, key, labels);
      case EdgeTable edge ->
          new EdgeTable(
              edge.alias(),
              tableId,
              key,
              ends.getFirst(),
              edge.sourceVertexTable(),
              ends.getLast(),
              edge.destinationVertexTable(),
              labels);
    };
  }
}
