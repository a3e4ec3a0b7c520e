package io.phenixdb.executor.compiler;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexOrder;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Moves the {@linkplain CallOrder ordered calls} in the condition of a scan to a filter, which can
 * get its rows one at a time. Stateless.
 */
final class OrderedConditions {
  private OrderedConditions() {}

  /** That filter over the rest of an operator; null unless it takes all of the operator's calls. */
  static PhysicalPlan.@Nullable Filter above(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan -> split(plan, scan.filter(), rest -> with(scan, rest));
      case PhysicalPlan.IndexScan index ->
          split(
              plan,
              index.scan().filter(),
              rest ->
                  new PhysicalPlan.IndexScan(
                      with(index.scan(), rest),
                      index.alternatives().stream()
                          .filter(union ->
                              !(union.getFirst().condition() instanceof KeyCondition.Nearest))
                          .toList(),
                      index.order() instanceof IndexOrder order ? order.withoutLimit() : null,
                      index.notes()));
      default -> null;
    };
  }

  private static PhysicalPlan.@Nullable Filter split(
      PhysicalPlan plan,
      @Nullable Expression condition,
      Function<@Nullable Expression, PhysicalPlan> copy) {
    if (condition == null || !CallOrder.isIn(condition)) {
      return null;
    }
    List<Expression> terms = Operands.terms(LogicOperator.AND, condition);
    PhysicalPlan rest =
        copy.apply(all(terms.stream().filter(term -> !CallOrder.isIn(term)).toList()));
    Expression ordered = requireNonNull(all(terms.stream().filter(CallOrder::isIn).toList()));
    return CallOrder.isIn(rest)
        ? null
        : new PhysicalPlan.Filter(rest, ordered, plan.columns(), plan.notes());
  }

  private static @Nullable Expression all(List<Expression> terms) {
    return terms.isEmpty() ? null : new Expression.Call(LogicOperator.AND, terms, DataType.BOOLEAN);
  }

  private static PhysicalPlan.SegmentScan with(
      PhysicalPlan.SegmentScan scan, @Nullable Expression filter) {
    return new PhysicalPlan.SegmentScan(
        scan.table(),
        scan.tableColumns(),
        scan.ranges(),
        scan.tiers(),
        filter,
        scan.columns(),
        scan.notes());
  }
}
