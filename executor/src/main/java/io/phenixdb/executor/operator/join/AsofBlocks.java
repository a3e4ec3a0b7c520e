package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.spill.SpillFile;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An ASOF join whose right side does not fit the memory. That side is read once, block by block.
 * The left rows wait in a temporary file, each with the nearest partner so far and its moment, and
 * pass each block. Confined to one run.
 */
final class AsofBlocks {
  private final AsofJoinOperator join;
  private final ExecutionContext context;
  private final int leftWidth;

  /** The left columns, the right ones, and the moment of the partner, or NULL without one. */
  private final List<DataType> types = new ArrayList<>();

  private final ValueOrder order;

  AsofBlocks(AsofJoinOperator join, ExecutionContext context) {
    this.join = join;
    this.context = context;
    this.leftWidth = join.leftTypes().size();
    types.addAll(join.leftTypes());
    types.addAll(join.rightTypes());
    types.add(join.rightMoment().type());
    this.order = ValueOrder.of(types.getLast());
  }

  /** The result, given the first block and the reader of the others. */
  BatchCursor run(List<Batch> first, BuildReader right) {
    SpillFile rows = pass(first, join.left().open(context));
    first.clear();
    while (!right.atEnd()) {
      try (SpillFile before = rows) {
        rows = pass(right.read(), before.read());
      }
    }
    return Cursors.closing(results(rows.read()), rows::close);
  }

  /** The statement deletes a file that a failure leaves open. */
  private SpillFile pass(List<Batch> block, BatchCursor lefts) {
    SpillFile after = context.newSpillFile(join, types);
    try (lefts;
        AsofMatcher matcher = AsofMatcher.of(join, block, context)) {
      for (Batch batch = lefts.next(); batch != null; batch = lefts.next()) {
        context.checkCancelled();
        Batch known = Columns.dense(batch);
        Batch left = known.project(IntStream.range(0, leftWidth).toArray());
        Batch offered = matcher.withPartners(left);
        after.write(known.width() == leftWidth ? offered : nearer(known, offered));
      }
    }
    return after;
  }

  /** As within a block, a tie goes to the later row in a backward join, and else to the earlier. */
  private Batch nearer(Batch known, Batch offered) {
    ColumnVector old = known.column(types.size() - 1);
    ColumnVector fresh = offered.column(types.size() - 1);
    int size = known.size();
    int[] positions = new int[size];
    for (int row = 0; row < size; row++) {
      boolean replaces =
          !fresh.isNull(row)
              && (old.isNull(row) || (order.compare(fresh, row, old, row) >= 0) == join.before());
      positions[row] = replaces ? size + row : row;
    }
    return Columns.concat(List.of(known, offered), types).select(positions, size);
  }

  private BatchCursor results(BatchCursor rows) {
    int[] columns = IntStream.range(0, types.size() - 1).toArray();
    return () -> {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        ColumnVector moments = batch.column(columns.length);
        int[] kept =
            IntStream.range(0, batch.size())
                .filter(row -> join.kind() == JoinKind.LEFT || !moments.isNull(row))
                .toArray();
        if (kept.length > 0) {
          return batch.project(columns).select(kept, kept.length);
        }
      }
      return null;
    };
  }
}
