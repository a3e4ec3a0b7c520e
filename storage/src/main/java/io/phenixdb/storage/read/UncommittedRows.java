package io.phenixdb.storage.read;

import io.phenixdb.storage.batch.Batch;

/**
 * Uncommitted rows that a transaction has inserted into a table and that still stand.
 *
 * @param rowIds their negative ids
 * @param rows every column of the table, in order of ordinals; none where there are no rows
 */
public record UncommittedRows(long[] rowIds, Batch rows) {
  /** No rows. */
  public static final UncommittedRows NONE = new UncommittedRows(new long[0], Batch.of(0));
}
