package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a transaction reads: to the journal's record of accesses, and to the graphs that
 * learn from reads. Confined to the transaction's thread.
 */
final class ReadTraces {
  private final WriteSet writes;
  private final @Nullable AccessTrace accesses;
  private final @Nullable AccessTrace learning;

  /**
   * The traces of a transaction.
   *
   * @param recorded false for work of the engine itself, which is not traced
   */
  ReadTraces(long transactionId, boolean recorded, TransactionSystem system, WriteSet writes) {
    this.writes = writes;
    AccessRecorder journal = recorded ? system.recorder() : null;
    this.accesses = journal == null ? null : new AccessTrace(journal, transactionId);
    AccessRecorder learner =
        recorded && writes.catalog().learnsFromReads() ? system.learning() : null;
    this.learning = learner == null ? null : new AccessTrace(learner, transactionId);
  }

  void setSession(long sessionId) {
    if (accesses != null) {
      accesses.setSession(sessionId);
    }
    if (learning != null) {
      learning.setSession(sessionId);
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
    if (learning != null && writes.catalog().isLearnedFrom(tableId)) {
      learning.fetched(tableId, rowIds, blocks, count);
    }
  }

  /** Reports a committed row of a table that a graph learns from. */
  void learnFrom(long tableId, long rowId, Tier tier) {
    if (learning != null) {
      learning.fetched(tableId, rowId, tier);
    }
  }

  /** Whether {@link #takeLearning} would return something. */
  boolean hasLearning() {
    return learning != null && !learning.isEmpty();
  }

  /** Hands the reads that graphs learn from to a coordinator, which records them. */
  List<TableAccess> takeLearning() {
    return learning == null ? List.of() : learning.take();
  }

  void endStatement() {
    if (learning != null) {
      learning.endStatement();
    }
  }

  void end() {
    if (accesses != null) {
      accesses.end();
    }
    endStatement();
  }
}
