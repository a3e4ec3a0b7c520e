package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ReferentialUpdate;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Runs physical plans; {@code compiler.PlanCompiler} is the implementation. Thread-safe.
 *
 * <p>Compile what runs more than once: opening a compiled point lookup costs well below a
 * microsecond, compiling it costs several.
 */
public interface PlanRunner {

  /**
   * Compiles a query.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 for what cannot run yet
   */
  CompiledPlan compile(PhysicalPlan plan);

  /** A runner whose operators check and perturb their batches if the settings ask for that. */
  PlanRunner under(OptimizerSettings settings);

  /** Compiles an expression over the columns of a batch. */
  Evaluator compile(Expression expression);

  /** Compiles a modification. */
  CompiledModification compile(ModifyPlan plan);

  /** Compiles a statement, which runs as a whole in a shard where it can. */
  CompiledModification compile(PlannedStatement.Modification statement);

  /** Compiles what follows from a referential action: a function of rows of the table. */
  BiFunction<Batch, ExecutionContext, Batch> compile(TableDefinition table, ReferentialUpdate plan);

  /** Compiles and opens a query; the caller closes the cursor. */
  default BatchCursor open(PhysicalPlan plan, ExecutionContext context) {
    return compile(plan).open(context);
  }

  /** Compiles and runs a modification. */
  default ModifyResult modify(ModifyPlan plan, ExecutionContext context) {
    return compile(plan).run(context);
  }

  /** All rows of a query, which are few or narrow. */
  default List<Batch> rows(PhysicalPlan query, ExecutionContext context) {
    List<Batch> batches = new ArrayList<>();
    try (BatchCursor cursor = open(query, context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        batches.add(batch);
      }
    }
    return batches;
  }
}
