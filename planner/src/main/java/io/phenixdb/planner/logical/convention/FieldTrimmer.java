package io.phenixdb.planner.logical.convention;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.sql2rel.RelFieldTrimmer;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.calcite.util.mapping.Mappings;

/** Calcite's removal of unused columns, which fails for rows without columns. */
public class FieldTrimmer extends RelFieldTrimmer {

  protected FieldTrimmer(RelBuilder builder) {
    super(null, builder);
  }

  @Override
  public TrimResult trimFields(
      LogicalValues values, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    return values.getRowType().getFieldCount() == 0
        ? result(values, Mappings.createIdentity(0))
        : super.trimFields(values, used, extra);
  }

  @Override
  public TrimResult trimFields(
      Aggregate aggregate, ImmutableBitSet used, Set<RelDataTypeField> extra) {
    if (aggregate.getRowType().getFieldCount() > 0) {
      return super.trimFields(aggregate, used, extra);
    }
    TrimResult input = trimChild(aggregate, aggregate.getInput(), used, Set.of());
    return result(
        aggregate.copy(aggregate.getTraitSet(), List.of(input.left)), Mappings.createIdentity(0));
  }
}
