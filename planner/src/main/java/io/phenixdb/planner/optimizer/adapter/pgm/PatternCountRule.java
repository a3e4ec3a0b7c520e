package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.sql.SqlKind;

/**
 * Counts the matches of patterns instead of joining their tables.
 *
 * <pre>
 * Aggregate(COUNT(*))                       PatternCount((a)-[e]-&gt;(b)-[f]-&gt;(c))
 *   Join(f.source = b.id)            =&gt;       Project(a.id)
 *     Join(e.destination = b.id)                Filter(p)
 *       Join(e.source = a.id)                     Scan(a)
 *         Filter(p) Scan(a), ...
 * </pre>
 *
 * <p>A pattern may have cycles. Several patterns stand below a UNION ALL, as those do that an edge
 * without a direction or with several labels makes. It fires for hand-written joins as well. It
 * does not where a condition leaves few vertices: following their edges reads less than the whole
 * graph.
 */
final class PatternCountRule extends RelOptRule {
  private final PlanningContext context;

  PatternCountRule(PlanningContext context) {
    super(operand(Aggregate.class, any()), "PatternCountRule");
    this.context = context;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Aggregate aggregate = call.rel(0);
    if (context.catalog().graphs().isEmpty() || !countsRows(aggregate)) {
      return;
    }
    RelNode input = withoutProjects(aggregate.getInput());
    List<JoinTree> trees = new ArrayList<>();
    for (RelNode one :
        input instanceof Union union && union.all ? union.getInputs() : List.of(input)) {
      JoinTree joins = JoinTree.of(withoutProjects(one));
      if (joins == null) {
        return;
      }
      trees.add(joins);
    }
    for (PropertyGraphDefinition graph : context.catalog().indexedGraphs()) {
      List<JoinPattern> patterns = patterns(trees, graph, call.getMetadataQuery());
      if (patterns.size() == trees.size()) {
        call.transformTo(count(aggregate, patterns, trees));
        return;
      }
    }
  }

  private static RelNode withoutProjects(RelNode rel) {
    RelNode input = rel.stripped();
    while (input instanceof Project project && !project.containsOver()) {
      input = project.getInput().stripped();
    }
    return input;
  }

  /** The joins as patterns of a graph, up to the first that is none or is better joined. */
  private List<JoinPattern> patterns(
      List<JoinTree> trees, PropertyGraphDefinition graph, RelMetadataQuery query) {
    List<JoinPattern> patterns = new ArrayList<>();
    for (JoinTree joins : trees) {
      JoinPattern pattern = JoinPattern.of(joins, graph, context.catalog());
      if (pattern == null || PatternInputs.startsFromFew(pattern, joins, context, query)) {
        break;
      }
      patterns.add(pattern);
    }
    return patterns;
  }

  private static boolean countsRows(Aggregate aggregate) {
    if (!aggregate.getGroupSet().isEmpty()
        || aggregate.getGroupType() != Aggregate.Group.SIMPLE
        || aggregate.getAggCallList().size() != 1) {
      return false;
    }
    AggregateCall count = aggregate.getAggCallList().getFirst();
    return count.getAggregation().getKind() == SqlKind.COUNT
        && count.getArgList().isEmpty()
        && !count.hasFilter();
  }

  private static RelNode count(
      Aggregate aggregate, List<JoinPattern> patterns, List<JoinTree> trees) {
    PatternInputs inputs = new PatternInputs();
    List<JoinPattern> counted = new ArrayList<>();
    for (int i = 0; i < patterns.size(); i++) {
      counted.add(inputs.with(patterns.get(i), trees.get(i)));
    }
    return new PatternCountRel(
        aggregate.getCluster(), aggregate.getRowType(), counted, inputs.rels());
  }
}
