package io.phenixdb.executor.command;

import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.explain.PlanText;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.executor.operator.explain.ShardRemarks;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** EXPLAIN: the plan of a statement and, with ANALYZE, what running it measured. */
final class Explanations {
  static final List<ResultColumn> COLUMNS = List.of(ResultRows.column("plan", DataType.VARCHAR));

  /** PostgreSQL's default of cpu_tuple_cost. */
  private static final double POSTGRES_ROW_COST = 0.01;

  private final PlanRunner runner;

  Explanations(PlanRunner runner) {
    this.runner = runner;
  }

  Outcome run(
      PlannedStatement.Explain explain, @Nullable Object[] parameters, CommandContext context) {
    PhysicalPlan plan =
        switch (explain.statement()) {
          case PlannedStatement.Query query -> query.plan();
          case PlannedStatement.Modification modification -> modification.plan();
          case PlannedStatement.Explain inner ->
              throw new DatabaseException(
                  SqlState.SYNTAX_ERROR, "EXPLAIN explains a statement, not another EXPLAIN");
          case Command.CopyTo copy -> copy.query().plan();
          case Command command ->
              throw new DatabaseException(
                  SqlState.FEATURE_NOT_SUPPORTED,
                  "EXPLAIN explains queries, INSERT, UPDATE, DELETE, MERGE and COPY TO");
        };
    List<String> lines = new ArrayList<>();
    QueryProfile profile = null;
    String summary = "";
    if (explain.analyze()) {
      profile = new QueryProfile();
      long start = System.nanoTime();
      long rows = execute(explain.statement(), parameters, profile, context);
      summary =
          String.format(
              Locale.ROOT, "rows: %d, time: %.3f ms", rows, (System.nanoTime() - start) / 1e6);
    }
    if (explain.json()) {
      lines.add(PlanText.json(plan, profile, explain.verbose()));
    } else {
      lines.addAll(
          PlanText.lines(
              plan,
              profile,
              explain.verbose(),
              new ShardRemarks(context.transaction().catalog().sharding())));
      if (explain.analyze()) {
        lines.add(summary);
      }
      if (context.session().option(SettingDefinition.APPLICATION_NAME).equals("postgres_fdw")) {
        lines.set(0, lines.getFirst() + " " + estimates(plan));
      }
    }
    return Outcome.rows(ResultRows.ofText(1, lines.stream().map(List::of).toList()));
  }

  /**
   * The estimates in PostgreSQL's form, which postgres_fdw reads from the end of the first line.
   */
  private static String estimates(PhysicalPlan plan) {
    double rows = plan.notes().estimatedRows() >= 1 ? plan.notes().estimatedRows() : 1;
    return String.format(
        Locale.ROOT,
        "(cost=0.00..%.2f rows=%.0f width=%d)",
        rows * POSTGRES_ROW_COST,
        rows,
        plan.columns().size() * Long.BYTES);
  }

  private long execute(
      PlannedStatement statement,
      @Nullable Object[] parameters,
      QueryProfile profile,
      CommandContext context) {
    return switch (statement) {
      case PlannedStatement.Query query -> drain(query.plan(), parameters, profile, context);
      case PlannedStatement.Modification modification ->
          runner.modify(modification.plan(), context.execution(parameters, profile)).updateCount();
      default ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "EXPLAIN ANALYZE runs queries, INSERT, UPDATE, DELETE and MERGE alone");
    };
  }

  private long drain(
      PhysicalPlan plan,
      @Nullable Object[] parameters,
      QueryProfile profile,
      CommandContext context) {
    long rows = 0;
    try (BatchCursor cursor = runner.open(plan, context.execution(parameters, profile))) {
      Batch batch = cursor.next();
      while (batch != null) {
        rows += batch.size();
        batch = cursor.next();
      }
    }
    return rows;
  }
}
