package io.phenixdb.planner.logical.table;

import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.prepare.RelOptTableImpl;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalTableScan;

/** Makes scans of tables. Stateless. */
public final class Scans {
  private Scans() {}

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
