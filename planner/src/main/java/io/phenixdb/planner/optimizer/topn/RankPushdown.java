package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * Computes a rank at the table that it comes from, so that the operators in between carry a number
 * in the place of a vector or a text.
 *
 * @param rank other calls with this function and these constant arguments are moved
 */
record RankPushdown(RexCall rank) {

  RelNode rewritten(RelNode plan) {
    return QueryOptimizer.pruned(
        Rewrites.bottomUp(
            plan,
            rel ->
                switch (rel) {
                  case Project project when AccessPath.of(project.getInput()) == null ->
                      moved(project);
                  case Filter filter when AccessPath.of(filter) == null -> moved(filter);
                  default -> rel;
                }));
  }

  private RelNode moved(Project project) {
    Set<RexCall> calls = new HashSet<>();
    Rewrites.calls(
            call -> {
              if (isRank(call)) {
                calls.add(call);
              }
              return null;
            })
        .visitEach(project.getProjects());
    if (calls.size() != 1
        || !(Lineage.appended(project.getInput(), calls.iterator().next(), RankPushdown::computed)
            instanceof RelNode input)) {
      return project;
    }
    RexNode column = Plans.columns(input).getLast();
    List<RexNode> values =
        Rewrites.calls(call ->
                calls.contains(call) && call.getType().equals(column.getType()) ? column : null)
            .apply(project.getProjects());
    return project.copy(project.getTraitSet(), input, values, project.getRowType());
  }

  /** Thresholds pass a security barrier too: a top-N does not report errors that values cause. */
  private RelNode moved(Filter filter) {
    RelNode input = filter.getInput();
    List<RexNode> rest = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
      if (Rank.ofThreshold(conjunct) instanceof Rank bounded && isRank(bounded.call())) {
        input = filtered(input, conjunct);
      } else {
        rest.add(conjunct);
      }
    }
    return Plans.filter(input, rest);
  }

  private static RelNode filtered(RelNode rel, RexNode condition) {
    return AccessPath.of(rel) == null && Lineage.of(rel, condition) instanceof Lineage from
        ? Plans.withInput(rel, from.input(), filtered(rel.getInput(from.input()), from.value()))
        : Plans.filter(rel, List.of(condition));
  }

  private boolean isRank(RexCall call) {
    return Rank.isCall(call)
        && call.getOperator().equals(rank.getOperator())
        && constants(call).equals(constants(rank));
  }

  private static RelNode computed(RelNode table, RexNode value) {
    return Plans.project(
        table,
        Lineage.plus(Plans.columns(table), value),
        Lineage.plus(table.getRowType().getFieldNames(), "$rank"));
  }

  private static List<RexNode> constants(RexCall call) {
    return call.getOperands().stream()
        .filter(operand -> !RexUtil.containsInputRef(operand))
        .toList();
  }
}
