package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/** Streams a file, keeping only the current batch in memory. */
public record FileScanOperator(PhysicalPlan.FileScan plan) implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    int[] fields = plan.fields().stream().mapToInt(Integer::intValue).toArray();
    BatchCursor rows = ((ReadableFile) plan.file()).read(fields, context.zone());
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        context.checkCancelled();
        return rows.next();
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }
}
