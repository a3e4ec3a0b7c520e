package io.phenixdb.planner.security.policy;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/**
 * A scan of the rows that satisfy a condition of row policies. The condition is part of the scan,
 * so that no rewrite moves another condition before it. Immutable.
 */
public final class SecuredScan extends TableScan {
  private final RexNode condition;

  /**
   * A scan.
   *
   * @param condition over the fields of the table, without subqueries
   */
  public SecuredScan(TableScan scan, RexNode condition) {
    super(scan.getCluster(), scan.getTraitSet(), scan.getHints(), scan.getTable());
    this.condition = condition;
  }

  /** Which rows there are. */
  public RexNode condition() {
    return condition;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return this;
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    RexNode changed = shuttle.apply(condition);
    return changed == condition ? this : new SecuredScan(this, changed);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("policies", condition);
  }
}
