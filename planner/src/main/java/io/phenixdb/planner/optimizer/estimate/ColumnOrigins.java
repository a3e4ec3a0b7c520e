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

  /** The column whose statistics suit a field, or null when it is computed or not known. */
  public static @Nullable KnownColumn of(RelNode rel, int field) {
    return of(rel, field, false);
  }

  /** The column that all values of a field come from, except for NULL; else null. */
  public static @Nullable KnownColumn only(RelNode rel, int field) {
    return of(rel, field, true);
  }

  private static @Nullable KnownColumn of(RelNode rel, int field, boolean certain) {
    RelNode node = rel.stripped();
    AccessPath path = AccessPath.of(node);
    if (path != null) {
      int column = path.columns().get(field);
      return column < 0 ? null : new KnownColumn(path.optTable(), path.table(), column);
    }
    return switch (node) {
      case Project project ->
          project.getProjects().get(field) instanceof RexInputRef reference
              ? of(project.getInput(), reference.getIndex(), certain)
              : null;
      case Filter filter -> of(filter.getInput(), field, certain);
      case OptimizerBarrier barrier -> of(barrier.getInput(), field, certain);
      case Sort sort -> of(sort.getInput(), field, certain);
      case Join join -> {
        int left = join.getLeft().getRowType().getFieldCount();
        yield field < left
            ? of(join.getLeft(), field, certain)
            : of(join.getRight(), field - left, certain);
      }
      case Aggregate aggregate ->
          field < aggregate.getGroupCount()
              ? of(aggregate.getInput(), aggregate.getGroupSet().nth(field), certain)
              : null;
      case Union union -> {
        // An estimate assumes that the branches hold similar values, as partitions do.
        KnownColumn first = of(union.getInput(0), field, certain);
        yield !certain
                || union.getInputs().stream().allMatch(input -> isSame(first, only(input, field)))
            ? first
            : null;
      }
      default -> null;
    };
  }

  private static boolean isSame(@Nullable KnownColumn one, @Nullable KnownColumn other) {
    return one != null
        && other != null
        && one.table().id() == other.table().id()
        && one.ordinal() == other.ordinal();
  }
}
