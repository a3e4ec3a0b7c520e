package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.plan.physical.WindowFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;

/**
 * Ranks only the first rows if the query needs no others, so that an index search can find them.
 *
 * <pre>
 * Sort(place or e, fetch k)                   Sort(place or e, fetch k)
 *   Project(RANK() OVER (ORDER BY e))    =&gt;     Project(RANK() OVER (ORDER BY e))
 *     X                                           Sort(e, fetch k)
 *                                                   Project(..., e)
 *                                                     X
 * </pre>
 *
 * <p>The place of a row depends on those before it alone. It does not fire for other window
 * functions, partitions, several keys, an offset, or where {@code e} is not computed, as distances
 * and scores are.
 */
final class FirstPlacesRule extends RelOptRule {
  private static final Set<WindowFunction> PLACES =
      Set.of(WindowFunction.ROW_NUMBER, WindowFunction.RANK, WindowFunction.DENSE_RANK);

  FirstPlacesRule() {
    super(operand(Sort.class, operand(Project.class, any())), "FirstPlacesRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Sort sort = call.rel(0);
    Project project = call.rel(1);
    List<RelFieldCollation> keys = sort.getCollation().getFieldCollations();
    List<RexOver> windows = Rewrites.windows(project.getProjects());
    if (sort.fetch == null
        || sort.offset != null
        || keys.size() != 1
        || windows.isEmpty()
        || !windows.stream().allMatch(window -> givesPlacesAs(window, windows.getFirst()))) {
      return;
    }
    RexFieldCollation order = windows.getFirst().getWindow().orderKeys.getFirst();
    if (order.left instanceof RexCall
        && RexUtil.isDeterministic(order.left)
        && follows(keys.getFirst(), project, order)) {
      call.transformTo(sort.copy(sort.getTraitSet(), List.of(ofFirst(project, order, sort.fetch))));
    }
  }

  private static boolean givesPlacesAs(RexOver window, RexOver first) {
    return PLACES.contains(WindowOperator.functionOf(window))
        && window.getWindow().partitionKeys.isEmpty()
        && window.getWindow().orderKeys.size() == 1
        && window.getWindow().orderKeys.equals(first.getWindow().orderKeys);
  }

  /** Whether rows that are sorted by a key come in the order of the window. */
  private static boolean follows(RelFieldCollation key, Project project, RexFieldCollation order) {
    RexNode sorted = project.getProjects().get(key.getFieldIndex());
    return sorted instanceof RexOver
        ? !key.getDirection().isDescending()
        : sorted.equals(order.left)
            && key.getDirection() == order.getDirection()
            && key.nullDirection == order.getNullDirection();
  }

  private static RelNode ofFirst(Project project, RexFieldCollation order, RexNode fetch) {
    RelNode input = project.getInput();
    List<RexNode> columns =
        new ArrayList<>(project.getCluster().getRexBuilder().identityProjects(input.getRowType()));
    RexInputRef key = new RexInputRef(columns.size(), order.left.getType());
    columns.add(order.left);
    RelNode first =
        LogicalSort.create(
            Plans.project(input, columns, null),
            RelCollations.of(
                new RelFieldCollation(
                    key.getIndex(), order.getDirection(), order.getNullDirection())),
            null,
            fetch);
    RexShuttle computed = Rewrites.calls(call -> call.equals(order.left) ? key : null);
    return project.copy(
        project.getTraitSet(), first, computed.apply(project.getProjects()), project.getRowType());
  }
}
