package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.plan.physical.AggregateCall;

/** Aggregate calls without Calcite types. */
final class AggregateLowering {
  private AggregateLowering() {}

  static AggregateCall lower(org.apache.calcite.rel.core.AggregateCall call, String name) {
    return new AggregateCall(
        AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size()),
        call.getArgList(),
        call.isDistinct(),
        call.filterArg,
        RowOrder.keys(call.getCollation()),
        TypeMapping.dataType(call.getType()),
        name,
        AggregateOperator.registeredOf(call.getAggregation()));
  }
}
