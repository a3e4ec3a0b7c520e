package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Remaps the column references of an operator's expression: its input references, and the fields of
 * correlation variables in its subqueries.
 */
final class RowReferences extends RexShuttle {
  private final Set<CorrelationId> variables;
  private final IntFunction<RexNode> own;
  private final IntFunction<RexNode> inSubqueries;

  /**
   * A translation.
   *
   * @param variables which stand for the operator's row in its subqueries
   * @param own what stands for a field in the expression itself
   * @param inSubqueries what stands for it in a subquery
   */
  RowReferences(
      Set<CorrelationId> variables, IntFunction<RexNode> own, IntFunction<RexNode> inSubqueries) {
    this.variables = variables;
    this.own = own;
    this.inSubqueries = inSubqueries;
  }

  /** The fields that an expression reads, in itself or in subqueries. */
  static ImmutableBitSet fields(RexNode expression, Set<CorrelationId> variables) {
    ImmutableBitSet.Builder fields = RelOptUtil.InputFinder.bits(expression).rebuild();
    var unused =
        expression.accept(
            PassedValues.inSubqueries(access -> {
              if (variables.contains(PassedValues.variable(access))) {
                fields.set(access.getField().getIndex());
              }
              return access;
            }));
    return fields.build();
  }

  @Override
  public RexNode visitInputRef(RexInputRef reference) {
    return own.apply(reference.getIndex());
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery subquery) {
    RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subquery);
    return visited.clone(
        Rewrites.everywhere(
            visited.rel,
            PassedValues.atAnyDepth(access ->
                variables.contains(PassedValues.variable(access))
                    ? inSubqueries.apply(access.getField().getIndex())
                    : access)));
  }
}
