package io.phenixdb.executor.operator.scan;

import io.phenixdb.executor.operator.StatementProgress;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/** The rows of a scan, with progress reporting. Skipped rows are counted when the scan ends. */
final class ScannedRows implements BatchCursor {
  private final BatchCursor rows;
  private final StatementProgress progress;
  private long left;

  /** A scan, or a part of one, of about this many rows. */
  ScannedRows(BatchCursor rows, long expected, StatementProgress progress) {
    this.rows = rows;
    this.progress = progress;
    this.left = expected;
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = rows.next();
    long more = batch == null ? left : Math.min(left, batch.size());
    left -= more;
    progress.scanned(more);
    return batch;
  }

  @Override
  public void close() {
    rows.close();
  }
}
