package io.phenixdb.planner.statement.query;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.TracedQuery;
import io.phenixdb.planner.plan.command.TracedQuery.Source;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/** Gives a query that returns vertices of learning graphs its {@link TracedQuery}. Stateless. */
public final class QueryTracing {
  private QueryTracing() {}

  /**
   * The query with its second plan, if it can teach a graph anything. One that reads what was
   * learned cannot, or the likeliest edge would become likelier by being shown.
   *
   * @param scope a new one, in which the syntax is planned again
   */
  public static PlannedStatement.Query traced(
      PlannedStatement.Query query, SqlNode syntax, StatementScope scope) {
    if (query.columns().isEmpty()
        || Effects.callsFunction(query.plan(), SessionFunction.EDGE_PROBABILITY::equals)
        || spreadsActivation(query.plan())) {
      return query;
    }
    List<Source> sources = new ArrayList<>();
    PhysicalPlan plan =
        scope
            .query(
                syntax,
                (BoundQuery bound) -> {
                  VertexLineage lineage =
                      VertexLineage.ofQuery(bound.rel(), scope.context().catalog());
                  sources.addAll(lineage.sources());
                  return sources.isEmpty() ? bound : BoundQuery.of(lineage.rel());
                })
            .plan();
    try {
      return sources.isEmpty()
          ? query
          : new PlannedStatement.Query(
              query.plan(),
              query.columns(),
              query.parameters(),
              new TracedQuery(plan, sources, policies(sources, scope)));
    } catch (DatabaseException e) {
      // The policy of a table that the query does not read must not make it fail.
      if (e.code().startsWith("42")) {
        return query;
      }
      throw e;
    }
  }

  private static boolean spreadsActivation(PhysicalPlan plan) {
    return (plan instanceof PhysicalPlan.GraphAlgorithm algorithm
            && algorithm.function().equals("SPREAD_ACTIVATION"))
        || Stream.concat(plan.inputs().stream(), SubqueryPlans.of(plan).stream())
            .anyMatch(QueryTracing::spreadsActivation);
  }

  private static Map<Long, Expression> policies(List<Source> sources, StatementScope scope) {
    Catalog catalog = scope.context().catalog();
    Map<Long, Expression> policies = new HashMap<>();
    for (long id :
        sources.stream()
            .flatMap(source -> source.graph().tableIds().stream())
            .distinct()
            .toList()) {
      TableDefinition table = requireNonNull(catalog.table(id));
      if (catalog.isLearnedFrom(id) && scope.policies(table) instanceof RowConditions conditions) {
        policies.put(
            id,
            scope.policyCondition(conditions.reachable(Set.of(RowPolicy.Command.SELECT)), table));
      }
    }
    return policies;
  }
}
