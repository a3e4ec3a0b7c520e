package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.logical.operator.TypedOperator;
import io.phenixdb.planner.logical.operator.VolatileOperator;
import io.phenixdb.planner.logical.rel.VolatileBarrier;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Hides volatile calls, and Calcite's operators over them, from simplification. It would take
 * {@code f() IS NOT NULL} for true and {@code f() AND f()} for one call. The terms of a condition
 * stay apart, so that the others can still use indexes.
 */
final class VolatileCalls extends RexShuttle {
  private final ExpressionBuilder builder;

  private VolatileCalls(ExpressionBuilder builder) {
    this.builder = builder;
  }

  /** The plan with its volatile calls hidden, and behind {@link VolatileBarrier}s. */
  static RelNode protect(RelNode original) {
    return withBarriers(hidden(original));
  }

  private static RelNode withBarriers(RelNode rel) {
    List<RelNode> inputs = rel.getInputs().stream().map(input -> guarded(protect(input))).toList();
    if (rel instanceof Filter filter
        && !RexUtil.isDeterministic(filter.getCondition())
        && !(inputs.getFirst() instanceof TableScan
            || inputs.getFirst() instanceof VolatileBarrier)) {
      inputs = List.of(new VolatileBarrier(inputs.getFirst(), ImmutableBitSet.of()));
    }
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  private static RelNode guarded(RelNode rel) {
    if (!(rel instanceof Project project)) {
      return rel;
    }
    ImmutableBitSet columns =
        ImmutableBitSet.of(
            IntStream.range(0, project.getProjects().size())
                .filter(i -> !RexUtil.isDeterministic(project.getProjects().get(i)))
                .toArray());
    return columns.isEmpty() ? rel : new VolatileBarrier(rel, columns);
  }

  /** One operator with its volatile calls hidden. */
  private static RelNode hidden(RelNode rel) {
    VolatileCalls calls = new VolatileCalls((ExpressionBuilder) rel.getCluster().getRexBuilder());
    return rel instanceof Project
        ? rel.accept(calls)
        : rel instanceof Filter || rel instanceof LogicalJoin
            ? Plans.withCondition(
                rel, each -> RexUtil.isDeterministic(each) ? each : calls.condition(each))
            : rel;
  }

  private RexNode condition(RexNode condition) {
    return RexUtil.composeConjunction(
        builder, RelOptUtil.conjunctions(condition).stream().map(this::term).toList());
  }

  /** A comparison stays visible as the key of a join. */
  private RexNode term(RexNode term) {
    return term.isA(SqlKind.EQUALS) ? super.visitCall((RexCall) term) : term.accept(this);
  }

  @Override
  public RexNode visitCall(RexCall call) {
    if (RexUtil.isDeterministic(call)) {
      return call;
    }
    SqlOperator operator = call.getOperator();
    return operator instanceof VolatileOperator
            || (operator instanceof TypedOperator && operator.isDeterministic())
        ? super.visitCall(call)
        : builder.makeVolatile(call.getType(), operator, visitList(call.getOperands()));
  }
}
