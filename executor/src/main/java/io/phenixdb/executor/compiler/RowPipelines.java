package io.phenixdb.executor.compiler;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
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

  static RowPipelines of(PhysicalPlan statement) {
    boolean ordered = CallOrder.matters(statement);
    if (!(statement instanceof ModifyPlan.OfTable change)
        || change instanceof ModifyPlan.Lock
        || change.table().isForeign()) {
      return new RowPipelines(ordered, List.of());
    }
    List<PhysicalPlan> pipeline = pipeline(change);
    boolean writesByRow =
        (ordered
                || pipeline.stream()
                    .anyMatch(each -> CallOrder.callsRoutine(each, FunctionDefinition::isVolatile)))
            && pipeline.stream().noneMatch(each -> needsOldRows(each, change.table()));
    return writesByRow && !pipeline.isEmpty()
        ? new RowPipelines(true, pipeline)
        : new RowPipelines(ordered, List.of());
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
    if (below instanceof PhysicalPlan.Values || scanOf(below) != null) {
      operators.add(below);
    }
    while (!operators.isEmpty() && !CallOrder.isIn(operators.getLast())) {
      operators.removeLast();
    }
    return operators;
  }

  /** Subqueries and stable routines must not see the statement's writes, but may run after one. */
  private static boolean needsOldRows(PhysicalPlan operator, TableDefinition table) {
    return CallOrder.callsRoutine(
            operator,
            routine -> routine.traits().volatility() == FunctionDefinition.Volatility.STABLE)
        || SubqueryPlans.of(operator).stream()
            .anyMatch(
                subquery -> Effects.callsRoutine(subquery, _ -> true) || reads(subquery, table));
  }

  private static boolean reads(PhysicalPlan plan, TableDefinition table) {
    return (TableReads.table(plan) instanceof TableDefinition read && read.id() == table.id())
        || Stream.concat(plan.inputs().stream(), SubqueryPlans.of(plan).stream())
            .anyMatch(part -> reads(part, table));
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

  /** A scan with the ordered calls of its filter in an operator above it; null if it needs none. */
  PhysicalPlan.@Nullable Filter withFilterAbove(PhysicalPlan plan) {
    if (!byRow
        || !(scanOf(plan) instanceof PhysicalPlan.SegmentScan scan)
        || !CallOrder.isIn(scan.filter())) {
      return null;
    }
    List<Expression> terms = Operands.terms(LogicOperator.AND, scan.filter());
    PhysicalPlan.SegmentScan plain =
        new PhysicalPlan.SegmentScan(
            scan.table(),
            scan.tableColumns(),
            scan.ranges(),
            scan.tiers(),
            all(terms.stream().filter(term -> !CallOrder.isIn(term)).toList()),
            scan.columns(),
            scan.notes());
    return new PhysicalPlan.Filter(
        plan instanceof PhysicalPlan.IndexScan index
            ? new PhysicalPlan.IndexScan(plain, index.alternatives(), index.order(), index.notes())
            : plain,
        requireNonNull(all(terms.stream().filter(CallOrder::isIn).toList())),
        plan.columns(),
        plan.notes());
  }

  private static @Nullable Expression all(List<Expression> terms) {
    return terms.isEmpty() ? null : new Expression.Call(LogicOperator.AND, terms, DataType.BOOLEAN);
  }

  private static PhysicalPlan.@Nullable SegmentScan scanOf(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.IndexScan index
        ? index.scan()
        : plan instanceof PhysicalPlan.SegmentScan scan ? scan : null;
  }
}
