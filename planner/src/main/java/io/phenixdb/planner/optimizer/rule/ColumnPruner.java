package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.FieldTrimmer;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.rel.VolatileBarrier;
import io.phenixdb.planner.optimizer.adapter.file.FileFunction;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.mapping.Mapping;
import org.apache.calcite.util.mapping.MappingType;
import org.apache.calcite.util.mapping.Mappings;

/**
 * Removes the columns that nothing reads.
 *
 * <p>The superclass finds the method for an operator by reflection, again for each statement. It
 * starts with the operator's exact class, and each miss costs an exception. These overloads end the
 * search at once for the most common operators.
 */
public final class ColumnPruner extends FieldTrimmer {
  ColumnPruner(RelBuilder builder) {
    super(builder);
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

  /** Called by the superclass. */
  public TrimResult trimFields(
      OptimizerBarrier barrier, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    TrimResult input = trimChild(barrier, barrier.getInput(), used, extra);
    return result(barrier.copy(barrier.getTraitSet(), List.of(input.left)), input.right);
  }

  /** Called by the superclass. */
  public TrimResult trimFields(
      SegmentScan scan, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    return result(
        new SegmentScan(scan.getCluster(), scan.path().withColumns(used.asList())),
        createMapping(used, scan.getRowType().getFieldCount()));
  }

  /** Puts a projection on a file, which tells its scan later which columns to read. */
  @Override
  public TrimResult trimFields(
      LogicalTableFunctionScan scan, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    int width = scan.getRowType().getFieldCount();
    boolean file =
        scan.getCall() instanceof RexCall call && call.getOperator() instanceof FileFunction;
    return file && !used.isEmpty() && used.cardinality() < width
        ? result(RelOptUtil.createProject(scan, used.asList()), createMapping(used, width))
        : super.trimFields(scan, used, extra);
  }

  /** Called by the superclass. The columns of the right side stay. */
  public TrimResult trimFields(PerRowJoin join, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    int width = join.getInput().getRowType().getFieldCount();
    TrimResult input =
        trimChild(
            join,
            join.getInput(),
            used.intersect(ImmutableBitSet.range(width))
                .union(ImmutableBitSet.of(join.arguments())),
            Set.of());
    PerRowJoin trimmed =
        join.over(input.left, join.arguments().stream().map(input.right::getTarget).toList());
    Mapping mapping =
        Mappings.create(
            MappingType.INVERSE_SURJECTION,
            join.getRowType().getFieldCount(),
            trimmed.getRowType().getFieldCount());
    input.right.forEach(pair -> mapping.set(pair.source, pair.target));
    for (int field = width; field < mapping.getSourceCount(); field++) {
      mapping.set(field, field - width + input.left.getRowType().getFieldCount());
    }
    return result(trimmed, mapping);
  }
}
