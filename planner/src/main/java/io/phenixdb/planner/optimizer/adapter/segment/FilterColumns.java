package io.phenixdb.planner.optimizer.adapter.segment;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * The table columns that a search's filter reads. They follow the columns of the search's input.
 * Confined to one lowering.
 */
public final class FilterColumns {
  private final int inputWidth;
  private final List<Integer> columns = new ArrayList<>();

  /** None yet, behind this many columns of the input. */
  public FilterColumns(int inputWidth) {
    this.inputWidth = inputWidth;
  }

  /** The columns met so far: ordinals of the table, or pseudo-columns. */
  public List<Integer> columns() {
    return columns;
  }

  /** What stands for a column of the table in the filter. */
  public RexNode reference(int column, RelDataType type) {
    int position = columns.indexOf(column);
    if (position < 0) {
      position = columns.size();
      columns.add(column);
    }
    return new RexInputRef(inputWidth + position, type);
  }

  /** The filter of an access path over these columns, or null when it has none. */
  public @Nullable RexNode filter(AccessPath path) {
    return path.filter() == null ? null : path.filter().accept(path.placedIn(columns, inputWidth));
  }
}
