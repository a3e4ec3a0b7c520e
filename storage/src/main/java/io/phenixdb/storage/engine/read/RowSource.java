package io.phenixdb.storage.engine.read;

import org.jspecify.annotations.Nullable;

/**
 * The transaction state that a reader of a derived index uses: visibility of row versions and the
 * transaction's own rows.
 */
public interface RowSource {

  /** The table under the transaction. */
  TableReader reader(long tableId);

  /**
   * The {@link io.phenixdb.storage.catalog.LearnedTable} with an id under the transaction, or null
   * when there is none. What is learned meanwhile is no reason for a serializable transaction to
   * fail.
   */
  default @Nullable TableReader learnedReader(long tableId) {
    return null;
  }

  /** Own uncommitted rows of a table; an empty batch when there are none. */
  UncommittedRows ownRows(long tableId);
}
