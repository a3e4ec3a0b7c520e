package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.compiler.ConstantFolding;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.statement.query.QuerySubstitute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;

/**
 * A statement whose queries are bound, but not optimized.
 *
 * @param plan the modifications and conversions around the queries, which stand in it as working
 *     tables
 * @param queries by the names of those working tables
 */
record BoundStatement(PhysicalPlan plan, Map<String, Query> queries) {
  /**
   * The binder's output for a query.
   *
   * @param functions names the scalar function of a call
   */
  record Query(RelNode rel, Function<RexNode, Expression> functions) {}

  static BoundStatement of(String sql, PlanningContext context, RegisteredFunctions functions) {
    Map<String, Query> queries = new HashMap<>();
    QuerySubstitute placeholders =
        (rel, lowering) -> {
          String name = "$reference" + queries.size();
          queries.put(name, new Query(rel, lowering::expression));
          return new PhysicalPlan.WorkingTable(
              name, lowering.columns(rel.getRowType()), new PlanNotes(1, 1, List.of()));
        };
    PlannedStatement planned =
        new CalcitePlanner(FileTables.NONE, new ConstantFolding(), functions, placeholders)
            .plan(sql, context);
    if (!planned.parameters().isEmpty()) {
      throw new NotEvaluated("parameters");
    }
    return switch (planned) {
      case PlannedStatement.Query query -> new BoundStatement(query.plan(), queries);
      case PlannedStatement.Modification change -> new BoundStatement(change.plan(), queries);
      default -> throw new NotEvaluated("a command");
    };
  }
}
