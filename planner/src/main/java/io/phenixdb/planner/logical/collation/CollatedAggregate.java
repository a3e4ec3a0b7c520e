package io.phenixdb.planner.logical.collation;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/**
 * Rewrites an aggregation: its groups, and the compared arguments and the order of its calls. Used
 * once.
 */
final class CollatedAggregate {
  private final Aggregate aggregate;
  private final CollationRewriter.Result input;
  private final Keys keys;
  private final List<RexNode> values = new ArrayList<>();

  CollatedAggregate(Aggregate aggregate, CollationRewriter.Result input, Keys keys) {
    this.aggregate = aggregate;
    this.input = input;
    this.keys = keys;
  }

  CollationRewriter.Result rewritten() {
    for (int i = 0; i < input.fields().size(); i++) {
      values.add(
          key(
              i,
              aggregate.getGroupSet().get(i)
                  ? input.fields().get(i).forEquality()
                  : Derivation.DEFAULT));
    }
    List<Derivation> fields = new ArrayList<>();
    aggregate.getGroupSet().forEach(group -> fields.add(input.fields().get(group)));
    List<AggregateCall> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.getAggCallList()) {
      fields.add(derivation(call));
      calls.add(
          AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size())
                  == AggregateFunction.GROUPING
              ? call
              : rewritten(call));
    }
    RelNode rel =
        aggregate.copy(
            aggregate.getTraitSet(),
            Keys.project(input.rel(), values, null),
            aggregate.getGroupSet(),
            aggregate.getGroupSets(),
            calls);
    return new CollationRewriter.Result(keys.restored(rel, aggregate.getRowType()), fields);
  }

  private RexNode key(int field, Derivation collation) {
    return keys.of(keys.builder().makeInputRef(input.rel(), field), collation);
  }

  /** The position of a field's key among the values that are aggregated. */
  private int position(int field, Derivation collation) {
    RexNode key = key(field, collation);
    if (!values.contains(key)) {
      values.add(key);
    }
    return values.indexOf(key);
  }

  private static AggregateKeys keysOf(AggregateCall call) {
    return new AggregateKeys(
        AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size()),
        call.isDistinct());
  }

  private Derivation derivation(AggregateCall call) {
    if (!CollatedExpressions.isCollatable(call.getType())) {
      return Derivation.DEFAULT;
    }
    return keysOf(call).returned(call.getArgList(), call.getCollation().getKeys())
            instanceof Integer field
        ? input.fields().get(field)
        : CollatedExpressions.ofResult(
            call.getType(), call.getArgList().stream().map(input.fields()::get).toList());
  }

  private AggregateCall rewritten(AggregateCall call) {
    AggregateKeys compared = keysOf(call);
    List<Integer> arguments = new ArrayList<>();
    for (int field : call.getArgList()) {
      arguments.add(position(field, compared.of(arguments.size(), input.fields().get(field))));
    }
    List<RelFieldCollation> order =
        call.getCollation().getFieldCollations().stream()
            .map(key ->
                key.withFieldIndex(
                    position(
                        key.getFieldIndex(), input.fields().get(key.getFieldIndex()).forOrder())))
            .toList();
    if (compared.returned(arguments, RelCollations.of(order).getKeys()) instanceof Integer result
        && !(values.get(result) instanceof RexInputRef)) {
      RelDataType type = keys.typeOfResult(values.get(result), call.getType());
      return AggregateOperator.call(compared.function(), type, arguments)
          .withDistinct(call.isDistinct())
          .withFilter(call.filterArg)
          .withCollation(RelCollations.of(order))
          .withName(call.getName());
    }
    return call.withArgList(arguments).withCollation(RelCollations.of(order));
  }
}
