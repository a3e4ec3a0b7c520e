package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.TableFunctionRule;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.planner.rewrite.graph.GraphAlgorithmFunction;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import java.util.List;

/** The rules of the graph adapter. */
public final class PgmRules {

  private PgmRules() {}

  /** The rules that replace all joins of a pattern. They need a scan for each of its elements. */
  public static List<Rewrite> wholePatternRules(PlanningContext context) {
    return List.of(
        new Rewrite(Rule.PATTERN_COUNT, new PatternCountRule(context)),
        new Rewrite(Rule.PATTERN_MATCH, new PatternMatchRule(context)));
  }

  /**
   * The other rules for one statement. They belong behind the pushing down of filters, so that
   * conditions stand at the scans, and before tables get their access paths.
   */
  public static List<Rewrite> rules(PlanningContext context) {
    if (context.catalog().graphs().isEmpty()) {
      return List.of();
    }
    return List.of(
        new Rewrite(Rule.PATH_EXPAND, new PathExpandRule(context)),
        new Rewrite(Rule.EXPAND, new ExpandRule(context)),
        new Rewrite(
            Rule.TABLE_FUNCTION,
            new TableFunctionRule<>(GraphAlgorithmFunction.class, GraphAlgorithmRel::new)),
        // Marks the paths without a bound end; PathExpandRule takes the mark away.
        new Rewrite(
            Rule.TABLE_FUNCTION,
            new TableFunctionRule<>(
                PathExpandFunction.class,
                (cluster, row, paths, _) -> new UnboundPathRel(cluster, row, paths))));
  }

  /** Rules that tidy up once those of {@link #rules} have nothing more to do. */
  public static List<Rewrite> finishingRules() {
    return List.of(new Rewrite(Rule.VERTEX_JOIN, new VertexJoinRule()));
  }
}
