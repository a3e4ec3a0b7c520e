package io.phenixdb.planner;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.optimizer.adapter.file.FileColumnsRule;
import io.phenixdb.planner.optimizer.adapter.file.FileRewriter;
import io.phenixdb.planner.optimizer.adapter.pgm.PgmRules;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.planner.rewrite.changes.ChangesRewriter;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.statement.query.GraphSupport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/** Wires the graph packages, changes and files into planning. */
record PropertyGraphSupport(FileTables files, RegisteredFunctions functions)
    implements GraphSupport {
  private static final List<Rewrite> TABLE_FUNCTION_RULES =
      Stream.concat(
              Stream.of(new Rewrite(Rule.TABLE_FUNCTION, ChangesRewriter.rule())),
              FileColumnsRule.all().stream())
          .toList();

  @Override
  public SqlNode rewrite(SqlNode statement, PlanningContext context, QueryPlanning queries) {
    SqlNode withFiles = FileRewriter.rewrite(statement, context, files, functions, queries::type);
    return ChangesRewriter.rewrite(withFiles, context);
  }

  @Override
  public List<Rewrite> rules(PlanningContext context) {
    List<Rewrite> rules = new ArrayList<>(PgmRules.rules(context));
    rules.addAll(TABLE_FUNCTION_RULES);
    return rules;
  }
}
