package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.FileParts;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.scan.SegmentScanOperator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams a file, keeping only the current batch of each thread in memory.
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
    return cancellable(file().read(fields(), bounds, context.zone()), context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return file().splits();
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    List<ColumnRange> bounds = SegmentScanOperator.bounds(ranges, context);
    FileParts parts = bounds == null ? null : file().split(fields(), bounds, context.zone(), most);
    if (parts == null) {
      return null;
    }
    return new Morsels() {
      @Override
      public int count() {
        return parts.count();
      }

      @Override
      public BatchCursor open(int part, ExecutionContext own) {
        return cancellable(parts.open(part), own);
      }

      @Override
      public void close() {
        parts.close();
      }
    };
  }

  private ReadableFile file() {
    return ((LocalFiles.Found) plan.file()).table();
  }

  private int[] fields() {
    return plan.fields().stream().mapToInt(Integer::intValue).toArray();
  }

  private static BatchCursor cancellable(BatchCursor rows, ExecutionContext context) {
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
