package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.time.PastGraph;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.storage.catalog.QualifiedName;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * What all parts of one GRAPH_TABLE are bound with.
 *
 * @param past its FOR SYSTEM_TIME clause, or null
 */
record PatternContext(
    ExpressionBinder binder,
    SelectLists selects,
    Scope outer,
    GraphPattern pattern,
    ElementTables tables,
    @Nullable PastGraph past) {

  QueryPlanning planning() {
    return binder.relations().planning();
  }

  /** An element table under the name of a variable. */
  SqlNode table(ElementVariable element, int position, Names names) {
    QualifiedName table = tables.table(element.kind, position).name();
    return names.as(names.name(table.schema(), table.name()), element.name);
  }

  /** Binds a query that is never run, for its types and collations. */
  BoundQuery described(SqlNode query) {
    return binder.relations().describing(() -> binder.query(query, Scope.root()));
  }
}
