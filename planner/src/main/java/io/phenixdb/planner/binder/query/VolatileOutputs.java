package io.phenixdb.planner.binder.query;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes the volatile items of a select list after ORDER BY and LIMIT, unless they are sort keys.
 * A call such as {@code nextval} then runs in the order of the result, and only for its rows.
 */
final class VolatileOutputs {
  private final Algebra algebra;
  private final RexNode placeholder;
  private final Relation rows;
  private final List<RexNode> columns;
  private final List<@Nullable String> names;
  private final List<Integer> postponed;

  /** The columns of the input that the postponed items read, which pass through the sort. */
  private final List<Integer> carried;

  VolatileOutputs(
      ExpressionBinder binder,
      Relation rows,
      List<RexNode> columns,
      List<@Nullable String> names,
      List<RelFieldCollation> keys) {
    this.algebra = binder.algebra();
    this.placeholder = binder.make().truth(true);
    this.rows = rows;
    this.columns = columns;
    this.names = names;
    List<RexNode> sortKeys = keys.stream().map(key -> columns.get(key.getFieldIndex())).toList();
    this.postponed =
        IntStream.range(0, columns.size())
            .filter(i -> !RexUtil.isDeterministic(columns.get(i)))
            .filter(i -> !sortKeys.contains(columns.get(i)))
            .boxed()
            .toList();
    ImmutableBitSet read = algebra.columnsOf(postponed.stream().map(columns::get).toList());
    this.carried = rows.ids().stream().filter(read::get).toList();
  }

  boolean isEmpty() {
    return postponed.isEmpty();
  }

  /** The columns with placeholders for the postponed ones, followed by the carried ones. */
  RelNode beforeSort() {
    List<RexNode> early = new ArrayList<>(columns);
    postponed.forEach(position -> early.set(position, placeholder));
    carried.forEach(id -> early.add(rows.column(rows.ids().indexOf(id))));
    return algebra.project(rows, early, null);
  }

  /** All columns, computed from the sorted rows of {@link #beforeSort}. */
  RelNode afterSort(RelNode sorted) {
    List<Integer> ids = new ArrayList<>(algebra.relation(sorted).ids());
    for (int i = 0; i < carried.size(); i++) {
      ids.set(columns.size() + i, carried.get(i));
    }
    Relation input = new Relation(sorted, ids);
    List<RexNode> all = new ArrayList<>(input.columns().subList(0, columns.size()));
    postponed.forEach(position -> all.set(position, columns.get(position)));
    return algebra.project(input, all, names);
  }
}
