package io.phenixdb.executor.operator;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;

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
}
