package io.phenixdb.executor.operator;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rows in memory as parts for several threads.
 *
 * @param batches each is read by one part
 * @param count of the parts, at most that of the batches
 * @param later the rows behind the batches; owned, and closed with the parts
 */
public record BatchMorsels(List<Batch> batches, int count, BatchCursor later) implements Morsels {
  public BatchMorsels {
    batches = List.copyOf(batches);
    count = Math.min(count, batches.size());
  }

  @Override
  public BatchCursor open(int part, ExecutionContext context) {
    Iterator<Batch> own = batches.subList(first(part), first(part + 1)).iterator();
    return borrowed(() -> own.hasNext() ? own.next() : null);
  }

  private int first(int part) {
    return (int) ((long) part * batches.size() / count);
  }

  @Override
  public BatchCursor rest(ExecutionContext context) {
    return borrowed(later::next);
  }

  private static BatchCursor borrowed(Supplier<@Nullable Batch> rows) {
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        return rows.get();
      }
    };
  }

  @Override
  public void close() {
    later.close();
  }
}
