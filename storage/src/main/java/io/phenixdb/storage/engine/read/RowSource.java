package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import java.util.Set;
import java.util.function.Supplier;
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
   * when it is gone. What is learned meanwhile is no reason for a serializable transaction to fail.
   */
  default @Nullable TableReader learnedReader(long tableId) {
    return null;
  }

  /** The catalog of the transaction. A source without learned tables needs none. */
  default Catalog catalog() {
    return CatalogVersion.empty();
  }

  /** Own uncommitted rows of a table; an empty batch when there are none. */
  UncommittedRows ownRows(long tableId);

  /**
   * An index over the own rows of some tables. A source may keep it between statements, and then
   * adds only the new rows.
   *
   * @param owner identifies the index
   */
  default <T extends OwnRowIndex> T indexOwnRows(
      Object owner, Set<Long> tableIds, Class<T> type, Supplier<T> empty) {
    T index = empty.get();
    tableIds.forEach(tableId -> index.add(tableId, ownRows(tableId)));
    return index;
  }

  /** Whether a row in an index from {@link #indexOwnRows} is neither deleted nor rolled back. */
  default boolean stands(long tableId, long rowId) {
    return true;
  }
}
