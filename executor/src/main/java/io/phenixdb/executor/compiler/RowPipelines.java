package io.phenixdb.executor.compiler;

import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operators of a statement get their rows one at a time; see {@link CallOrder}.
 *
 * <p>The pipeline of a modification is the modification with the projections, filters and limits
 * directly below it. If it calls a volatile routine, each row can be written before the next is
 * computed. What lies below the lowest such call is then read in full first, so that only the
 * routines see the writes.
 */
final class RowPipelines {
  static final RowPipelines NONE = new RowPipelines(false, List.of());

  private final boolean byRow;

  /** The pipeline down to its lowest ordered call; empty unless rows are written one by one. */
  private final List<PhysicalPlan> writing;

  private RowPipelines(boolean byRow, List<PhysicalPlan> writing) {
    this.byRow = byRow;
    this.writing = writing;
  }

  /**
   * The pipelines of a statement.
   *
   * @param triggered whether triggers run for its rows, which can read sequences too
   */
  static RowPipelines of(PhysicalPlan statement, boolean triggered) {
    boolean ordered = triggered || CallOrder.matters(statement);
    PhysicalPlan writer =
        statement instanceof ModifyPlan.WithModifications all ? EarlyWrites.step(all) : statement;
    if (!(writer instanceof ModifyPlan.OfTable change)
        || change instanceof ModifyPlan.Lock
        || change.table().isForeign()) {
      return new RowPipelines(ordered, List.of());
    }
    List<PhysicalPlan> pipeline = pipeline(change);
    boolean writesByRow =
        (ordered
                || pipeline.stream()
                    .anyMatch(each -> CallOrder.callsRoutine(each, FunctionDefinition::isVolatile)))
            && pipeline.stream().noneMatch(each -> needsOldRows(each, Set.of(change.table().id())));
    return writesByRow && !pipeline.isEmpty()
        ? new RowPipelines(true, pipeline)
        : new RowPipelines(ordered, List.of());
  }

  /** Whether a trigger could see what the pipeline has done for a later row. */
  static boolean dependsOnTriggers(ModifyPlan.OfTable change) {
    return !pipeline(change).isEmpty() && !isOneRow(change.input());
  }

  private static boolean isOneRow(PhysicalPlan rows) {
    return rows instanceof PhysicalPlan.Project project
        ? isOneRow(project.input())
        : rows instanceof PhysicalPlan.Values values && values.rows().size() == 1;
  }

  private static List<PhysicalPlan> pipeline(ModifyPlan.OfTable change) {
    List<PhysicalPlan> operators = new ArrayList<>(List.of(change));
    PhysicalPlan below = change.input();
    while (below instanceof PhysicalPlan.Project
        || below instanceof PhysicalPlan.Filter
        || below instanceof PhysicalPlan.Limit) {
      operators.add(below);
      below = below.inputs().getFirst();
    }
    if (below instanceof PhysicalPlan.Values || OrderedConditions.above(below) != null) {
      operators.add(below);
    }
    while (!operators.isEmpty() && !CallOrder.isIn(operators.getLast())) {
      operators.removeLast();
    }
    return operators;
  }

  /** Subqueries and stable routines must not see the statement's writes, but may run after one. */
  static boolean needsOldRows(PhysicalPlan operator, Set<Long> tableIds) {
    return CallOrder.callsRoutine(
            operator,
            routine -> routine.traits().volatility() == FunctionDefinition.Volatility.STABLE)
        || SubqueryPlans.of(operator).stream()
            .anyMatch(
                subquery -> Effects.callsRoutine(subquery, _ -> true) || reads(subquery, tableIds));
  }

  private static boolean reads(PhysicalPlan plan, Set<Long> tableIds) {
    return (TableReads.table(plan) instanceof TableDefinition read && tableIds.contains(read.id()))
        || Stream.concat(plan.inputs().stream(), SubqueryPlans.of(plan).stream())
            .anyMatch(part -> reads(part, tableIds));
  }

  /** Whether an operator computes its expressions for one row at a time. */
  boolean isByRow(PhysicalPlan operator) {
    return byRow && CallOrder.isIn(operator);
  }

  /** The input of an operator, in the batches that the operator may take. */
  @SuppressWarnings("ReferenceEquality") // equal operators may stand in several places
  Operator feeding(PhysicalPlan operator, PhysicalPlan source, Operator input) {
    if (!writing.isEmpty() && (operator == writing.getFirst() || operator == writing.getLast())) {
      return new RowByRowOperator(input, operator == writing.getLast() ? source : null);
    }
    return isByRow(operator) && !(operator instanceof ModifyPlan)
        ? new RowByRowOperator(input, null)
        : input;
  }

  /**
   * An operator with the ordered calls of its condition in a filter above it; null if it needs
   * none.
   */
  PhysicalPlan.@Nullable Filter withFilterAbove(PhysicalPlan plan) {
    return byRow ? OrderedConditions.above(plan) : null;
  }
}
