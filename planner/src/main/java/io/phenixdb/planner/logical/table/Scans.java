package io.phenixdb.planner.logical.table;

import io.phenixdb.planner.plan.physical.RowFacts;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.prepare.RelOptTableImpl;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.util.ImmutableBitSet;

/** Makes scans of tables. Stateless. */
public final class Scans {
  private Scans() {}

  /** The unique keys of a table. */
  public static RowFacts facts(RelOptTable table) {
    List<ImmutableBitSet> keys = Objects.requireNonNullElse(table.getKeys(), List.of());
    return RowFacts.unique(keys.stream().map(key -> Set.copyOf(key.asList())).toList());
  }

  /** A scan; tables with different names are different to the optimizer. */
  public static LogicalTableScan of(
      RelOptCluster cluster,
      List<String> name,
      org.apache.calcite.schema.Table table,
      List<RelHint> hints) {
    RelOptTable described =
        RelOptTableImpl.create(
            null,
            table.getRowType(cluster.getTypeFactory()),
            name,
            table,
            (org.apache.calcite.linq4j.tree.Expression) null);
    return LogicalTableScan.create(cluster, described, hints);
  }
}
