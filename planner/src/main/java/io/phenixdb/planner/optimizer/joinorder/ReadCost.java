package io.phenixdb.planner.optimizer.joinorder;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LookupIndex;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.util.ImmutableBitSet;

/** Estimates the cost of reading an input of a pattern on its own, in rows that are looked up. */
record ReadCost(PlanningContext context) {
  /** Scanning a row costs this share of looking one up. */
  private static final double SCANNED_ROW = 0.1;

  double of(RelNode input) {
    double rows = Plans.rows(input);
    if (AccessPath.of(input) instanceof AccessPath path) {
      return isIndexed(path) ? rows : Math.max(rows, SCANNED_ROW * path.optTable().getRowCount());
    }
    return switch (input) {
      case Project _, Filter _, Aggregate _, OptimizerBarrier _ ->
          Math.max(rows, of(input.getInput(0)));
      default -> rows;
    };
  }

  /** Whether a condition restricts the first column of a key or an index. */
  private boolean isIndexed(AccessPath path) {
    Set<ImmutableBitSet> leading =
        Stream.concat(
                path.table().keys().stream().map(KeyDefinition::columns),
                context.catalog().lookupIndexesOf(path.table().id()).stream()
                    .map(LookupIndex::columns))
            .filter(columns -> !columns.isEmpty() && columns.getFirst() >= 0)
            .map(columns -> ImmutableBitSet.of(columns.getFirst()))
            .collect(Collectors.toSet());
    return path.conjuncts().stream().map(RelOptUtil.InputFinder::bits).anyMatch(leading::contains);
  }
}
