package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.scan.SegmentScanOperator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams a file, keeping only the current batch in memory.
 *
 * @param ranges what the filter above it implies, so that parts of the file can be skipped
 */
public record FileScanOperator(PhysicalPlan.FileScan plan, List<SegmentScanOperator.Range> ranges)
    implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    List<ColumnRange> bounds = SegmentScanOperator.bounds(ranges, context);
    if (bounds == null) {
      return Cursors.empty();
    }
    int[] fields = plan.fields().stream().mapToInt(Integer::intValue).toArray();
    BatchCursor rows = ((ReadableFile) plan.file()).read(fields, bounds, context.zone());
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
