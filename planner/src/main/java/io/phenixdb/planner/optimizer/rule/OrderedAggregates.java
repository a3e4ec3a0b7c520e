package io.phenixdb.planner.optimizer.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.util.Optionality;

/**
 * Makes the columns by which an aggregate orders its rows, as {@code LISTAGG(a) WITHIN GROUP (ORDER
 * BY b)} does, further arguments of it and back. Decorrelation moves columns and keeps track of
 * arguments alone.
 */
final class OrderedAggregates {
  private OrderedAggregates() {}

  /** The plan with orders as arguments. */
  static RelNode hide(RelNode plan) {
    return plan.accept(new Calls(OrderedAggregates::hidden));
  }

  /** The plan with orders in their place again. */
  static RelNode reveal(RelNode plan) {
    return plan.accept(new Calls(OrderedAggregates::revealed));
  }

  private static AggregateCall hidden(AggregateCall call) {
    List<RelFieldCollation> order = call.getCollation().getFieldCollations();
    if (order.isEmpty()) {
      return call;
    }
    List<Integer> arguments = new ArrayList<>(call.getArgList());
    order.forEach(key -> arguments.add(key.getFieldIndex()));
    return with(call, new OrderArguments(call, order), arguments, List.of());
  }

  private static AggregateCall revealed(AggregateCall call) {
    if (!(call.getAggregation() instanceof OrderArguments hidden)) {
      return call;
    }
    List<Integer> arguments = call.getArgList();
    int own = arguments.size() - hidden.order.size();
    List<RelFieldCollation> order = new ArrayList<>();
    for (int i = 0; i < hidden.order.size(); i++) {
      order.add(hidden.order.get(i).withFieldIndex(arguments.get(own + i)));
    }
    return with(call, hidden.function, arguments.subList(0, own), order);
  }

  private static AggregateCall with(
      AggregateCall call,
      SqlAggFunction function,
      List<Integer> arguments,
      List<RelFieldCollation> order) {
    return AggregateCall.create(
        call.getParserPosition(),
        function,
        call.isDistinct(),
        call.isApproximate(),
        call.ignoreNulls(),
        call.rexList,
        arguments,
        call.filterArg,
        call.distinctKeys,
        RelCollations.of(order),
        call.getType(),
        call.getName());
  }

  private static final class Calls extends RelHomogeneousShuttle {
    private final UnaryOperator<AggregateCall> rewrite;

    Calls(UnaryOperator<AggregateCall> rewrite) {
      this.rewrite = rewrite;
    }

    @Override
    public RelNode visit(RelNode other) {
      RelNode rel = super.visit(other);
      if (!(rel instanceof Aggregate aggregate)) {
        return rel;
      }
      List<AggregateCall> calls = aggregate.getAggCallList().stream().map(rewrite).toList();
      return calls.equals(aggregate.getAggCallList())
          ? aggregate
          : aggregate.copy(
              aggregate.getTraitSet(),
              aggregate.getInput(),
              aggregate.getGroupSet(),
              aggregate.getGroupSets(),
              calls);
    }
  }

  /** An aggregate function whose last arguments are its order. */
  private static final class OrderArguments extends SqlAggFunction {
    private final SqlAggFunction function;
    private final List<RelFieldCollation> order;

    OrderArguments(AggregateCall call, List<RelFieldCollation> order) {
      super(
          "$ordered " + call.getAggregation().getName() + order,
          null,
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.explicit(call.getType()),
          null,
          OperandTypes.VARIADIC,
          SqlFunctionCategory.USER_DEFINED_FUNCTION,
          false,
          false,
          Optionality.FORBIDDEN);
      this.function = call.getAggregation();
      this.order = List.copyOf(order);
    }
  }
}
