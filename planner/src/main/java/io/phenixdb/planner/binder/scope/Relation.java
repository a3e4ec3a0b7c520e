package io.phenixdb.planner.binder.scope;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;

/**
 * A relational operator whose fields have column ids.
 *
 * @param ids one for each field
 */
public record Relation(RelNode rel, List<Integer> ids) {
  /** Copies the list. */
  public Relation {
    ids = List.copyOf(ids);
  }

  /** A reference to the column at a position. */
  public RexInputRef column(int position) {
    return new RexInputRef(
        ids.get(position), rel.getRowType().getFieldList().get(position).getType());
  }

  /** References to all columns. */
  public List<RexNode> columns() {
    return IntStream.range(0, ids.size()).<RexNode>mapToObj(this::column).toList();
  }
}
