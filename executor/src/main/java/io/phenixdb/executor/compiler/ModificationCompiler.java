package io.phenixdb.executor.compiler;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.executor.operator.modify.ConflictRule;
import io.phenixdb.executor.operator.modify.DeferringInput;
import io.phenixdb.executor.operator.modify.DeleteModification;
import io.phenixdb.executor.operator.modify.ForeignModification;
import io.phenixdb.executor.operator.modify.InsertModification;
import io.phenixdb.executor.operator.modify.InsteadOfModification;
import io.phenixdb.executor.operator.modify.MergeModification;
import io.phenixdb.executor.operator.modify.Modification;
import io.phenixdb.executor.operator.modify.ModificationInput;
import io.phenixdb.executor.operator.modify.RowEvaluators;
import io.phenixdb.executor.operator.modify.UpdateModification;
import io.phenixdb.executor.operator.modify.WithModifications;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ReferentialUpdate;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Compiles modifications. */
final class ModificationCompiler {
  private final PlanCompiler plans;
  private final ExpressionCompiler expressions;

  ModificationCompiler(PlanCompiler plans, ExpressionCompiler expressions) {
    this.plans = plans;
    this.expressions = expressions;
  }

  CompiledModification compile(ModifyPlan plan) {
    return switch (plan) {
      case ModifyPlan.OfTable one when one.table().isForeign() ->
          new ForeignModification(one, compile(one), plans.foreignServers());
      case ModifyPlan.OfTable one -> compile(one);
      case ModifyPlan.WithModifications all -> compile(all);
    };
  }

  private WithModifications compile(ModifyPlan.WithModifications plan) {
    List<WithModifications.Step> steps =
        plan.inputs().stream()
            .<WithModifications.Step>map(step ->
                step instanceof ModifyPlan.OfTable change
                    ? new WithModifications.Step.Change(compile(change))
                    : new WithModifications.Step.Query(plans.operator(step)))
            .toList();
    return new WithModifications(
        plan, steps, Effects.callsRoutine(plan, FunctionDefinition::isVolatile));
  }

  private Modification compile(ModifyPlan.OfTable plan) {
    Operator rows = plans.input(plan, ReadColumns.all(plan.input()));
    ModificationInput input =
        new ModificationInput(rows, () -> plans.triggeredInput(plan), deferring(plan));
    RowEvaluators evaluators = evaluators(plan);
    if (plan.isOfView()) {
      return new InsteadOfModification(plan, input, evaluators);
    }
    return switch (plan) {
      case ModifyPlan.Insert insert ->
          new InsertModification(
              insert,
              input,
              evaluators,
              conflict(insert.onConflict()),
              independent(insert.input(), insert.table().id()),
              rows instanceof RowByRowOperator
                      || Effects.callsRoutine(plan, FunctionDefinition::mayReadTables)
                  ? null
                  : ParameterRowsCompiler.compile(insert, expressions));
      case ModifyPlan.Update update ->
          new UpdateModification(update, input, evaluators, readsOnce(update.input()));

      case ModifyPlan.Delete delete ->
          new DeleteModification(delete, input, evaluators, readsOnce(delete.input()));
      case ModifyPlan.Merge merge -> new MergeModification(merge, input, evaluators);
    };
  }

  private @Nullable DeferringInput deferring(ModifyPlan.OfTable plan) {
    if (!(plan instanceof ModifyPlan.Update update) || plan.isOfView()) {
      return null;
    }
    int[] kept = KeptColumns.of(update);
    return kept.length == 0
        ? null
        : new DeferringInput(update.table(), kept, () -> plans.inputWithout(update, kept));
  }

  private RowEvaluators evaluators(ModifyPlan.OfTable plan) {
    return new RowEvaluators(
        plan.table(),
        checks(plan.checks()),
        expressions.compileAll(plan.returning()),
        returnsVersions(plan));
  }

  private static boolean returnsVersions(ModifyPlan.OfTable plan) {
    int oldRow =
        switch (plan) {
          case ModifyPlan.Update _, ModifyPlan.Delete _ -> plan.input().columns().size() - 1;
          case ModifyPlan.Merge _ -> plan.input().columns().size() - 2;
          case ModifyPlan.Insert _ -> plan.table().columns().size();
        };
    return plan.returning().stream()
        .flatMap(each -> ColumnPositions.of(each).stream())
        .anyMatch(position -> position >= oldRow);
  }

  BiFunction<Batch, ExecutionContext, Batch> compile(
      TableDefinition table, ReferentialUpdate plan) {
    return new RowEvaluators(
            table, checks(plan.checks()), expressions.compileAll(plan.row()), false)
        ::completed;
  }

  private List<RowEvaluators.Check> checks(List<ModifyPlan.Check> checks) {
    return checks.stream()
        .map(check ->
            new RowEvaluators.Check(
                check.name(),
                expressions.compile(check.condition()),
                check.rule(),
                check.condition() instanceof Expression.Call call
                    && call.function() == ValueFunction.PER_ROW))
        .toList();
  }

  private @Nullable ConflictRule conflict(ModifyPlan.@Nullable OnConflict conflict) {
    if (conflict == null) {
      return null;
    }
    return new ConflictRule(
        conflict.key(),
        expressions.compileAll(conflict.shared()),
        conflict.update() == null ? null : expressions.compileAll(conflict.update()),
        expressions.compileOptional(conflict.where()),
        expressions.compileOptional(conflict.reachable()));
  }

  /**
   * Whether a plan only passes on the rows of a scan, each once, or the one row of a key: they can
   * be changed while it continues, for a scan does not see what came after its start.
   */
  private static boolean readsOnce(PhysicalPlan plan) {
    return SubqueryPlans.of(plan).isEmpty()
        && !Effects.callsRoutine(plan, function -> true)
        && switch (plan) {
          case PhysicalPlan.SegmentScan scan -> true;
          case PhysicalPlan.IndexScan index -> index.order() == null;
          case PhysicalPlan.KeyLookup lookup -> lookup.index() == null;
          case PhysicalPlan.Filter filter -> readsOnce(filter.input());
          case PhysicalPlan.Project project -> readsOnce(project.input());
          case ShardGather gather -> readsOnce(gather.input());
          default -> false;
        };
  }

  /**
   * Whether a plan surely reads nothing of a table, so that rows may be written while it is still
   * being read.
   */
  private static boolean independent(PhysicalPlan plan, long tableId) {
    boolean itself =
        switch (plan) {
          case PhysicalPlan.Values values -> true;
          case PhysicalPlan.Project project -> true;
          case PhysicalPlan.Filter filter -> true;
          case PhysicalPlan.Limit limit -> true;
          case ShardGather gather -> true;
          case PhysicalPlan.UnionAll union -> true;
          case PhysicalPlan.RecursiveUnion union -> true;
          case PhysicalPlan.WorkingTable table -> true;
          case PhysicalPlan.TableFunction function -> true;
          case PhysicalPlan.SegmentScan scan -> scan.table().id() != tableId;
          case PhysicalPlan.IndexScan index -> index.scan().table().id() != tableId;
          default -> false;
        };
    return itself
        && !Effects.callsRoutine(plan, function -> true)
        && SubqueryPlans.of(plan).isEmpty()
        && plan.inputs().stream().allMatch(input -> independent(input, tableId));
  }
}
