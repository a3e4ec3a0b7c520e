package io.phenixdb.planner;

import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.cache.literal.TemplatePlan;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.cache.parameter.ParameterUse;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedExecution;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.plan.physical.ReferentialUpdate;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.planner.rewrite.routine.Variables;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.engine.RowRules;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Plans SQL statements; keeps a cache of plans. Thread-safe. */
public interface StatementPlanner {

  /** The Java functions that statements may call. */
  RegisteredFunctions functions();

  /**
   * Plans one statement.
   *
   * @param sql the text of a single statement
   * @throws io.phenixdb.storage.error.DatabaseException with the SQLSTATE and position of whatever
   *     is wrong with it
   */
  default PlannedStatement plan(String sql, PlanningContext context) {
    return plan(sql, context, ParameterCasts.NONE);
  }

  /** Plans one statement, some of whose parameters have given types. */
  PlannedStatement plan(String sql, PlanningContext context, ParameterCasts casts);

  /** Plans a text whose plan is a {@link Command.ExecuteNamed}, with the statement of that name. */
  NamedExecution plan(
      String sql, PlanningContext context, ParameterCasts casts, NamedStatement named);

  /** Plans a part of a command, without the cache. */
  PlannedStatement plan(Substatement part, PlanningContext context);

  /**
   * Plans a statement of a routine. Its results keep their own types, and its plan is not cached.
   */
  EmbeddedPlan plan(String sql, PlanningContext context, Variables variables);

  /**
   * Plans the template of a statement of a routine, without the cache. The result is null if the
   * statement reads a variable, or is to be planned as it is for another reason.
   */
  @Nullable TemplatePlan plan(
      LiteralTemplate template, PlanningContext context, Variables variables);

  /**
   * Plans a statement without the cache.
   *
   * @param values of its parameters, as numbers and strings; only the estimates see them
   */
  PlannedStatement planForValues(
      String sql, PlanningContext context, ParameterCasts casts, List<Object> values);

  /** The type that a routine declares by a text; see {@link RoutineTypes#of}. */
  DeclaredType declaredType(String text, PlanningContext context);

  /** A statement with parameters for its literals, or null when it is to be planned as it is. */
  @Nullable LiteralTemplate template(String sql, Catalog catalog);

  /**
   * A plan that suits the values of a template, or null when its statement is to be planned as it
   * is. An error of the statement is reported with its position in the statement.
   */
  @Nullable TemplatePlan plan(LiteralTemplate template, PlanningContext context);

  /** What it has counted and claimed in verification mode. */
  Verification verification();

  /** What a statement that can be planned does with its parameters, by their indexes. */
  Map<Integer, ParameterUse> parameterUses(String sql);

  /** Plans what follows for the rows that a referential action changes. */
  ReferentialUpdate plan(RowRules.Change change, PlanningContext context);

  /**
   * Binds the definitions of a command that is about to run, and adds the changes of their
   * dependents.
   */
  Command bind(Command command, PlanningContext context, ConstantTexts texts);

  /**
   * Plans the migrations that a catalog lacks.
   *
   * @param newObjectIds null if they will only be applied in memory
   */
  PendingMigrations migrations(Catalog stored, @Nullable LongSupplier newObjectIds);

  /** A sentence for each stored definition that is invalid or ambiguous. */
  List<String> checkDefinitions(PlanningContext context, ConstantTexts texts);
}
