package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Rewrites;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.TableScan;

/**
 * A scan that differs from all others of the same table, for the time of decorrelation.
 *
 * <p>The planner makes equal scans one. The decorrelator remembers by operator what has become of
 * it, and one that stands both in a correlated subquery, where it gets the outer values as columns,
 * and outside would be taken for the wider one everywhere.
 */
final class PlacedScan extends TableScan {
  private final TableScan scan;
  private final int place;

  private PlacedScan(TableScan scan, int place) {
    super(scan.getCluster(), scan.getTraitSet(), scan.getHints(), scan.getTable());
    this.scan = scan;
    this.place = place;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("place", place);
  }

  /** The plan with every scan in a place of its own. */
  static RelNode placed(RelNode plan) {
    int[] places = new int[1];
    return Rewrites.bottomUp(
        plan, rel -> rel instanceof TableScan scan ? new PlacedScan(scan, places[0]++) : rel);
  }

  /** The plan with the scans as they were. */
  static RelNode replaced(RelNode plan) {
    return Rewrites.bottomUp(plan, rel -> rel instanceof PlacedScan placed ? placed.scan : rel);
  }
}
