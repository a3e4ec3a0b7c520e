package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/**
 * A query, compiled once and opened many times. Immutable and thread-safe.
 *
 * @param plan what it was compiled from
 * @param root the operator that yields the result
 */
public record CompiledPlan(PhysicalPlan plan, Operator root, TenantProbe tenant) {
  /** A plan that names no tenant. */
  public CompiledPlan(PhysicalPlan plan, Operator root) {
    this(plan, root, TenantProbe.NONE);
  }

  /** Starts a run; the caller closes the cursor. */
  public BatchCursor open(ExecutionContext context) {
    tenant.tell(context);
    return root.open(context);
  }

  /** The expression of a query for one value without FROM and without effects; else null. */
  public @Nullable Evaluator onlyValue() {
    return plan instanceof PhysicalPlan.Project project
            && project.input() instanceof PhysicalPlan.Values values
            && values.rows().size() == 1
            && root instanceof ProfiledOperator profiled
            && profiled.operator() instanceof ProjectOperator projection
            && projection.expressions().size() == 1
            && projection.expressions().getFirst().constant()
        ? projection.expressions().getFirst()
        : null;
  }
}
