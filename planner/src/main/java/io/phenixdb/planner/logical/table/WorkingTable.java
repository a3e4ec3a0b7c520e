package io.phenixdb.planner.logical.table;

import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.Statistic;
import org.apache.calcite.schema.Statistics;
import org.apache.calcite.schema.TransientTable;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.util.Pair;
import org.jspecify.annotations.Nullable;

/** Rows that a statement computes and reads again: those of a recursive query or of WITH. */
public final class WorkingTable extends AbstractTable implements TransientTable {
  private final RelDataType rowType;
  private final @Nullable Double estimatedRows;
  private final boolean onDemand;

  private WorkingTable(RelDataType rowType, @Nullable Double estimatedRows, boolean onDemand) {
    this.onDemand = onDemand;
    this.estimatedRows = estimatedRows;
    this.rowType = rowType;
  }

  /** A scan of the working table with a name that is unique within its statement. */
  public static LogicalTableScan scan(
      RelOptCluster cluster, String name, List<RelDataType> types, List<String> columns) {
    return scan(cluster, name, types, columns, null, false);
  }

  /**
   * The same with an estimate of the number of rows, if there is one.
   *
   * @param onDemand whether each row is computed when it is read, and a routine can see that
   */
  public static LogicalTableScan scan(
      RelOptCluster cluster,
      String name,
      List<RelDataType> types,
      List<String> columns,
      @Nullable Double estimatedRows,
      boolean onDemand) {
    RelDataType rowType =
        cluster.getTypeFactory().builder().addAll(Pair.zip(columns, types)).uniquify().build();
    return Scans.of(
        cluster, List.of(name), new WorkingTable(rowType, estimatedRows, onDemand), List.of());
  }

  /** Whether an operator scans rows that are computed on demand, and so must not be read ahead. */
  public static boolean isOnDemand(RelNode rel) {
    return rel instanceof TableScan scan
        && scan.getTable().unwrap(WorkingTable.class) instanceof WorkingTable table
        && table.onDemand;
  }

  @Override
  public Statistic getStatistic() {
    return estimatedRows == null
        ? Statistics.UNKNOWN
        : Statistics.of(Math.max(1, estimatedRows), List.of());
  }

  @Override
  public RelDataType getRowType(RelDataTypeFactory factory) {
    return rowType;
  }
}
