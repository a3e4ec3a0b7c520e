package io.phenixdb.planner.optimizer.estimate;

import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexInputRef;
import org.jspecify.annotations.Nullable;

/** Traces fields of a plan to the table columns that their values come from unchanged. */
public final class ColumnOrigins {
  private ColumnOrigins() {}

  /** The column that a field comes from, or null when it is computed or not known. */
  public static @Nullable KnownColumn of(RelNode rel, int field) {
    RelNode node = rel.stripped();
    AccessPath path = AccessPath.of(node);
    if (path != null) {
      int column = path.columns().get(field);
      return column < 0 ? null : new KnownColumn(path.optTable(), path.table(), column);
    }
    return switch (node) {
      case Project project ->
          project.getProjects().get(field) instanceof RexInputRef reference
              ? of(project.getInput(), reference.getIndex())
              : null;
      case Filter filter -> of(filter.getInput(), field);
      case OptimizerBarrier barrier -> of(barrier.getInput(), field);
      case Sort sort -> of(sort.getInput(), field);
      case Join join -> {
        int left = join.getLeft().getRowType().getFieldCount();
        yield field < left ? of(join.getLeft(), field) : of(join.getRight(), field - left);
      }
      case Aggregate aggregate ->
          field < aggregate.getGroupCount()
              ? of(aggregate.getInput(), aggregate.getGroupSet().nth(field))
              : null;
      // The branches are assumed to hold similar values, as the partitions of a table do.
      case Union union -> of(union.getInput(0), field);
      default -> null;
    };
  }
}
