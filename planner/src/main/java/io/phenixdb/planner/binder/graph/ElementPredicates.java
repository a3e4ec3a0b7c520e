package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.rewrite.graph.ElementKind;
import io.phenixdb.planner.rewrite.graph.KeyEquality;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Conditions on the identity, the labels and the endpoints of elements. Each is unknown for an
 * iterator variable that has no element.
 *
 * @param place where errors point to
 */
record ElementPredicates(PatternContext context, PatternValues values, SqlNode place) {

  /** An element is identified by its table and its key. */
  RexNode areSame(ElementVariable one, ElementVariable other) {
    List<RexNode> cases = new ArrayList<>();
    for (int table : one.kind == other.kind ? one.tables : List.<Integer>of()) {
      if (other.tables.contains(table)) {
        List<RexNode> equal =
            new ArrayList<>(List.of(isOf(one, List.of(table)), isOf(other, List.of(table))));
        for (int i = 0; i < Math.max(1, context.tables().key(one.kind, table).size()); i++) {
          equal.add(
              equal(
                  values.keyColumn(one, table, i, place),
                  values.keyColumn(other, table, i, place)));
        }
        cases.add(make().and(equal));
      }
    }
    return ifPresent(one, ifPresent(other, any(cases)));
  }

  /** Whether a vertex is the source of an edge, or else its destination. */
  RexNode isEnd(ElementVariable vertex, ElementVariable edge, boolean source) {
    List<RexNode> cases = new ArrayList<>();
    for (int position : edge.tables) {
      EdgeTable table = context.tables().edge(position);
      int end = source ? table.sourceVertexTable() : table.destinationVertexTable();
      if (vertex.tables.contains(end)) {
        List<RexNode> equal =
            new ArrayList<>(List.of(isOf(vertex, List.of(end)), isOf(edge, List.of(position))));
        List<Integer> columns = source ? table.sourceColumns() : table.destinationColumns();
        for (int i = 0; i < columns.size(); i++) {
          equal.add(
              equal(
                  values.keyColumn(vertex, end, i, place),
                  referring(edge, position, columns.get(i), keyColumn(end, i))));
        }
        cases.add(make().and(equal));
      }
    }
    return ifPresent(vertex, ifPresent(edge, any(cases)));
  }

  private ColumnDefinition keyColumn(int vertexTable, int column) {
    return context
        .tables()
        .table(ElementKind.VERTEX, vertexTable)
        .columns()
        .get(context.tables().key(ElementKind.VERTEX, vertexTable).get(column));
  }

  private RexNode referring(ElementVariable edge, int position, int column, ColumnDefinition key) {
    Names names = new Names(place.getParserPosition());
    TableDefinition table = context.tables().table(ElementKind.EDGE, position);
    return values.inTable(
        edge,
        position,
        List.of("end", column, key),
        (alias, _) ->
            KeyEquality.referring(
                names.column(alias, table, column), table.columns().get(column), key),
        place);
  }

  /** Whether an element is of one of some tables. */
  RexNode isOf(ElementVariable element, List<Integer> tables) {
    List<Integer> possible = tables.stream().filter(element.tables::contains).toList();
    if (possible.isEmpty() || possible.size() == element.tables.size()) {
      return ifPresent(element, make().truth(!possible.isEmpty()));
    }
    RexNode own = values.table(element, place);
    return any(possible.stream().map(table -> equal(own, make().integer(table))).toList());
  }

  /** A value, or NULL if a variable has no element. */
  RexNode ifPresent(ElementVariable element, RexNode value) {
    return element.isOptional()
        ? make()
            .when(make().test(SqlStdOperatorTable.IS_NOT_NULL, values.table(element, place)), value)
        : value;
  }

  private RexNode any(List<RexNode> conditions) {
    return conditions.isEmpty() ? make().truth(false) : make().or(conditions);
  }

  private RexNode equal(RexNode left, RexNode right) {
    return context.binder().comparisons().compare(SqlKind.EQUALS, left, right, place);
  }

  private Expressions make() {
    return context.binder().make();
  }
}
