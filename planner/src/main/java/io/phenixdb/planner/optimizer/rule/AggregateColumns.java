package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;

/**
 * Hides what is aggregated below correlated subqueries from decorrelation, and brings it back.
 *
 * <p>The decorrelator follows a correlated column down to where it comes from, to learn whether it
 * can be NULL, and takes every column of an aggregate for one of its groups. It fails on the
 * others, such as {@code m} of {@code (SELECT k, MAX(v) AS m ... GROUP BY k)}. An expression that
 * it cannot look into ends its way.
 */
final class AggregateColumns {
  private static final SqlFunction HIDDEN =
      new SqlFunction(
          "$aggregated",
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.ARG0,
          null,
          OperandTypes.ANY,
          SqlFunctionCategory.USER_DEFINED_FUNCTION);

  private AggregateColumns() {}

  /** The plan with the columns hidden, outside of the subqueries. */
  static RelNode hide(RelNode plan) {
    return plan.accept(
        new RelHomogeneousShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            if (node instanceof Correlate correlate) {
              RelNode left = correlate.getLeft().accept(this);
              return correlate.copy(correlate.getTraitSet(), List.of(left, correlate.getRight()));
            }
            RelNode visited = super.visit(node);
            return visited instanceof Aggregate aggregate && !aggregate.getAggCallList().isEmpty()
                ? hidden(aggregate)
                : visited;
          }
        });
  }

  private static RelNode hidden(Aggregate aggregate) {
    RexBuilder builder = aggregate.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(aggregate.getRowType()));
    for (int i = aggregate.getGroupCount(); i < columns.size(); i++) {
      columns.set(i, builder.makeCall(HIDDEN, columns.get(i)));
    }
    return Plans.projectAs(aggregate, columns, aggregate);
  }

  /** The plan with hidden columns as they were, wherever they have got to. */
  static RelNode reveal(RelNode plan) {
    RexShuttle revealing =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            return call.getOperator() == HIDDEN
                ? call.getOperands().getFirst().accept(this)
                : super.visitCall(call);
          }
        };
    return Rewrites.everywhere(plan, revealing);
  }
}
