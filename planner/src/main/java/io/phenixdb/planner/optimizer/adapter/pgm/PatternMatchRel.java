package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;

/**
 * The matches of a pattern with cycles: for each the keys of some of its vertices. Its inputs are
 * the keys of the vertices that meet the conditions on vertices of the pattern.
 */
public final class PatternMatchRel extends AbstractRelNode implements PhenixRel {
  private final JoinPattern pattern;
  private final List<Integer> outputs;
  private final double rows;
  private List<RelNode> inputs;

  /**
   * The matches.
   *
   * @param rowType a column for each output
   * @param pattern its vertices name inputs by their positions
   * @param outputs vertices of the pattern
   * @param inputs one column each, a vertex's key
   * @param rows guess of matches
   */
  PatternMatchRel(
      RelOptCluster cluster,
      RelDataType rowType,
      JoinPattern pattern,
      List<Integer> outputs,
      List<RelNode> inputs,
      double rows) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.rowType = rowType;
    this.pattern = pattern;
    this.outputs = List.copyOf(outputs);
    this.inputs = List.copyOf(inputs);
    this.rows = rows;
  }

  @Override
  public List<RelNode> getInputs() {
    return inputs;
  }

  @Override
  public void replaceInput(int position, RelNode input) {
    List<RelNode> replaced = new ArrayList<>(inputs);
    replaced.set(position, input);
    inputs = List.copyOf(replaced);
    recomputeDigest();
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> newInputs) {
    return new PatternMatchRel(getCluster(), getRowType(), pattern, outputs, newInputs, rows);
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return rows;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    RelWriter terms = super.explainTerms(writer);
    for (int i = 0; i < inputs.size(); i++) {
      terms.input("input" + i, inputs.get(i));
    }
    return terms
        .item("graph", pattern.graph().name())
        .item("vertices", pattern.vertices())
        .item("edges", pattern.edges())
        .item("outputs", outputs);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return new PhysicalPlan.PatternMatch(
        inputs.stream().map(lowering::lower).toList(),
        pattern.graph(),
        PatternCountRel.lowered(pattern),
        outputs,
        lowering.columns(getRowType()),
        lowering.notes(this, "neighbours are intersected: joins would make open paths first"));
  }
}
