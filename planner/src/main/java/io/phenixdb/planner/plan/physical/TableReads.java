package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import org.jspecify.annotations.Nullable;

/** Tells which table or graph an operator reads. Stateless. */
public final class TableReads {
  private TableReads() {}

  /** The table that an operator itself reads, its inputs aside; or null. */
  public static @Nullable TableDefinition table(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan -> scan.table();
      case PhysicalPlan.IndexScan index -> index.scan().table();
      case PhysicalPlan.KeyLookup lookup -> lookup.table();
      case PhysicalPlan.KeyLookupJoin join -> join.table();
      case PhysicalPlan.VectorSearch search -> search.table();
      case PhysicalPlan.TextSearch search -> search.table();
      case PhysicalPlan.Expand expand -> expand.table();
      default -> null;
    };
  }

  /** The graph that an operator itself traverses; or null. */
  public static @Nullable PropertyGraphDefinition graph(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Expand expand -> expand.graph();
      case PhysicalPlan.PathExpand paths -> paths.graph();
      case PhysicalPlan.PatternCount count -> count.graph();
      case PhysicalPlan.PatternMatch match -> match.graph();
      case PhysicalPlan.GraphAlgorithm algorithm -> algorithm.graph();
      default -> null;
    };
  }
}
