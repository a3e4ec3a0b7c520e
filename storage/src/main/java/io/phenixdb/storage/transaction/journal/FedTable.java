package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.engine.EventJournal.ChangedRows;

/**
 * The changes of a commit to one table, for the change feed. Batches are made when they are
 * written: together they may not fit into memory.
 *
 * @param removed rows that the commit removed, as they were
 * @param added rows that it added
 */
public record FedTable(long tableId, Batches removed, Batches added) {

  /**
   * Some batches of rows.
   *
   * @param count how many there are
   * @param rows gives each in its turn
   */
  public record Batches(long count, Iterable<ChangedRows> rows) {}
}
