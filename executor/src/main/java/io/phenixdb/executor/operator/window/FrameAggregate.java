package io.phenixdb.executor.operator.window;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.aggregate.AggregateRun;
import io.phenixdb.executor.operator.aggregate.SegmentTree;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.WindowFrame;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An aggregate over frames. Whole partitions are groups of one aggregation; frames that begin with
 * their partition grow by a group of peers at a time; wide frames use a {@link SegmentTree} where
 * the aggregate allows it. Other frames are aggregated one by one, many in a pass: O(rows * frame
 * rows).
 */
final class FrameAggregate {
  /** Rows of frames that one pass looks at. */
  private static final int PASS_ROWS = 1 << 16;

  /** Frames with fewer rows on average are quicker without a tree. */
  private static final int MIN_TREE_WIDTH = 16;

  private final Partitions partitions;
  private final Frames frames;
  private final AggregateCall call;
  private final List<DataType> types;
  private final ExecutionContext context;

  FrameAggregate(
      Partitions partitions,
      Frames frames,
      AggregateCall call,
      List<DataType> types,
      ExecutionContext context) {
    this.partitions = partitions;
    this.frames = frames;
    this.call = call;
    this.types = types;
    this.context = context;
  }

  ColumnVector compute() {
    if (partitions.rows().size() == 0) {
      return Columns.nulls(call.type(), 0);
    }
    if (frames.wholePartition()) {
      return wholePartitions();
    }
    if (frames.running()) {
      boolean extreme =
          call.function() == AggregateFunction.MIN || call.function() == AggregateFunction.MAX;
      return SegmentTree.supports(call, types, context)
          ? prefixes()
          : extreme && call.filter() < 0 ? extremes() : running();
    }
    return isWorthATree() ? fromTree() : oneByOne();
  }

  private boolean isWorthATree() {
    if (frames.exclusion() != WindowFrame.Exclusion.NONE
        || !SegmentTree.supports(call, types, context)) {
      return false;
    }
    int size = partitions.rows().size();
    long left = (long) MIN_TREE_WIDTH * size;
    for (int row = 0; row < size && left >= 0; row++) {
      left -= width(row);
    }
    return left < 0;
  }

  private ColumnVector fromTree() {
    SegmentTree tree = new SegmentTree(call, types, Columns.dense(partitions.rows()), context);
    int size = partitions.rows().size();
    ColumnVector[] parts = new ColumnVector[Math.ceilDiv(size, Batch.TARGET_ROWS)];
    context.inParallel(
        parts.length,
        part -> {
          context.checkCancelled();
          int from = part * Batch.TARGET_ROWS;
          int[] starts = new int[Math.min(size - from, Batch.TARGET_ROWS)];
          int[] ends = new int[starts.length];
          Arrays.setAll(starts, i -> frames.start(from + i));
          Arrays.setAll(ends, i -> frames.end(from + i));
          parts[part] = tree.aggregate(starts, ends);
        });
    return Columns.concat(call.type(), parts, size);
  }

  private ColumnVector wholePartitions() {
    int size = partitions.rows().size();
    int[] groups = new int[size];
    for (int p = 0; p < partitions.count(); p++) {
      Arrays.fill(groups, partitions.starts()[p], partitions.starts()[p + 1], p);
    }
    AggregateRun run = new AggregateRun(call, types, context);
    run.add(partitions.rows(), groups, partitions.count());
    return run.finish(partitions.count()).gather(groups, size);
  }

  /** Aggregates the rows that each frame adds, then carries each result into the next frame. */
  private ColumnVector prefixes() {
    int size = partitions.rows().size();
    int[] steps = new int[size];
    int[] continuing = new int[size];
    int count = 0;
    int step = 0;
    for (int p = 0; p < partitions.count(); p++) {
      int first = partitions.starts()[p];
      for (int row = first; row < partitions.starts()[p + 1]; row = frames.end(row), step++) {
        Arrays.fill(steps, row, frames.end(row), step);
        continuing[count] = step;
        count += row == first ? 0 : 1;
      }
    }
    AggregateRun run = new AggregateRun(call, types, context);
    run.add(partitions.rows(), steps, step);
    run.carry(continuing, count);
    ColumnVector results = run.finish(step);
    return step == size ? results : results.gather(steps, size);
  }

  /** A running MIN or MAX of any type: each row refers to the row with the best value so far. */
  private ColumnVector extremes() {
    ColumnVector values = partitions.rows().column(call.arguments().getFirst());
    ValueOrder order = ValueOrder.of(call.type());
    int better = call.function() == AggregateFunction.MAX ? 1 : -1;
    int[] bests = new int[values.size()];
    for (int p = 0; p < partitions.count(); p++) {
      int best = -1;
      for (int row = partitions.starts()[p]; row < partitions.starts()[p + 1]; row++) {
        if (!values.isNull(row)
            && (best < 0 || Integer.signum(order.compare(values, row, values, best)) == better)) {
          best = row;
        }
        bests[row] = best;
      }
    }
    Arrays.setAll(bests, row -> bests[frames.end(row) - 1]);
    return values.gather(bests, bests.length);
  }

  private ColumnVector running() {
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (int p = 0; p < partitions.count(); p++) {
      int to = partitions.starts()[p + 1];
      AggregateRun run = new AggregateRun(call, types, context);
      int row = partitions.starts()[p];
      while (row < to) {
        int next = frames.end(row);
        Batch more = LimitOperator.range(partitions.rows(), row, next - row);
        run.add(more, new int[next - row], 1);
        ColumnVector result = run.finish(1);
        for (int i = row; i < next; i++) {
          out.appendFrom(result, 0);
        }
        row = next;
        if ((row & 1023) == 0) {
          context.checkCancelled();
        }
      }
    }
    return out.build();
  }

  private ColumnVector oneByOne() {
    FrameRows rows = new FrameRows(partitions, frames);
    int size = partitions.rows().size();
    List<ColumnVector> parts = new ArrayList<>();
    int row = 0;
    while (row < size) {
      context.checkCancelled();
      long total = 0;
      int next = row;
      while (next < size && (next == row || total + width(next) <= PASS_ROWS)) {
        total += width(next++);
      }
      parts.add(pass(rows, row, next, (int) total));
      row = next;
    }
    return Columns.concat(call.type(), parts.toArray(ColumnVector[]::new), size);
  }

  private int width(int row) {
    return frames.end(row) - frames.start(row);
  }

  private ColumnVector pass(FrameRows rows, int from, int to, int total) {
    int[] positions = new int[total];
    int[] groups = new int[total];
    int count = 0;
    for (int row = from; row < to; row++) {
      int added = rows.write(row, positions, count);
      Arrays.fill(groups, count, count + added, row - from);
      count += added;
    }
    AggregateRun run = new AggregateRun(call, types, context);
    run.add(partitions.rows().select(positions, count), Arrays.copyOf(groups, count), to - from);
    return run.finish(to - from);
  }
}
