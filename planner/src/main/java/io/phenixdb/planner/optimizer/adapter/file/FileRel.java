package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;

/** Some columns of a file. Immutable. */
final class FileRel extends AbstractRelNode implements PhenixRel {
  private final FileTable file;
  private final List<Integer> fields;

  /**
   * A scan.
   *
   * @param fields positions of the columns that are read
   */
  FileRel(RelOptCluster cluster, RelDataType rowType, FileTable file, List<Integer> fields) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.rowType = rowType;
    this.file = file;
    this.fields = List.copyOf(fields);
  }

  FileTable file() {
    return file;
  }

  List<Integer> fields() {
    return fields;
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return file.rows();
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("file", file.description())
        .item("id", System.identityHashCode(file))
        .item("fields", fields);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return new PhysicalPlan.FileScan(
        file, fields, lowering.columns(getRowType()), lowering.notes(this));
  }
}
