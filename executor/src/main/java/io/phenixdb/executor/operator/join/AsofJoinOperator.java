package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ASOF join: matches each left row with the right row that has its keys, meets a further
 * condition, and is nearest in time in one direction. The right rows are kept in memory ({@link
 * AsofSide}), and the left order is preserved. Among right rows with equal times, a backward join
 * takes the last one read and a forward join the first.
 *
 * @param kind INNER or LEFT
 * @param leftMoment over left rows; of one type with {@code rightMoment}
 * @param before whether the nearest one before is wanted, or else behind
 * @param orEqual whether one at the very moment counts
 * @param filter null when equal keys are enough
 */
public record AsofJoinOperator(
    Operator left,
    Operator right,
    JoinKind kind,
    List<Evaluator> leftKeys,
    List<Evaluator> rightKeys,
    List<Boolean> nullSafe,
    Evaluator leftMoment,
    Evaluator rightMoment,
    boolean before,
    boolean orEqual,
    @Nullable AsofFilter filter,
    List<DataType> rightTypes)
    implements Operator {
  public AsofJoinOperator {
    leftKeys = List.copyOf(leftKeys);
    rightKeys = List.copyOf(rightKeys);
    nullSafe = List.copyOf(nullSafe);
    rightTypes = List.copyOf(rightTypes);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    Buffer buffer = new Buffer(context.memory());
    try {
      AsofSide side = AsofSide.of(this, sorted(context, buffer), context, buffer);
      return new Run(context, buffer, side, left.open(context));
    } catch (RuntimeException | Error failure) {
      buffer.close();
      throw failure;
    }
  }

  /** The right rows that have a moment, ascending. */
  private Batch sorted(ExecutionContext context, Buffer buffer) {
    try (BatchCursor cursor = right.open(context)) {
      List<Batch> batches = new ArrayList<>();
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        Batch dense = Columns.dense(batch);
        buffer.add(3 * Columns.sizeBytes(dense)); // as it came, in one batch, and in order
        batches.add(dense);
      }
      Batch rows = Columns.concat(batches, rightTypes);
      int[] order = ascending(rightMoment.evaluate(rows, context));
      return order == null ? rows : Columns.dense(rows.select(order, order.length));
    }
  }

  /** The rows that have a moment, in its order; null when that is all of them as they are. */
  private static int @Nullable [] ascending(ColumnVector moments) {
    ValueOrder order = ValueOrder.of(moments.type());
    int row = 0;
    while (row < moments.size()
        && !moments.isNull(row)
        && (row == 0 || order.compare(moments, row - 1, moments, row) <= 0)) {
      row++;
    }
    if (row == moments.size()) {
      return null; // rows of a series come in their order as a rule
    }
    RowComparator nullsLast =
        new RowComparator(List.of(new SortKey(0, false, false)), List.of(moments.type()));
    int[] positions = RowSorter.sort(Batch.of(moments.size(), moments), nullsLast);
    int count = positions.length;
    while (count > 0 && moments.isNull(positions[count - 1])) {
      count--;
    }
    return Arrays.copyOf(positions, count);
  }

  /** One run. */
  private final class Run implements BatchCursor {
    private final ExecutionContext context;
    private final Buffer buffer;
    private final AsofSide side;
    private final BatchCursor cursor;
    private final @Nullable AsofSearch search;

    Run(ExecutionContext context, Buffer buffer, AsofSide side, BatchCursor cursor) {
      this.context = context;
      this.buffer = buffer;
      this.side = side;
      this.cursor = cursor;
      this.search = filter == null ? null : new AsofSearch(filter, side, context, buffer);
    }

    @Override
    public @Nullable Batch next() {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        Batch rows = Columns.dense(batch);
        int[] keys = side.keys(BuildSide.keys(leftKeys, rows, context), rows.size());
        int[] places = side.nearest(keys, leftMoment.evaluate(rows, context));
        if (search != null) {
          places = search.passing(rows, keys, places);
        }
        int[] lefts = new int[places.length];
        int count = 0;
        for (int row = 0; row < places.length; row++) {
          if (places[row] >= 0 || kind == JoinKind.LEFT) {
            lefts[count] = row;
            places[count++] = places[row];
          }
        }
        if (count > 0) {
          return side.pairs(rows, lefts, places, count);
        }
      }
      return null;
    }

    @Override
    public void close() {
      cursor.close();
      buffer.close();
    }
  }
}
