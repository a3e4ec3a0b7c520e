package io.phenixdb.planner;

import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.ConstantEvaluation;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.planner.statement.query.PlannerServices;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A catalog made by definitions, to plan statements against. */
public final class CatalogFixture {
  private CatalogVersion catalog = CatalogVersion.empty();
  private long lastId;
  private String schema = "main";
  private final Map<String, Double> rows = new HashMap<>();

  /** Runs definitions, separated by semicolons. */
  public CatalogFixture define(String script) {
    for (Sql statement : Body.split(script)) {
      Command bound =
          new CalcitePlanner(FileTables.NONE, ConstantEvaluation.NONE, null)
              .bind((Command) command(statement.text()), context(), ConstantTexts.UNCHANGED);
      apply(((Command.ChangeCatalog) bound).changes());
    }
    return this;
  }

  /** Applies changes as a transaction would. */
  public void apply(List<CatalogChange> changes) {
    for (CatalogChange change : changes) {
      catalog = catalog.apply(change, catalog.version() + 1);
    }
  }

  /** Sets the current schema. */
  public CatalogFixture use(String name) {
    schema = name;
    return this;
  }

  /** Sets the row count that planning sees; 1000 where nothing is set. */
  public CatalogFixture rows(String table, double count) {
    rows.put(table, count);
    return this;
  }

  public CatalogVersion catalog() {
    return catalog;
  }

  public TableDefinition table(String name) {
    return Objects.requireNonNull(catalog.table(new QualifiedName("main", name)));
  }

  public PlanningContext context() {
    return new PlanningContext(
        catalog,
        schema,
        "tester",
        id -> rows.getOrDefault(Objects.requireNonNull(catalog.table(id)).name().name(), 1000.0),
        () -> ++lastId,
        GeneratedKeys.NONE);
  }

  public StatementScope scope() {
    RegisteredFunctions functions = new RegisteredFunctions();
    return new StatementScope(
        context(),
        new PlannerServices(
            new PropertyGraphSupport(FileTables.NONE, functions),
            ConstantEvaluation.NONE,
            functions,
            null));
  }

  /** Plans a statement. */
  public PlannedStatement command(String sql) {
    return new CalcitePlanner(FileTables.NONE, ConstantEvaluation.NONE, null).plan(sql, context());
  }

  /** The changes of a definition. */
  public List<CatalogChange> changes(String sql) {
    return ((Command.ChangeCatalog) command(sql)).changes();
  }

  /** Plans a query. */
  public PhysicalPlan query(String sql) {
    return ((PlannedStatement.Query) command(sql)).plan();
  }
}
