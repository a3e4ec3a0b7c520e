package io.phenixdb.storage.table.state;

import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.runtime.schedule.BulkWork;

/** Counts the rows that a schema change reads. Confined to one thread. */
public final class RowProgress {
  private final SchemaChange.Watcher watcher;
  private long rows;
  private long total;

  /** Begins at zero. */
  public RowProgress(SchemaChange.Watcher watcher) {
    this.watcher = watcher;
  }

  /** More rows are to be read. */
  public void expect(long more) {
    rows = Math.min(rows, total);
    total += more;
  }

  /** Rows were read. Throws if the change was cancelled. */
  public void read(long more) {
    BulkWork.pace();
    rows += more;
    watcher.progress(Math.min(rows, total), total);
  }
}
