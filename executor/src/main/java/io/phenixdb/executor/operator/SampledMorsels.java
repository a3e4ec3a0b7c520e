package io.phenixdb.executor.operator;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parts whose first rows have been read ahead, so that their consumer can choose an algorithm. */
public final class SampledMorsels implements Morsels {
  private final Morsels morsels;
  private final ExecutionContext context;
  private final ExecutionContext reader;
  private final Deque<Batch> sample = new ArrayDeque<>();
  private BatchCursor firstPart = Cursors.empty();
  private boolean sampled;
  private boolean firstPartEnded;

  /** Owns the parts. */
  public SampledMorsels(Morsels morsels, ExecutionContext context) {
    this.morsels = morsels;
    this.context = context;
    this.reader = context.fork();
  }

  /**
   * Reads batches of the first part until it has this many rows or bytes. Called at most once,
   * first.
   */
  public List<Batch> sample(int rows, long bytes) {
    firstPart = morsels.count() == 0 ? firstPart : morsels.open(0, reader);
    sampled = true;
    long rowsLeft = rows;
    long bytesLeft = bytes;
    while (rowsLeft > 0 && bytesLeft > 0 && !firstPartEnded) {
      context.checkCancelled();
      Batch batch = firstPart.next();
      firstPartEnded = batch == null;
      if (batch != null) {
        sample.add(Columns.dense(batch));
        rowsLeft -= batch.size();
        bytesLeft -= Columns.sizeBytes(sample.getLast());
      }
    }
    return List.copyOf(sample);
  }

  @Override
  public int count() {
    return morsels.count();
  }

  @Override
  public BatchCursor open(int part, ExecutionContext own) {
    if (part > 0 || !sampled) {
      return morsels.open(part, own);
    }
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        return sample.isEmpty() && !firstPartEnded ? firstPart.next() : sample.poll();
      }

      @Override
      public void close() {
        closeFirstPart();
      }
    };
  }

  private void closeFirstPart() {
    BatchCursor cursor = firstPart;
    firstPart = Cursors.empty();
    sample.clear();
    cursor.close();
  }

  @Override
  public BatchCursor rest(ExecutionContext own) {
    return morsels.rest(own);
  }

  @Override
  public void close() {
    try {
      closeFirstPart();
      context.joined(reader);
    } finally {
      morsels.close();
    }
  }
}
