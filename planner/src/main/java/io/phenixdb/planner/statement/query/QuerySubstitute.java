package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import org.apache.calcite.rel.RelNode;

/**
 * Receives the binder's output in the place of the optimizer. The reference evaluator of the tests
 * is one.
 */
@FunctionalInterface
public interface QuerySubstitute {
  /**
   * A plan that stands for a bound query.
   *
   * @param lowering translates the query's scalar expressions and types
   */
  PhysicalPlan plan(RelNode query, PlanLowering lowering);
}
