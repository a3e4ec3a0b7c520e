package io.phenixdb.planner.binder.scope;

import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.jspecify.annotations.Nullable;

/**
 * A call of an aggregate function with bound arguments.
 *
 * @param filter the condition of FILTER, or null
 * @param registered the function of {@link AggregateFunction#REGISTERED}; else null
 */
public record AggregateUse(
    AggregateFunction function,
    List<RexNode> arguments,
    boolean distinct,
    @Nullable RexNode filter,
    List<OrderKey> order,
    RelDataType type,
    @Nullable RegisteredFunction registered) {

  /** A call of a built-in function. */
  public AggregateUse(
      AggregateFunction function,
      List<RexNode> arguments,
      boolean distinct,
      @Nullable RexNode filter,
      List<OrderKey> order,
      RelDataType type) {
    this(function, arguments, distinct, filter, order, type, null);
  }

  /** Its function in a logical plan. */
  public SqlAggFunction operator() {
    return registered == null
        ? AggregateOperator.of(function, type)
        : AggregateOperator.of(registered, type);
  }

  /** Every expression that it reads. */
  public List<RexNode> inputs() {
    List<RexNode> inputs = new ArrayList<>(arguments);
    order.forEach(key -> inputs.add(key.value()));
    if (filter != null) {
      inputs.add(filter);
    }
    return inputs;
  }
}
