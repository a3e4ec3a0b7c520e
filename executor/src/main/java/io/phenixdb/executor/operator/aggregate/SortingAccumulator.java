package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.RowSorter;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** An aggregate with ORDER BY: keeps all rows, and gives them to another accumulator in order. */
final class SortingAccumulator implements Accumulator {
  private final Function<List<Integer>, Accumulator> inner;
  private final int arguments;

  /** The kept columns are the arguments, the sort keys, and the group. */
  private final int[] kept;

  private final List<DataType> types = new ArrayList<>();
  private final List<SortKey> keys = new ArrayList<>();
  private final List<Batch> rows = new ArrayList<>();
  private long bytes;

  /**
   * No rows yet.
   *
   * @param inner makes an accumulator for the positions of its arguments
   */
  SortingAccumulator(
      AggregateCall call, List<DataType> inputTypes, Function<List<Integer>, Accumulator> inner) {
    this.inner = inner;
    this.arguments = call.arguments().size();
    List<Integer> columns = new ArrayList<>(call.arguments());
    keys.add(new SortKey(arguments + call.ordering().size(), false, false));
    for (SortKey key : call.ordering()) {
      keys.add(new SortKey(columns.size(), key.descending(), key.nullsFirst()));
      columns.add(key.column());
    }
    this.kept = columns.stream().mapToInt(Integer::intValue).toArray();
    columns.forEach(column -> types.add(inputTypes.get(column)));
    types.add(DataType.BIGINT);
  }

  @Override
  public void ensure(int groups) {}

  @Override
  public void add(Batch input, int[] groups) {
    int size = input.size();
    long[] groupOf = new long[size];
    Arrays.setAll(groupOf, row -> groups[row]);
    ColumnVector[] columns = new ColumnVector[kept.length + 1];
    for (int i = 0; i < kept.length; i++) {
      columns[i] = input.column(kept[i]);
    }
    columns[kept.length] = new LongColumn(DataType.BIGINT, groupOf, null, size);
    Batch batch = Batch.of(size, columns);
    bytes += Columns.sizeBytes(batch);
    rows.add(batch);
  }

  @Override
  public ColumnVector finish(int groups) {
    Batch all = Columns.concat(rows, types);
    int[] order = RowSorter.sort(all, new RowComparator(keys, types));
    LongColumn groupOf = (LongColumn) all.column(kept.length);
    Accumulator sorted = inner.apply(IntStream.range(0, arguments).boxed().toList());
    sorted.ensure(groups);
    for (int from = 0; from < order.length; from += Batch.TARGET_ROWS) {
      int[] part =
          Arrays.copyOfRange(order, from, Math.min(order.length, from + Batch.TARGET_ROWS));
      sorted.add(
          all.select(part, part.length),
          Arrays.stream(part).map(row -> (int) groupOf.get(row)).toArray());
    }
    return sorted.finish(groups);
  }

  @Override
  public long sizeBytes() {
    return bytes;
  }
}
