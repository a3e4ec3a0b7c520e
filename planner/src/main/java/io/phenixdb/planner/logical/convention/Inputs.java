package io.phenixdb.planner.logical.convention;

import java.util.List;
import org.apache.calcite.rel.RelNode;

/** Replaces the inputs of operators. */
public final class Inputs {
  private Inputs() {}

  /** A copy of an operator over equivalent inputs. Its fields keep their names. */
  public static RelNode replaced(RelNode rel, List<RelNode> inputs) {
    RelNode copy = rel.copy(rel.getTraitSet(), rel.getInputs());
    // An operator derives its row type once, from the inputs that it has at that time.
    var unused = copy.getRowType();
    for (int i = 0; i < inputs.size(); i++) {
      copy.replaceInput(i, inputs.get(i));
    }
    return copy;
  }
}
