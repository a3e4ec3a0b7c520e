package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Restates a search of texts so that each row is tested by itself. A few rows can then be read in
 * the order of a key, without finding all matches of a common word. Stateless.
 *
 * <pre>
 * Filter(match AND p)          Filter(matches)
 *   Scan(t)              =&gt;      Project(..., matches := match)
 *                                  Scan(t, filter p)
 * </pre>
 */
public final class MatchesByRow {
  private MatchesByRow() {}

  /** The restated rows of one table; null unless its filter would be answered by a text index. */
  public static @Nullable RelNode of(RelNode rows, PlanLowering lowering) {
    if (AccessPath.of(rows) instanceof AccessPath path) {
      return of(rows, path, lowering);
    }
    return rows instanceof Project project
            && LimitPushdown.passes(project)
            && of(project.getInput(), lowering) instanceof RelNode input
        ? Plans.withInput(project, 0, input)
        : null;
  }

  private static @Nullable RelNode of(RelNode table, AccessPath path, PlanLowering lowering) {
    List<RexNode> searched =
        path.conjuncts().stream().filter(new Matches(path, lowering)::narrows).toList();
    if (searched.isEmpty()) {
      return null;
    }
    RexBuilder builder = table.getCluster().getRexBuilder();
    AccessPath rest = path.without(searched, builder);
    List<Integer> read = new ArrayList<>(path.columns());
    RexNode matches = RexUtil.composeConjunction(builder, searched).accept(path.placedIn(read, 0));
    RelNode scan =
        new SegmentScan(
            table.getCluster(),
            new AccessPath(rest.optTable(), rest.table(), read, rest.filter(), rest.tiers()));
    int width = path.columns().size();
    List<RexNode> values = new ArrayList<>(Plans.columns(scan).subList(0, width));
    values.add(matches);
    RelNode tested = Plans.project(scan, values, null);
    RelNode kept = Plans.filter(tested, List.of(Plans.columns(tested).getLast()));
    return Plans.projectAs(kept, Plans.columns(kept).subList(0, width), table);
  }
}
