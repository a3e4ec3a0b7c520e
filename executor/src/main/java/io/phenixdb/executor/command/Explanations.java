package io.phenixdb.executor.command;

import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.operator.explain.PlanDetail;
import io.phenixdb.executor.operator.explain.PlanDocuments;
import io.phenixdb.executor.operator.explain.PlanText;
import io.phenixdb.executor.operator.explain.PostgresPlan;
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
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** EXPLAIN: the plan of a statement and, with ANALYZE, what running it measured. */
final class Explanations {
  private static final String POSTGRES_LABEL = "QUERY PLAN";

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
    QueryProfile profile = explain.analyze() ? new QueryProfile() : null;
    long start = System.nanoTime();
    long rows = profile == null ? 0 : execute(explain.statement(), parameters, profile, context);
    long nanos = System.nanoTime() - start;
    PlanDetail detail =
        new StatisticsAccess(context.execution(parameters, null)).mayCount(plan)
            ? PlanDetail.of(profile, explain.verbose())
            : PlanDetail.withoutFigures(explain.verbose());
    PostgresPlan postgres = new PostgresPlan(detail);
    List<String> lines =
        new ArrayList<>(
            switch (explain.form()) {
              case TEXT -> lines(plan, detail, context);
              case JSON -> List.of(PlanText.json(plan, detail));
              case POSTGRES_JSON -> List.of(PlanDocuments.json(postgres.of(plan, nanos)));
              case POSTGRES_XML -> List.of(PlanDocuments.xml(postgres.of(plan, nanos)));
              case POSTGRES_YAML -> List.of(PlanDocuments.yaml(postgres.of(plan, nanos)));
            });
    if (explain.analyze() && explain.form() == PlannedStatement.Explain.Form.TEXT) {
      lines.add(String.format(Locale.ROOT, "rows: %d, time: %.3f ms", rows, nanos / 1e6));
    }
    return Outcome.rows(
        ResultRows.of(
            columns(explain), lines.stream().<List<@Nullable Object>>map(List::of).toList()));
  }

  private static List<String> lines(PhysicalPlan plan, PlanDetail detail, CommandContext context) {
    List<String> lines =
        new ArrayList<>(
            PlanText.lines(
                plan, detail, new ShardRemarks(context.transaction().catalog().sharding())));
    if (context.session().option(SettingDefinition.APPLICATION_NAME).equals("postgres_fdw")) {
      lines.set(0, lines.getFirst() + " " + estimates(plan, detail.notes(plan).estimatedRows()));
    }
    return lines;
  }

  /** Consoles recognize a plan by the name and the type of its column. */
  static List<ResultColumn> columns(PlannedStatement.Explain explain) {
    return List.of(
        switch (explain.form()) {
          case TEXT, JSON -> ResultRows.column("plan", DataType.VARCHAR);
          case POSTGRES_JSON -> ResultRows.column(POSTGRES_LABEL, DataType.JSON);
          case POSTGRES_XML -> ResultRows.column(POSTGRES_LABEL, DataType.of(ExtendedKind.XML));
          case POSTGRES_YAML -> ResultRows.column(POSTGRES_LABEL, DataType.VARCHAR);
        });
  }

  /**
   * The estimates in PostgreSQL's form, which postgres_fdw reads from the end of the first line.
   */
  private static String estimates(PhysicalPlan plan, double estimatedRows) {
    double rows = estimatedRows >= 1 ? estimatedRows : 1;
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
