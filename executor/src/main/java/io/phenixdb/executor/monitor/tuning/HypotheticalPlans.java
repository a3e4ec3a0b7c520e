package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.StatementOrigin;
import io.phenixdb.executor.monitor.workload.StatementSample;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Plans statements against catalogs with objects that were never created. Thread-safe. */
public final class HypotheticalPlans {
  /** Hypothetical ids lie far above the real ones, and fit an int as those of columns must. */
  private static final long FIRST_ID = 1 << 30;

  private final StatementPlanner planner;
  private final TableStatistics statistics;

  private final AtomicLong ids = new AtomicLong();

  /** Plans with the statistics of the real tables. */
  public HypotheticalPlans(StatementPlanner planner, TableStatistics statistics) {
    this.planner = planner;
    this.statistics = statistics;
  }

  /** The plan of a sample, with the privileges and policies of its user; null if it has none. */
  @Nullable PhysicalPlan plan(StatementSample sample, Catalog catalog) {
    StatementOrigin origin = sample.origin();
    PlanningContext context = context(catalog, origin).withUser(origin.privilegesOf());
    PlannedStatement planned =
        orNull(() ->
            sample.variables() instanceof Variables variables
                ? planner.plan(sample.sql(), context, variables).statement()
                : planner.planForValues(sample.sql(), context, origin.casts(), sample.values()));
    return switch (planned) {
      case PlannedStatement.Query query -> query.plan();
      case PlannedStatement.Modification modification -> modification.plan();
      case null, default -> null;
    };
  }

  /** The catalog after a CREATE or DROP INDEX; null if the statement would fail. */
  @Nullable Catalog after(String sql, Catalog catalog) {
    return switch (definition(sql, context(catalog))) {
      case Command.ChangeCatalog change -> catalog.after(change.changes());
      case Command.ChangeAndFill change -> catalog.after(change.changes());
      case null, default -> null;
    };
  }

  /** The view that a CREATE MATERIALIZED VIEW would create; null if the statement would fail. */
  @Nullable TableDefinition view(String sql, StatementOrigin origin, Catalog catalog) {
    return definition(sql, context(catalog, origin)) instanceof Command.CreateTableAs create
            && create.changes().getFirst() instanceof CatalogChange.CreateTable created
        ? created.table()
        : null;
  }

  double cost(PhysicalPlan plan) {
    return new PlanCost(statistics).of(plan);
  }

  double rows(long tableId) {
    return statistics.rows(tableId);
  }

  private PlanningContext context(Catalog catalog) {
    return new PlanningContext(
            catalog,
            Catalog.DEFAULT_SCHEMA,
            AccessControl.NO_USER,
            statistics,
            () -> FIRST_ID + ids.incrementAndGet() % FIRST_ID,
            GeneratedKeys.NONE)
        .withoutForeignSources();
  }

  /** A context with the search path of a statement. */
  private PlanningContext context(Catalog catalog, StatementOrigin origin) {
    PlanningContext context = context(catalog);
    for (String schema : origin.laterSchemas().reversed()) {
      context = context.preferring(schema);
    }
    return context.preferring(origin.schema());
  }

  private @Nullable PlannedStatement definition(String sql, PlanningContext context) {
    return orNull(() -> planner.planForValues(sql, context, ParameterCasts.NONE, List.of()));
  }

  private static @Nullable PlannedStatement orNull(Supplier<PlannedStatement> planning) {
    try {
      return planning.get();
    } catch (DatabaseException e) {
      // Its tables were temporary, or were dropped or altered since it ran.
      return null;
    }
  }
}
