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
 * The number of matches of some patterns of one graph together. Its inputs are the keys of the
 * vertices that meet the conditions on vertices of the patterns.
 */
public final class PatternCountRel extends AbstractRelNode implements PhenixRel {
  private final List<JoinPattern> patterns;
  private List<RelNode> inputs;

  /**
   * A count.
   *
   * @param patterns at least one; their vertices name inputs by their positions
   * @param inputs one column each, a vertex's key
   */
  PatternCountRel(
      RelOptCluster cluster,
      RelDataType rowType,
      List<JoinPattern> patterns,
      List<RelNode> inputs) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.rowType = rowType;
    this.patterns = List.copyOf(patterns);
    this.inputs = List.copyOf(inputs);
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
    return new PatternCountRel(getCluster(), getRowType(), patterns, newInputs);
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return 1;
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    RelWriter terms = super.explainTerms(writer);
    for (int i = 0; i < inputs.size(); i++) {
      terms.input("input" + i, inputs.get(i));
    }
    return terms
        .item("graph", patterns.getFirst().graph().name())
        .item("vertices", patterns.stream().map(JoinPattern::vertices).toList())
        .item("edges", patterns.stream().map(JoinPattern::edges).toList());
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return new PhysicalPlan.PatternCount(
        inputs.stream().map(lowering::lower).toList(),
        patterns.getFirst().graph(),
        patterns.stream().map(PatternCountRel::lowered).toList(),
        lowering.columns(getRowType()),
        lowering.notes(this, "matches are counted along the edges, not joined"));
  }

  static PhysicalPlan.MatchedPattern lowered(JoinPattern pattern) {
    return new PhysicalPlan.MatchedPattern(
        pattern.vertices().stream()
            .map(vertex -> new PhysicalPlan.PatternVertex(vertex.vertexTable(), vertex.tables()))
            .toList(),
        pattern.edges().stream()
            .map(edge ->
                new PhysicalPlan.PatternEdge(
                    edge.edgeTable(), edge.source(), edge.destination(), edge.withLoops()))
            .toList());
  }
}
