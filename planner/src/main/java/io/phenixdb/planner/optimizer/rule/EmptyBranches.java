package io.phenixdb.planner.optimizer.rule;

import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.util.ImmutableBitSet;

/** Removes the branches of a UNION ALL that a filter has emptied. */
final class EmptyBranches extends RelHomogeneousShuttle {
  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Union union && union.all)) {
      return rel;
    }
    List<RelNode> kept = union.getInputs().stream().filter(input -> !isEmpty(input)).toList();
    if (kept.isEmpty() || kept.size() == union.getInputs().size()) {
      return union;
    }
    RelNode rest = kept.size() == 1 ? kept.getFirst() : union.copy(union.getTraitSet(), kept);
    return RelOptUtil.areRowTypesEqual(rest.getRowType(), union.getRowType(), false) ? rest : union;
  }

  private static boolean isEmpty(RelNode rel) {
    return switch (rel) {
      case Values values -> values.getTuples().isEmpty();
      case Project project -> isEmpty(project.getInput());
      case Filter filter -> isEmpty(filter.getInput());
      case Aggregate aggregate ->
          !aggregate.getGroupSets().contains(ImmutableBitSet.of()) && isEmpty(aggregate.getInput());
      default -> false;
    };
  }
}
