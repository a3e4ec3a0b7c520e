package io.phenixdb.planner.collation;

import io.phenixdb.planner.function.AggregateOperator;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites an aggregation: its groups, MIN, MAX, COUNT(DISTINCT) and the order of its calls. Used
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
          key(i, aggregate.getGroupSet().get(i) ? input.fields().get(i).forEquality() : null));
    }
    List<Derivation> fields = new ArrayList<>();
    aggregate.getGroupSet().forEach(group -> fields.add(input.fields().get(group)));
    List<AggregateCall> calls = new ArrayList<>();
    for (AggregateCall call : aggregate.getAggCallList()) {
      Derivation derivation =
          CollatedExpressions.isCollatable(call.getType())
              ? call.getArgList().stream()
                  .map(input.fields()::get)
                  .reduce(Derivation.DEFAULT, Derivation::combine)
              : Derivation.DEFAULT;
      fields.add(derivation);
      calls.add(call.getAggregation().getKind() == SqlKind.GROUPING ? call : rewritten(call));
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

  private RexNode key(int field, @Nullable Collation collation) {
    return keys.of(keys.builder().makeInputRef(input.rel(), field), collation);
  }

  /** The position of a field's key among the values that are aggregated. */
  private int position(int field, @Nullable Collation collation) {
    RexNode key = key(field, collation);
    if (!values.contains(key)) {
      values.add(key);
    }
    return values.indexOf(key);
  }

  private AggregateCall rewritten(AggregateCall call) {
    SqlKind kind = call.getAggregation().getKind();
    boolean extreme =
        (kind == SqlKind.MIN || kind == SqlKind.MAX) && call.getType().getComponentType() == null;
    List<Integer> arguments = new ArrayList<>();
    for (int field : call.getArgList()) {
      Derivation derivation = input.fields().get(field);
      arguments.add(
          position(
              field,
              extreme
                  ? derivation.forOrder()
                  : call.isDistinct() && kind == SqlKind.COUNT ? derivation.forEquality() : null));
      if (call.isDistinct()
          && kind != SqlKind.COUNT
          && !extreme
          && derivation.forEquality() != null) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "only COUNT supports DISTINCT with a nondeterministic collation; use SELECT DISTINCT in a subquery");
      }
    }
    List<RelFieldCollation> order =
        call.getCollation().getFieldCollations().stream()
            .map(key ->
                key.withFieldIndex(
                    position(
                        key.getFieldIndex(), input.fields().get(key.getFieldIndex()).forOrder())))
            .toList();
    if (extreme && input.fields().get(call.getArgList().getFirst()).forOrder() != null) {
      RelDataType type = keys.typeOfKeys(call.getType());
      return AggregateCall.create(
          AggregateOperator.of(AggregateOperator.functionOf(call.getAggregation(), 1), type),
          false,
          false,
          false,
          List.of(),
          arguments,
          call.filterArg,
          null,
          RelCollations.EMPTY,
          type,
          call.getName());
    }
    return call.withArgList(arguments).withCollation(RelCollations.of(order));
  }
}
