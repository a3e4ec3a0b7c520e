package io.phenixdb.planner.statement.query;

import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.optimizer.estimate.RowCounts;
import org.apache.calcite.plan.ConventionTraitDef;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.volcano.VolcanoPlanner;
import org.apache.calcite.rel.hint.HintPredicates;
import org.apache.calcite.rel.hint.HintStrategyTable;
import org.apache.calcite.rel.metadata.RelMetadataQueryBase;
import org.apache.calcite.rex.RexBuilder;

/** Makes what Calcite's operators of one statement share. Stateless. */
final class Clusters {
  private static final HintStrategyTable HINTS =
      HintStrategyTable.builder()
          .hintStrategy(TieredTable.HINT, HintPredicates.TABLE_SCAN)
          .hintStrategy(PolicyFilters.HINT, HintPredicates.TABLE_SCAN)
          .build();

  private Clusters() {}

  /** The binder has folded all constants that can be, so Calcite's rules fold none. */
  static RelOptCluster of(RexBuilder builder) {
    VolcanoPlanner planner = new VolcanoPlanner();
    planner.addRelTraitDef(ConventionTraitDef.INSTANCE);
    planner.setExecutor(ExpressionBuilder.NO_FOLDING);
    RelOptCluster cluster = RelOptCluster.create(planner, builder);
    // Calcite leaves its default provider on the thread, where it would pin the class loader.
    RelMetadataQueryBase.THREAD_PROVIDERS.remove();
    cluster.setHintStrategies(HINTS);
    cluster.setMetadataQuerySupplier(RowCounts::new);
    return cluster;
  }
}
