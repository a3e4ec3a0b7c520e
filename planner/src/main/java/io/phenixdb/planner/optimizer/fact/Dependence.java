package io.phenixdb.planner.optimizer.fact;

import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.rel.LateralRel;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.table.WorkingTable;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;

/** Derives what a result depends on besides the rows of its tables. Stateless. */
public final class Dependence {
  private Dependence() {}

  /** Whether a plan reads an outer row. */
  public static boolean readsOuterRow(RelNode plan) {
    return !RelOptUtil.getVariablesUsed(plan).isEmpty();
  }

  /**
   * Whether a plan or one of its subqueries has a volatile call, or locks rows. Reading rows that
   * are changed on demand has effects too.
   */
  public static boolean isVolatile(RelNode plan) {
    return Plans.any(plan, rel -> rel instanceof LockRows || WorkingTable.isOnDemand(rel))
        || NestedQueries.anyCall(plan, Dependence::isVolatileItself);
  }

  /** The same for an expression. */
  public static boolean isVolatile(RexNode expression) {
    return NestedQueries.anyCall(expression, Dependence::isVolatileItself);
  }

  private static boolean isVolatileItself(RexCall call) {
    return !call.getOperator().isDeterministic()
        || (call instanceof RexSubQuery query && Plans.has(query.rel, LockRows.class));
  }

  /**
   * Whether an expression depends on nothing but the columns of its row: it is not volatile, and
   * has no window, subquery or outer value.
   */
  public static boolean readsOnlyItsRow(RexNode expression) {
    return RexUtil.isDeterministic(expression)
        && !RexOver.containsOver(expression)
        && RexUtil.SubQueryFinder.find(expression) == null
        && !RexUtil.containsCorrelation(expression);
  }

  /** The same for all columns of a projection. */
  public static boolean readsOnlyItsRow(Project project) {
    return project.getProjects().stream().allMatch(Dependence::readsOnlyItsRow);
  }

  /**
   * Whether two copies of a plan give the same rows, even if they are optimized differently. Every
   * rule that copies a subplan asks here.
   */
  public static boolean isRepeatable(RelNode plan) {
    return !dependsOnPlan(plan) && !isVolatile(plan);
  }

  /** The same for the distinct values of some columns, which a left join does not change. */
  public static boolean hasRepeatableValues(RelNode plan, ImmutableBitSet columns) {
    boolean keepsLeftRows =
        switch (plan) {
          case Join join -> join.getJoinType() == JoinRelType.LEFT;
          case Correlate join -> join.getJoinType() == JoinRelType.LEFT;
          case LateralRel join -> join.getJoinType() == JoinRelType.LEFT;
          default -> false;
        };
    if (keepsLeftRows && columns.length() <= plan.getInput(0).getRowType().getFieldCount()) {
      return hasRepeatableValues(plan.getInput(0), columns);
    }
    if (plan instanceof Project project) {
      List<RexNode> values = columns.asList().stream().map(project.getProjects()::get).toList();
      if (values.stream().allMatch(Dependence::readsOnlyItsRow)) {
        return hasRepeatableValues(project.getInput(), RelOptUtil.InputFinder.bits(values, null));
      }
    }
    return isRepeatable(plan);
  }

  private static boolean dependsOnPlan(RelNode operator) {
    RelNode rel = operator.stripped();
    boolean itself =
        switch (rel) {
          case Sort sort ->
              (sort.fetch != null || sort.offset != null)
                  && !OperatorFacts.of(sort.getInput()).isUnique(sort.getCollation().getKeys());
          case Project project ->
              Rewrites.windows(project.getProjects()).stream()
                  .anyMatch(over -> RowOrder.seesTies(over) && !isTotal(over, project.getInput()));
          case Aggregate aggregate ->
              aggregate.getAggCallList().stream().anyMatch(Dependence::dependsOnOrder);
          case LateralRel join -> dependsOnPlan(join.right());
          default -> false;
        };
    return itself || rel.getInputs().stream().anyMatch(Dependence::dependsOnPlan);
  }

  private static boolean isTotal(RexOver over, RelNode input) {
    RexWindow window = over.getWindow();
    return OperatorFacts.of(input)
        .isUnique(
            Stream.concat(
                    window.partitionKeys.stream(), window.orderKeys.stream().map(key -> key.left))
                .map(key -> key instanceof RexInputRef column ? column.getIndex() : -1)
                .toList());
  }

  /** The last digits of a floating-point sum depend on the order too. */
  private static boolean dependsOnOrder(AggregateCall call) {
    return call.getAggregation() instanceof AggregateOperator operator
        && switch (operator.function()) {
          case ANY_VALUE, MIN_BY, MAX_BY, LISTAGG, ARRAY_AGG, REGISTERED -> true;
          case MIN, MAX -> false;
          default -> SqlTypeUtil.isApproximateNumeric(call.getType());
        };
  }
}
