package io.phenixdb.planner.binder.graph;

import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlNode;

/** Binds select lists, with their aggregates, window functions and set-returning functions. */
@FunctionalInterface
public interface SelectLists {
  /**
   * A select list over rows whose columns are made on demand.
   *
   * @param rows is called once, after the items are bound
   */
  BoundQuery bind(
      List<SqlNode> items, Scope outer, Scope.Variables variables, Supplier<Relation> rows);
}
