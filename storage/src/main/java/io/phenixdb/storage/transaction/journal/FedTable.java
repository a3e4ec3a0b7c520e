package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.engine.EventJournal.ChangedRows;

/**
 * The changes of a commit to one table, for the change feed. Batches are made when they are
 * written: together they may not fit into memory.
 *
 * @param removed rows that the commit removed, as they were
 * @param added rows that it added
 * @param published what {@link PublishedTableCodec} has written; empty unless it is published
 */
public record FedTable(long tableId, Batches removed, Batches added, byte[] published) {
  private static final byte[] UNPUBLISHED = {};

  /** The changes of a table that is not published. */
  public FedTable(long tableId, Batches removed, Batches added) {
    this(tableId, removed, added, UNPUBLISHED);
  }

  /** The changes with the definition that logical replication needs. */
  public FedTable publishedAs(byte[] definition) {
    return new FedTable(tableId, removed, added, definition);
  }

  /**
   * Some batches of rows.
   *
   * @param count how many there are
   * @param rows gives each in its turn
   */
  public record Batches(long count, Iterable<ChangedRows> rows) {}
}
