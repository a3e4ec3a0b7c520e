package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexNode;

/**
 * Turns a scan that is ordered by how well texts match, and limited, into a search.
 *
 * <pre>
 * Sort(MATCH(t.a) AGAINST(q) DESC, fetch k)      Sort(score DESC, fetch k)
 *   Project(..., MATCH(t.a) AGAINST(q))     =&gt;     Project(..., score)
 *     Filter(p)                                      TextSearch(t, query q, best k, filter p)
 *       Scan(t)
 * </pre>
 *
 * <p>The score may be a weighted sum over several indexes. It does not fire for an ascending order,
 * several sort keys, window functions, or without a limit.
 */
public final class TextTopKRule extends RelOptRule {
  private final PlanLowering lowering;

  /** A rule that sees the indexes of the query's catalog. */
  public TextTopKRule(PlanLowering lowering) {
    super(
        operand(Sort.class, operand(Project.class, operand(RelNode.class, any()))), "TextTopKRule");
    this.lowering = lowering;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Sort sort = call.rel(0);
    Project project = call.rel(1);
    List<RelFieldCollation> keys = sort.getCollation().getFieldCollations();
    if (sort.fetch == null
        || !LimitPushdown.passes(project)
        || keys.size() != 1
        || !keys.getFirst().getDirection().isDescending()) {
      return;
    }
    RexNode score = project.getProjects().get(keys.getFirst().getFieldIndex());
    MatchedRows rows = MatchedRows.ranked(call.rel(2), score, lowering);
    if (rows != null) {
      TextSearchRel.Best best = new TextSearchRel.Best(sort.fetch, sort.offset);
      RelNode found = rows.under(project, best, lowering);
      call.transformTo(sort.copy(sort.getTraitSet(), List.of(found)));
    }
  }
}
