package io.phenixdb.executor.session.transaction;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The rows that a cursor has read and keeps in order to move backward. Confined to the session. */
final class PassedRows {
  /** The limit for all cursors of a session. */
  private static final long SESSION_BYTES = 256L << 20;

  /** The limit for a cursor that was not declared with SCROLL. */
  private static final long UNDECLARED_BYTES = 1L << 20;

  private final boolean scroll;
  private final Cursors cursors;

  /** By the number of their first row. */
  private final NavigableMap<Long, Batch> batches = new TreeMap<>();

  private long sizeBytes;
  private boolean complete = true;

  PassedRows(boolean scroll, Cursors cursors) {
    this.scroll = scroll;
    this.cursors = cursors;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Whether no limit was exceeded. */
  boolean isComplete() {
    return complete;
  }

  /** The batch that contains a row, with the number of its first row. */
  Map.Entry<Long, Batch> around(long row) {
    return Objects.requireNonNull(batches.floorEntry(row));
  }

  /** Adds a batch. Beyond a limit all rows are dropped, and a SCROLL cursor fails with 54000. */
  void add(long firstRow, Batch batch) {
    if (!complete) {
      return;
    }
    batches.put(firstRow, batch);
    sizeBytes += Columns.sizeBytes(batch);
    if (cursors.keptBytes() <= SESSION_BYTES && (scroll || sizeBytes <= UNDECLARED_BYTES)) {
      return;
    }
    complete = false;
    batches.clear();
    sizeBytes = 0;
    if (scroll) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the SCROLL cursors of a connection keep at most "
              + (SESSION_BYTES >> 20)
              + " MiB of rows; use NO SCROLL");
    }
  }
}
