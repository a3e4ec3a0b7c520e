package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.SortKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelFieldCollation;

/** Aggregate calls without Calcite types. */
final class AggregateLowering {
  private AggregateLowering() {}

  static AggregateCall lower(org.apache.calcite.rel.core.AggregateCall call, String name) {
    List<SortKey> ordering = new ArrayList<>();
    for (RelFieldCollation collation : call.getCollation().getFieldCollations()) {
      boolean descending = collation.getDirection().isDescending();
      ordering.add(
          new SortKey(
              collation.getFieldIndex(),
              descending,
              collation.nullDirection == RelFieldCollation.NullDirection.FIRST
                  || (collation.nullDirection == RelFieldCollation.NullDirection.UNSPECIFIED
                      && descending)));
    }
    return new AggregateCall(
        AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size()),
        call.getArgList(),
        call.isDistinct(),
        call.filterArg,
        ordering,
        TypeMapping.dataType(call.getType()),
        name);
  }
}
