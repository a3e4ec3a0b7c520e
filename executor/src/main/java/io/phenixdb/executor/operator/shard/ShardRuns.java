package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one task on some shards, one part for each. Closing adds their counts to those of the
 * coordinator. Confined to its thread, except that each part may be read by another one.
 */
final class ShardRuns implements Morsels {
  private final List<PhysicalPlan> operators;
  private final ExecutionContext context;
  private final List<Run> runs = new ArrayList<>();

  private ShardRuns(FragmentTask task) {
    this.operators = task.fragment().operators();
    this.context = task.coordinator();
  }

  /**
   * Starts all runs at once, so that none sees the rows that the statement itself writes, and other
   * nodes work at the same time.
   *
   * @param starter starts the task for a part
   */
  static ShardRuns start(
      FragmentTask task, int count, boolean inParallel, IntFunction<BatchCursor> starter) {
    ShardRuns all = new ShardRuns(task);
    IntStream.range(0, count).forEach(_ -> all.runs.add(all.new Run()));
    IntConsumer start = part -> all.runs.get(part).cursor = starter.apply(part);
    try {
      if (inParallel) {
        all.context.inParallel(count, start);
      } else {
        IntStream.range(0, count).forEach(start);
      }
      return all;
    } catch (RuntimeException | Error failure) {
      all.close();
      throw failure;
    }
  }

  /** The rows of one shard, without the reports. */
  private final class Run implements BatchCursor {
    private @Nullable BatchCursor cursor;
    private @Nullable Batch report;
    private boolean asked;

    @Override
    public @Nullable Batch next() {
      asked = true;
      while (cursor != null && cursor.next() instanceof Batch batch) {
        if (!CountReports.isReport(batch, operators)) {
          return batch;
        }
        report = batch;
      }
      close();
      return null;
    }

    @Override
    public void close() {
      try (BatchCursor open = cursor) {
        cursor = null;
        if (open != null && !asked && context.profile() != null) {
          report = open.next(); // Starting may have been most of the work.
        }
      }
    }
  }

  @Override
  public int count() {
    return runs.size();
  }

  @Override
  public BatchCursor open(int part, ExecutionContext own) {
    return runs.get(part);
  }

  /**
   * The rows of all shards in this thread; the cursor owns the runs.
   *
   * @param joinsBatches whether small batches are joined. Unique keys are checked after each batch,
   *     so an update that shifts the keys of a small table then works as it does without shards.
   */
  BatchCursor rows(boolean joinsBatches) {
    List<DataType> types = PlanColumn.types(operators.getFirst().columns());
    return new BatchCursor() {
      private int current;
      private @Nullable Batch ahead;

      @Override
      public @Nullable Batch next() {
        List<Batch> joined = new ArrayList<>();
        int size = 0;
        long bytes = 0;
        while (read() instanceof Batch batch) {
          if (!joinsBatches || (size == 0 && batch.size() >= Batch.TARGET_ROWS)) {
            return batch;
          } else if (size + batch.size() > Batch.TARGET_ROWS || bytes >= Batch.TARGET_BYTES) {
            ahead = batch;
            break;
          }
          joined.add(Columns.dense(batch));
          size += batch.size();
          bytes += Columns.sizeBytes(batch);
        }
        return joined.isEmpty() ? null : Columns.concat(joined, types);
      }

      private @Nullable Batch read() {
        Batch batch = ahead;
        ahead = null;
        while (batch == null && current < runs.size()) {
          batch = runs.get(current).next();
          current += batch == null ? 1 : 0;
        }
        if (batch == null) {
          close();
        }
        return batch;
      }

      @Override
      public void close() {
        ShardRuns.this.close();
      }
    };
  }

  @Override
  public void close() {
    try {
      Cursors.close(runs.toArray(BatchCursor[]::new));
    } finally {
      for (Run run : runs) {
        if (run.report != null) {
          CountReports.add(run.report, operators, context);
        }
      }
      runs.clear();
    }
  }
}
