package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.TableFunctionRule;
import io.phenixdb.planner.rewrite.graph.GraphAlgorithmFunction;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;

/** The rules of the graph adapter. */
public final class PgmRules {

  private PgmRules() {}

  /**
   * The rules for one statement. They belong behind the pushing down of filters, so that conditions
   * stand at the scans, and before tables get their access paths.
   */
  public static List<RelOptRule> rules(PlanningContext context) {
    if (context.catalog().graphs().isEmpty()) {
      return List.of();
    }
    return List.of(
        new PatternCountRule(context),
        new PatternMatchRule(context),
        new PathExpandRule(context),
        new ExpandRule(context),
        new TableFunctionRule<>(GraphAlgorithmFunction.class, GraphAlgorithmRel::new),
        // Marks the paths without a bound end; PathExpandRule takes the mark away.
        new TableFunctionRule<>(
            PathExpandFunction.class,
            (cluster, row, paths, _) -> new UnboundPathRel(cluster, row, paths)));
  }

  /** Rules that tidy up once those of {@link #rules} have nothing more to do. */
  public static List<RelOptRule> finishingRules() {
    return List.of(new VertexJoinRule());
  }
}
