package io.phenixdb.planner.binder.graph;

import org.apache.calcite.sql.SqlNode;

/** Computes a value of an element from the row of its table. */
@FunctionalInterface
interface ElementSyntax {

  /**
   * The expression for one element table.
   *
   * @param alias of the table in FROM
   * @param table its position in the graph
   */
  SqlNode in(String alias, int table);
}
