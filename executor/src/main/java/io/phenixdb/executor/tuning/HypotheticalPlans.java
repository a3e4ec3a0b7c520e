package io.phenixdb.executor.tuning;

import io.phenixdb.executor.workload.StatementOrigin;
import io.phenixdb.executor.workload.StatementSample;
import io.phenixdb.planner.GeneratedKeys;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.advice.PlanCost;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.command.PlannedStatement;
import io.phenixdb.planner.parameter.ParameterCasts;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.statistics.TableStatistics;
import io.phenixdb.storage.access.AccessControl;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Plans statements against catalogs with indexes that were never built. Thread-safe. */
public final class HypotheticalPlans {
  private final StatementPlanner planner;
  private final TableStatistics statistics;

  /** Ids that no real object has. */
  private final AtomicLong ids = new AtomicLong(Long.MAX_VALUE / 2);

  /** Plans with the statistics of the real tables. */
  public HypotheticalPlans(StatementPlanner planner, TableStatistics statistics) {
    this.planner = planner;
    this.statistics = statistics;
  }

  /** The plan of a sample, with the privileges and policies of its user; null if it has none. */
  @Nullable PhysicalPlan plan(StatementSample sample, Catalog catalog) {
    StatementOrigin origin = sample.origin();
    PlanningContext context = context(catalog, Catalog.DEFAULT_SCHEMA, origin.privilegesOf());
    for (String schema : origin.laterSchemas().reversed()) {
      context = context.preferring(schema);
    }
    context = context.preferring(origin.schema());
    return switch (planned(sample.sql(), context, origin.casts(), sample.values())) {
      case PlannedStatement.Query query -> query.plan();
      case PlannedStatement.Modification modification -> modification.plan();
      case null, default -> null;
    };
  }

  /** The catalog after a CREATE INDEX; null if the statement would fail. */
  @Nullable Catalog after(String sql, Catalog catalog) {
    PlanningContext context = context(catalog, Catalog.DEFAULT_SCHEMA, AccessControl.NO_USER);
    return switch (planned(sql, context, ParameterCasts.NONE, List.of())) {
      case Command.ChangeCatalog change -> catalog.after(change.changes());
      case Command.ChangeAndFill change -> catalog.after(change.changes());
      case null, default -> null;
    };
  }

  double cost(PhysicalPlan plan) {
    return new PlanCost(statistics).of(plan);
  }

  double rows(long tableId) {
    return statistics.rows(tableId);
  }

  private PlanningContext context(Catalog catalog, String schema, String user) {
    return new PlanningContext(
            catalog, schema, user, statistics, ids::incrementAndGet, GeneratedKeys.NONE)
        .withoutForeignSources();
  }

  private @Nullable PlannedStatement planned(
      String sql, PlanningContext context, ParameterCasts casts, List<Object> values) {
    try {
      return planner.planForValues(sql, context, casts, values);
    } catch (DatabaseException e) {
      // Its tables were temporary, or were dropped or altered since it ran.
      return null;
    }
  }
}
