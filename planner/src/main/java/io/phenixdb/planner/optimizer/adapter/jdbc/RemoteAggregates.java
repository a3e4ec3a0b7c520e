package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** Adds an aggregation to a SELECT block: COUNT, exact SUM, MIN and MAX, grouped by columns. */
final class RemoteAggregates {
  private final RemoteSelect input;
  private final Capabilities source;

  RemoteAggregates(RemoteSelect input) {
    this.input = input;
    this.source = input.capabilities();
  }

  /** The block with the aggregation; null if the source cannot compute all of it. */
  @Nullable RemoteSelect with(Aggregate aggregate) {
    if (!input.isOpen()
        || aggregate.getGroupType() != Aggregate.Group.SIMPLE
        || aggregate.getRowType().getFieldCount() == 0) {
      return null;
    }
    List<RexNode> keys = new ArrayList<>();
    List<@Nullable Term> results = new ArrayList<>();
    for (int index : aggregate.getGroupSet()) {
      Term key = input.columns().get(index);
      if (key == null
          || key.role() != Term.Role.COLUMN
          || !key.comparable()
          || !source.sortsWhole(key)) {
        return null;
      }
      keys.add(call(source.equality(key.type()), key.sql()));
      results.add(key.with(keys.getLast()));
    }
    for (AggregateCall call : aggregate.getAggCallList()) {
      Term result =
          call.hasFilter()
                  || call.getAggregation().getKind() == SqlKind.LITERAL_AGG
                  || !call.getCollation().getKeys().isEmpty()
              ? null
              : result(call);
      if (result == null) {
        return null;
      }
      results.add(result);
    }
    return input.grouped(keys, results);
  }

  private @Nullable Term result(AggregateCall call) {
    DataType type = TypeMapping.dataType(call.getType());
    AggregateFunction function =
        AggregateOperator.functionOf(call.getAggregation(), call.getArgList().size());
    if (function == AggregateFunction.COUNT_ROWS) {
      return new Term(call("COUNT(*)"), Term.Role.AGGREGATE, type, null, true, "a count of rows");
    }
    Term argument =
        call.getArgList().size() == 1 ? input.columns().get(call.getArgList().getFirst()) : null;
    if (argument == null
        || (argument.role() != Term.Role.COLUMN && argument.role() != Term.Role.COMPUTED)) {
      return null;
    }
    String form = operand(function, call.isDistinct(), argument);
    if (form == null) {
      return null;
    }
    RexNode sql =
        call(function + "(" + (call.isDistinct() ? "DISTINCT " : "") + form + ")", argument.sql());
    boolean extreme = function == AggregateFunction.MIN || function == AggregateFunction.MAX;
    return new Term(
        sql,
        Term.Role.AGGREGATE,
        type,
        extreme ? argument.column() : null,
        true,
        function + " of " + argument.title());
  }

  /** The form of an aggregate's argument; null if the source may give another result. */
  private @Nullable String operand(AggregateFunction function, boolean distinct, Term argument) {
    DataType type = argument.type();
    if (function == AggregateFunction.COUNT && !distinct) {
      return "%s";
    } else if (!argument.comparable() || !source.sortsWhole(argument)) {
      return null;
    }
    return switch (function) {
      case COUNT -> source.equality(type);
      case SUM -> source.sums(type) ? "%s" : null;
      case MIN, MAX -> source.hasExtremes(type) ? source.order(type) : null;
      default -> null;
    };
  }

  private RexNode call(String template, RexNode... operands) {
    return Template.call(input.builder(), template, operands);
  }
}
