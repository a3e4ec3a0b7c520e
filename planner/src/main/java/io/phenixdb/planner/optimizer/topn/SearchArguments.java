package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.ScoreSums;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * Makes the assumptions about parameters that let an index serve a search, and collects the
 * conditions under which they hold. Used once.
 *
 * <ul>
 *   <li>JDBC programs pass one query vector or text as several parameters, for the filter, the
 *       select list and the order. They are equal.
 *   <li>A weight or an offset of a rank is positive, so it equals its absolute value.
 *   <li>An optional threshold, {@code ? IS NULL OR distance < ?}, is given.
 * </ul>
 */
final class SearchArguments extends RexShuttle {
  private static final Set<ScalarFunction> WEIGHTING =
      Set.of(
          ArithmeticOperator.ADD,
          ArithmeticOperator.SUBTRACT,
          ArithmeticOperator.MULTIPLY,
          ArithmeticOperator.DIVIDE);

  private final RexBuilder builder;
  private final Map<DataType, RexNode> firstOfType = new HashMap<>();
  private final Set<RexNode> assumptions = new LinkedHashSet<>();
  private boolean hasWeights;

  SearchArguments(RexBuilder builder) {
    this.builder = builder;
  }

  /** The sort under the assumptions. */
  Sort unified(Sort plan) {
    RelNode unified = Rewrites.everywhere(plan, this);
    RelNode merged =
        assumptions.isEmpty()
            ? unified
            : Rewrites.bottomUp(unified, SearchArguments::withoutRepeatedCalls);
    return (Sort)
        (merged.equals(unified)
            ? unified
            : Plans.withInput(merged, 0, QueryOptimizer.pruned(merged.getInput(0))));
  }

  /** Lets the readers of minima and maxima that have become equal read the first of them. */
  private static RelNode withoutRepeatedCalls(RelNode rel) {
    if (!(rel instanceof Aggregate groups) || !(groups.getInput() instanceof Project input)) {
      return rel;
    }
    List<RexNode> values = input.getProjects();
    List<AggregateCall> calls =
        groups.getAggCallList().stream()
            .map(call ->
                call.withArgList(
                    call.getArgList().stream().map(values::get).map(values::indexOf).toList()))
            .toList();
    List<RexNode> columns = Plans.columns(groups);
    List<RexNode> results = columns.subList(groups.getGroupCount(), columns.size());
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).getAggregation().getKind().belongsTo(Set.of(SqlKind.MIN, SqlKind.MAX))) {
        results.set(i, results.get(calls.indexOf(calls.get(i))));
      }
    }
    return columns.equals(Plans.columns(groups)) ? rel : Plans.projectAs(groups, columns, groups);
  }

  /** Whether it has assumed the sign of a parameter. */
  boolean hasWeights() {
    return hasWeights;
  }

  /** When the unified plan is right; null if it is the same plan. */
  @Nullable RexNode assumption() {
    return RexUtil.composeConjunction(builder, assumptions, true);
  }

  @Override
  public RexNode visitCall(RexCall given) {
    if (ScoreSums.isSum(given)) {
      return given; // Its search compares the queries and reads the weights when it runs.
    }
    if (Rank.isCall(given)) {
      return withFirstArgument(given);
    }
    RexCall call = (RexCall) super.visitCall(given);
    for (int side = 0; call.operandCount() == 2 && side < 2; side++) {
      RexNode constant = call.getOperands().get(side);
      RexNode other = call.getOperands().get(1 - side);
      if (!isParameter(constant)) {
        continue;
      }
      if (call.isA(SqlKind.OR) && Rank.ofThreshold(other) != null) {
        assumptions.add(builder.makeCall(SqlStdOperatorTable.IS_FALSE, constant));
        return builder.ensureType(call.getType(), other, true);
      }
      if (isWeighting(call, constant) && Rank.of(other) != null && Rank.of(call) == null) {
        return withPositive(call, side);
      }
    }
    return call;
  }

  private static boolean isWeighting(RexCall call, RexNode weight) {
    return BuiltinOperator.functionOf(call) instanceof ScalarFunction function
        && WEIGHTING.contains(function)
        && SqlTypeUtil.isApproximateNumeric(weight.getType());
  }

  private RexNode withPositive(RexCall call, int side) {
    List<RexNode> operands = new ArrayList<>(call.getOperands());
    RexNode weight = operands.get(side);
    RelDataType type = weight.getType();
    hasWeights = true;
    assumptions.add(
        builder.makeCall(SqlStdOperatorTable.GREATER_THAN, weight, builder.makeZeroLiteral(type)));
    operands.set(
        side,
        builder.makeCall(type, new BuiltinOperator(ArithmeticOperator.ABS, type), List.of(weight)));
    return call.clone(call.getType(), operands);
  }

  private RexNode withFirstArgument(RexCall call) {
    List<RexNode> operands = new ArrayList<>(call.getOperands());
    for (int i = 0; i < operands.size(); i++) {
      RexNode argument = operands.get(i);
      if (isParameter(argument)) {
        RexNode first =
            firstOfType.computeIfAbsent(TypeMapping.dataType(argument.getType()), _ -> argument);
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

  /** Whether an expression is constant in a run, but not known to the planner. */
  private static boolean isParameter(RexNode node) {
    return hasParameter(node) && RexUtil.isConstant(node);
  }

  private static boolean hasParameter(RexNode node) {
    return node instanceof RexDynamicParam
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(SearchArguments::hasParameter));
  }
}
