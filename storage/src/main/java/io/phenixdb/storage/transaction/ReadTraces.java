package io.phenixdb.storage.transaction;

import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a transaction reads to the journal's record of accesses. Confined to the
 * transaction's thread.
 */
final class ReadTraces {
  private final @Nullable AccessTrace accesses;

  /**
   * The traces of a transaction.
   *
   * @param recorded false for work of the engine itself, which is not traced
   */
  ReadTraces(long transactionId, boolean recorded, TransactionSystem system) {
    AccessRecorder journal = recorded ? system.recorder() : null;
    this.accesses = journal == null ? null : new AccessTrace(journal, transactionId);
  }

  void setSession(long sessionId) {
    if (accesses != null) {
      accesses.setSession(sessionId);
    }
  }

  /** The trace for the journal, or null. */
  @Nullable AccessTrace accesses() {
    return accesses;
  }

  /** Reports committed rows that were fetched by their ids. */
  void fetched(long tableId, long[] rowIds, RowBlock[] blocks, int count) {
    if (accesses != null) {
      accesses.fetched(tableId, rowIds, blocks, count);
    }
  }

  void end() {
    if (accesses != null) {
      accesses.end();
    }
  }
}
