package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/**
 * The graph extensions of the planner: pattern rewriting before binding, table functions and rules.
 */
public interface GraphSupport {
  /** The statement with each GRAPH_TABLE replaced by a query. */
  SqlNode rewrite(SqlNode statement, PlanningContext context, QueryPlanning queries);

  /** The rules of the graph adapter. */
  List<Rewrite> rules(PlanningContext context);
}
