package io.phenixdb.planner.plan.command;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A second plan of a query, which also tells which vertices of learning graphs it returns.
 *
 * @param plan has the query's columns, followed by further columns of keys
 * @param policies by table id, which rows of those graphs the user may see; an expression reads the
 *     ordinals of its table
 */
public record TracedQuery(PhysicalPlan plan, List<Source> sources, Map<Long, Expression> policies) {
  public TracedQuery {
    sources = List.copyOf(sources);
    policies = Map.copyOf(policies);
  }

  /**
   * A vertex that each row of the result shows.
   *
   * @param vertexTable its position in the graph
   * @param key the positions of its key among the plan's columns, which are NULL if there is none
   */
  public record Source(PropertyGraphDefinition graph, int vertexTable, List<Integer> key) {
    public Source {
      key = List.copyOf(key);
    }

    /** The same with its key elsewhere. */
    public Source moved(UnaryOperator<Integer> position) {
      return new Source(graph, vertexTable, key.stream().map(position).toList());
    }
  }
}
