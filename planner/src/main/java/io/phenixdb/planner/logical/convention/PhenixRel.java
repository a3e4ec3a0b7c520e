package io.phenixdb.planner.logical.convention;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;

/** A relational operator of our own, which lowers itself. */
public interface PhenixRel extends RelNode {

  /** The physical operator for this expression, its inputs lowered by {@code lowering}. */
  PhysicalPlan lower(PlanLowering lowering);

  /** What is known of its rows, given a way to learn that of its inputs. */
  default RowFacts facts(Function<RelNode, RowFacts> ofInput) {
    return RowFacts.NONE;
  }
}
