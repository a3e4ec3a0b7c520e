package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Lets a vector search fetch no columns that the projection above it does not read: above all not
 * the vectors, once nothing is sorted by their distance any more.
 */
public final class SearchedColumnsRule extends RelOptRule {

  /** The rule. */
  public SearchedColumnsRule() {
    super(operand(Project.class, operand(VectorSearchRel.class, any())), "SearchedColumnsRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Project project = call.rel(0);
    VectorSearchRel search = call.rel(1);
    int inputWidth = search.getInput().getRowType().getFieldCount();
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(project.getProjects(), null);
    List<Integer> kept = new ArrayList<>();
    int width = search.getRowType().getFieldCount();
    int[] places = new int[width];
    for (int field = 0; field < width; field++) {
      places[field] = field < inputWidth ? field : inputWidth + kept.size();
      if (field >= inputWidth && read.get(field)) {
        kept.add(field - inputWidth);
      }
    }
    if (inputWidth + kept.size() == width) {
      return;
    }
    VectorSearchRel narrow = search.withColumns(kept);
    if (narrow == null) {
      return;
    }
    RexShuttle moved = Rewrites.moved(field -> places[field]);
    call.transformTo(
        project.copy(
            project.getTraitSet(),
            narrow,
            moved.apply(project.getProjects()),
            project.getRowType()));
  }
}
