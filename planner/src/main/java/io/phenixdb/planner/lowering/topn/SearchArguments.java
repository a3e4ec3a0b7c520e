package io.phenixdb.planner.lowering.topn;

import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * JDBC programs pass one query vector or text as several parameters, for the filter, the select
 * list and the order. This rewrite assumes that they are equal, and collects the conditions for
 * that. Used once.
 */
final class SearchArguments {
  private final RexBuilder builder;
  private final Map<DataType, RexNode> firstOfType = new HashMap<>();
  private final Set<RexNode> assumptions = new LinkedHashSet<>();

  SearchArguments(RexBuilder builder) {
    this.builder = builder;
  }

  /** The plan in which all searches use the first argument of each type. */
  RelNode unified(RelNode plan) {
    return Rewrites.everywhere(
        plan, Rewrites.calls(call -> Rank.isCall(call) ? unified(call) : null));
  }

  /** When the unified plan is right; null if it is the same plan. */
  @Nullable RexNode assumption() {
    return RexUtil.composeConjunction(builder, assumptions, true);
  }

  private RexNode unified(RexCall call) {
    List<RexNode> operands = new ArrayList<>(call.getOperands());
    for (int i = 0; i < operands.size(); i++) {
      RexNode argument = operands.get(i);
      if (RexUtil.isConstant(argument) && hasParameter(argument)) {
        RexNode first =
            firstOfType.computeIfAbsent(
                TypeMapping.expressionType(argument.getType()), _ -> argument);
        if (first.equals(argument)) {
          return call;
        }
        assumptions.add(builder.makeCall(SqlStdOperatorTable.EQUALS, first, argument));
        operands.set(i, first);
        return call.clone(call.getType(), operands);
      }
    }
    return call;
  }

  private static boolean hasParameter(RexNode node) {
    return node instanceof RexDynamicParam
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(SearchArguments::hasParameter));
  }
}
