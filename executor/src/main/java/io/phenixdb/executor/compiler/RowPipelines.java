package io.phenixdb.executor.compiler;

import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.FunctionDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operators of a statement get their rows one at a time; see {@link CallOrder}. These
 * are the operators that make ordered calls, and a modification whose routines can see its writes.
 */
record RowPipelines(boolean byRow) {
  static final RowPipelines NONE = new RowPipelines(false);

  static RowPipelines of(PhysicalPlan statement) {
    return new RowPipelines(
        CallOrder.matters(statement)
            || (statement instanceof ModifyPlan
                && Effects.callsRoutine(statement, FunctionDefinition::isVolatile)));
  }

  /** Whether a trigger could see the calls that have been made for a later row. */
  static boolean dependsOnTriggers(ModifyPlan.OfTable change) {
    return CallOrder.isAnywhereIn(change) && !isOneRow(change.input());
  }

  private static boolean isOneRow(PhysicalPlan rows) {
    return rows instanceof PhysicalPlan.Project project
        ? isOneRow(project.input())
        : rows instanceof PhysicalPlan.Values values && values.rows().size() == 1;
  }

  /** Whether an operator handles one row at a time. */
  boolean isByRow(PhysicalPlan operator) {
    return byRow
        && (operator instanceof ModifyPlan.OfTable change
            ? !change.table().isForeign() && CallOrder.isAnywhereIn(change)
            : CallOrder.isIn(operator));
  }

  /** The first input of an operator, in the batches that the operator may take. */
  Operator feeding(PhysicalPlan operator, Operator input) {
    return isByRow(operator) ? new RowByRowOperator(input) : input;
  }

  /** A scan with the ordered calls of its condition in a filter above it; null if it needs none. */
  PhysicalPlan.@Nullable Filter withFilterAbove(PhysicalPlan plan) {
    return byRow ? OrderedConditions.above(plan) : null;
  }
}
