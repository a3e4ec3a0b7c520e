package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the partners of left rows among some right rows in memory. Confined to one run. */
final class AsofMatcher implements AutoCloseable {
  private final AsofJoinOperator join;
  private final ExecutionContext context;
  private final Buffer buffer;
  private final AsofSide side;
  private final @Nullable AsofSearch search;

  private AsofMatcher(
      AsofJoinOperator join, List<Batch> rights, ExecutionContext context, Buffer buffer) {
    this.join = join;
    this.context = context;
    this.buffer = buffer;
    this.side = AsofSide.of(join, sorted(join, rights, context), context, buffer);
    this.search =
        join.filter() instanceof AsofFilter filter
            ? new AsofSearch(filter, side, context, buffer)
            : null;
  }

  /** Indexes dense batches of right rows, whose memory the caller counts. */
  static AsofMatcher of(AsofJoinOperator join, List<Batch> rights, ExecutionContext context) {
    Buffer buffer = new Buffer(context.memory());
    try {
      return new AsofMatcher(join, rights, context, buffer);
    } catch (RuntimeException | Error failure) {
      buffer.close();
      throw failure;
    }
  }

  /** The right rows that have a moment, ascending. */
  private static Batch sorted(AsofJoinOperator join, List<Batch> rights, ExecutionContext context) {
    Batch rows = Columns.concat(rights, join.rightTypes());
    int[] order = ascending(join.rightMoment().evaluate(rows, context));
    return order == null ? rows : Columns.dense(rows.select(order, order.length));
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

  /** For each of some dense left rows the place of its partner, or -1. */
  private int[] places(Batch rows) {
    int[] keys = side.keys(BuildSide.keys(join.leftKeys(), rows, context), rows.size());
    int[] places = side.nearest(keys, join.leftMoment().evaluate(rows, context));
    return search == null ? places : search.passing(rows, keys, places);
  }

  /** The result of the join for some dense left rows, or null if it has no row. */
  @Nullable Batch joined(Batch rows) {
    int[] places = places(rows);
    int[] lefts = new int[places.length];
    int count = 0;
    for (int row = 0; row < places.length; row++) {
      if (places[row] >= 0 || join.kind() == JoinKind.LEFT) {
        lefts[count] = row;
        places[count++] = places[row];
      }
    }
    return count == 0 ? null : side.pairs(rows, lefts, places, count);
  }

  /** Each of some dense left rows with its partner and that one's moment, or with NULLs. */
  Batch withPartners(Batch rows) {
    int[] places = places(rows);
    Batch pairs =
        side.pairs(rows, IntStream.range(0, places.length).toArray(), places, places.length);
    ColumnVector[] columns = Arrays.copyOf(pairs.columns(), pairs.width() + 1);
    columns[pairs.width()] = side.moments(places);
    return Batch.of(places.length, columns);
  }

  @Override
  public void close() {
    buffer.close();
  }
}
