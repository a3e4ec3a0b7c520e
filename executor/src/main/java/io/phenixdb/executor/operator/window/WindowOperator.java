package io.phenixdb.executor.operator.window;

import io.phenixdb.executor.operator.BatchMorsels;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.sort.ExternalSorter;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.window.RankFunctions.Before;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.physical.WindowCall;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Functions over windows of one partitioning and order. Rows that do not fit the work memory are
 * sorted in temporary files; then one partition at a time has to fit the statement's budget, or one
 * group of peers for functions that only number rows.
 *
 * @param inputTypes types of the input's columns
 */
public record WindowOperator(
    Operator input,
    List<Integer> partitionBy,
    List<SortKey> orderBy,
    List<WindowCall> calls,
    List<DataType> inputTypes)
    implements Operator {
  public WindowOperator {
    partitionBy = List.copyOf(partitionBy);
    orderBy = List.copyOf(orderBy);
    calls = List.copyOf(calls);
    inputTypes = List.copyOf(inputTypes);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    Morsels rows = sorted(context, 1);
    return Cursors.closing(rows.open(0, context), rows::close);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return !partitionBy.isEmpty() && input.splits(context);
  }

  @Override
  public Morsels split(ExecutionContext context, int most) {
    return sorted(context, most);
  }

  /** Sorts the input. The result has at least one part, and only one if the sort has spilled. */
  private Morsels sorted(ExecutionContext context, int most) {
    List<SortKey> keys = new ArrayList<>(partitionKeys());
    keys.addAll(orderBy);
    ExternalSorter sorter =
        new ExternalSorter(this, new RowComparator(keys, inputTypes), inputTypes, context);
    try {
      try (BatchCursor cursor = Gather.open(input, context)) {
        for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
          context.checkCancelled();
          sorter.add(batch);
        }
      }
      Batch all = sorter.finishInMemory();
      if (all == null) {
        return Morsels.single(new PartitionCursor(this, sorter, context));
      }
      List<Batch> pieces = SortedPartitions.pieces(all, partitionOrder());
      return Morsels.through(
          new BatchMorsels(pieces, most, Cursors.closing(Cursors.empty(), sorter::close)),
          (cursor, own) -> SortedPartitions.computed(this, cursor, own));
    } catch (RuntimeException | Error failure) {
      sorter.close();
      throw failure;
    }
  }

  /**
   * Rows with the columns of the functions behind theirs.
   *
   * @param rows sorted by partition, then by window order
   * @param before what came before of the first partition
   * @param buffer counts what is computed
   */
  Batch compute(Batch rows, Before before, Buffer buffer, ExecutionContext context) {
    Partitions partitions = Partitions.of(rows, partitionOrder(), peerOrder());
    buffer.add(8L * rows.size());
    ColumnVector[] columns = new ColumnVector[rows.width() + calls.size()];
    for (int i = 0; i < rows.width(); i++) {
      columns[i] = rows.column(i);
    }
    for (int i = 0; i < calls.size(); i++) {
      context.checkCancelled();
      ColumnVector column = column(calls.get(i), partitions, before, context);
      buffer.add(Columns.sizeBytes(column));
      columns[rows.width() + i] = column;
    }
    return Batch.of(rows.size(), columns);
  }

  /** Tells partitions apart. */
  RowComparator partitionOrder() {
    return new RowComparator(partitionKeys(), inputTypes);
  }

  /** Tells the groups of peers of a partition apart. */
  RowComparator peerOrder() {
    return new RowComparator(orderBy, inputTypes);
  }

  /** Whether all functions need of a partition what came before alone, and only its size. */
  boolean numbersRows() {
    return calls.stream()
        .allMatch(call ->
            switch (call.function()) {
              case ROW_NUMBER, RANK, DENSE_RANK -> true;
              default -> false;
            });
  }

  private List<SortKey> partitionKeys() {
    return partitionBy.stream().map(column -> new SortKey(column, false, false)).toList();
  }

  private ColumnVector column(
      WindowCall call, Partitions partitions, Before before, ExecutionContext context) {
    return switch (call.function()) {
      case ROW_NUMBER, RANK, DENSE_RANK, PERCENT_RANK, CUME_DIST ->
          RankFunctions.compute(call.function(), partitions, before, call.type());
      case NTILE -> RankFunctions.ntile(partitions, call.arguments().getFirst(), call.type());
      case LAG, LEAD -> ValueFunctions.shifted(call, partitions);
      case FIRST_VALUE, LAST_VALUE, NTH_VALUE ->
          ValueFunctions.ofFrame(call, partitions, Frames.of(partitions, call.frame(), orderBy));
      case ANOMALY_SCORE ->
          new AnomalyScores(call, partitions, orderBy.getFirst().column(), context).compute();
      case AGGREGATE -> aggregate(call, partitions, context);
    };
  }

  private ColumnVector aggregate(WindowCall call, Partitions partitions, ExecutionContext context) {
    AggregateCall aggregate = Objects.requireNonNull(call.aggregate());
    Frames frames = Frames.of(partitions, call.frame(), orderBy);
    return new FrameAggregate(partitions, frames, aggregate, inputTypes, context).compute();
  }
}
