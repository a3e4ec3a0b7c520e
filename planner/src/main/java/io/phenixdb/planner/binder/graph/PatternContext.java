package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.type.SqlTypeUtil;

/**
 * What all parts of one GRAPH_TABLE are bound with.
 *
 * @param searchesEdges whether its single edges become {@link SearchedEdges}
 */
record PatternContext(
    ExpressionBinder binder,
    SelectLists selects,
    Scope outer,
    GraphPattern pattern,
    ElementTables tables,
    boolean searchesEdges) {

  QueryPlanning planning() {
    return binder.relations().planning();
  }

  /** An element table under the name of a variable. */
  SqlNode table(ElementVariable element, int position, Names names) {
    return names.as(
        new SqlIdentifier(tables.source(element.kind, position), names.position()), element.name);
  }

  /** A value in a type. It may come from fewer tables than those that gave the type. */
  RexNode inType(RexNode value, RelDataType type) {
    return SqlTypeUtil.equalSansNullability(type, value.getType())
        ? value
        : binder.coercion().convert(value, type);
  }

  /** Rows whose columns get the ids and the types of some references. */
  Relation asColumns(Relation rows, List<RexInputRef> columns) {
    List<RexNode> converted =
        IntStream.range(0, columns.size())
            .mapToObj(i -> inType(rows.column(i), columns.get(i).getType()))
            .toList();
    return new Relation(
        converted.equals(rows.columns())
            ? rows.rel()
            : binder.algebra().project(rows, converted, null),
        columns.stream().map(RexInputRef::getIndex).toList());
  }

  /** Binds a query that is never run, for its types and collations. */
  BoundQuery described(SqlNode query) {
    return binder.relations().describing(() -> binder.query(query, Scope.root()));
  }
}
