package io.phenixdb.planner.optimizer.rule;

import java.util.Set;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.sql2rel.RelFieldTrimmer;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.mapping.Mappings;

/**
 * Removes the columns that nothing reads.
 *
 * <p>The superclass finds the method for an operator by reflection, anew for each statement. It
 * starts with the operator's exact class, and each miss costs an exception. These overloads end the
 * search at once for the most common operators.
 */
public final class ColumnPruner extends RelFieldTrimmer {
  ColumnPruner(RelBuilder builder) {
    super(null, builder);
  }

  /** Called by the superclass. */
  public TrimResult trimFields(
      LogicalTableScan rel, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    return trimFields((TableScan) rel, used, extra);
  }

  /** Called by the superclass. */
  public TrimResult trimFields(
      LogicalFilter rel, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    return trimFields((Filter) rel, used, extra);
  }

  /** Called by the superclass. */
  public TrimResult trimFields(
      LogicalProject rel, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    return trimFields((Project) rel, used, extra);
  }

  /** Called by the superclass. */
  public TrimResult trimFields(LogicalJoin rel, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    return trimFields((Join) rel, used, extra);
  }

  /** Called by the superclass. Volatile columns stay, because their calls may have effects. */
  public TrimResult trimFields(
      VolatileBarrier barrier, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    ImmutableBitSet kept = barrier.volatileColumns();
    TrimResult input = trimChild(barrier, barrier.getInput(), used.union(kept), extra);
    return result(new VolatileBarrier(input.left, Mappings.apply(input.right, kept)), input.right);
  }
}
