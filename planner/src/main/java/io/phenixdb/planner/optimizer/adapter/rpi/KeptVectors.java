package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * Lets a distance read the hidden column of a vector index over an expression. The column of a
 * partial index serves only where the filter has each part of the index's condition.
 *
 * <pre>
 * Project(distance(CAST(t.v AS HALFVEC(3)), q))   =&gt;   Project(distance(t.$expression_7, q))
 * </pre>
 */
public record KeptVectors(PlanLowering lowering) {

  /** The query with those columns in the place of their expressions. */
  public RelNode rewrite(RelNode rel) {
    List<RelNode> inputs = rel.getInputs().stream().map(this::rewrite).toList();
    RelNode result = inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
    if (!(result instanceof Project project)) {
      return result;
    }
    List<RexNode> values = project.getProjects();
    for (RexNode value : project.getProjects()) {
      if (DistanceExpression.of(value) instanceof DistanceExpression distance
          && AccessPath.of(project.getInput()) instanceof AccessPath path) {
        values = replaced(replaced(values, distance.left(), path), distance.right(), path);
      }
    }
    return values.equals(project.getProjects())
        ? project
        : project.copy(project.getTraitSet(), project.getInput(), values, project.getRowType());
  }

  private List<RexNode> replaced(List<RexNode> values, RexNode vector, AccessPath path) {
    for (VectorIndexDefinition index :
        lowering.context().catalog().vectorIndexesOf(path.table().id())) {
      int position = path.columns().indexOf(index.column());
      if (position >= 0
          && path.table().columns().get(index.column()).isHidden()
          && keeps(index, vector, path)) {
        RexNode column =
            new RexInputRef(
                position,
                path.optTable().getRowType().getFieldList().get(index.column()).getType());
        return Rewrites.calls(call ->
                DistanceExpression.of(call) != null && call.getOperands().contains(vector)
                    ? call.clone(
                        call.getType(),
                        call.getOperands().stream()
                            .map(each -> each.equals(vector) ? column : each)
                            .toList())
                    : null)
            .apply(values);
      }
    }
    return values;
  }

  boolean keeps(VectorIndexDefinition index, RexNode vector, AccessPath path) {
    if (RexUtil.SubQueryFinder.find(vector) != null || RexUtil.containsCorrelation(vector)) {
      return false;
    }
    Expression wanted = lowering.expression(path.onFields(vector));
    Expression kept = lowering.generated(path.table()).get(index.column());
    return wanted.equals(kept)
        || (kept instanceof Expression.Case partial
            && partial.results().equals(List.of(wanted))
            && path.conjuncts().stream()
                .map(lowering::expression)
                .toList()
                .containsAll(Operands.terms(LogicOperator.AND, partial.conditions().getFirst())));
  }
}
