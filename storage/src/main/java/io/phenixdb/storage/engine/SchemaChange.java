package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * The catalog changes of one statement, with their work on existing rows. That work runs while
 * other transactions write; the tables are locked only for the rows that came last. Confined to the
 * transaction's thread.
 *
 * <p>The transaction must not use the tables that it alters between {@link #add} and {@link
 * #complete}. After a failure, it must be rolled back to before the first of them.
 */
public interface SchemaChange {
  /** Follows the work on rows. */
  @FunctionalInterface
  interface Watcher {
    /** Has no observer. */
    Watcher NONE = (_, _) -> {};

    /** Called after each batch of rows. It cancels the change by throwing. */
    void progress(long rows, long total);

    /** Called before writers are locked out. It cancels the change by throwing. */
    default void locksWriters() {}
  }

  /** Computes or checks rows of a table. */
  @FunctionalInterface
  interface RowPass {
    /**
     * Processes the rows of a scan from {@link
     * io.phenixdb.storage.engine.read.ScanRequest#UNPROCESSED}.
     *
     * @param results takes row ids, and the new values of all columns
     */
    void run(BiConsumer<long[], Batch> results);
  }

  /** Keeps a copy of some rows equal to them. */
  interface RowCopy {
    /** The number of rows in the transaction's snapshot that it has not copied. */
    long findNewRows();

    /** Copies those, and removes the copies of rows that have ended. It reports each batch. */
    void update(LongConsumer copied);
  }

  /** Changes the transaction's catalog. */
  void add(CatalogChange change);

  /**
   * Whether {@link #forEachRow} can fill some new columns of a table, or just check its rows if
   * there are none.
   */
  default boolean supportsPass(TableDefinition table, List<ColumnDefinition> filled) {
    return false;
  }

  /**
   * Has a pass process all rows of a table by the end of {@link #complete}. Of its results only
   * some new columns are stored.
   */
  default void forEachRow(TableDefinition table, List<ColumnDefinition> filled, RowPass pass) {
    throw new UnsupportedOperationException("rows of " + table.name());
  }

  /**
   * Copies rows beside the writers of their table. Afterwards that table is locked, and the
   * transaction has a snapshot with all its rows.
   *
   * @param define adds the changes that the copies need; their locks are taken at the end too
   * @return false, with nothing done, if the table is small or the transaction must keep its
   *     snapshot
   */
  default boolean copyOnline(TableDefinition source, Runnable define, RowCopy copy) {
    return false;
  }

  /** Whether a node may apply the changes that lacks a revision of the protocol. */
  default boolean reachesNodesBefore(int revision) {
    return true;
  }

  /** Has the change lock the writers of a table out, although it does not alter the table. */
  default void addWritersOf(long tableId) {}

  /** Ends one action of a statement. The next ones share its lock where they can. */
  default void endAction() {}

  /** Takes the locks of all changes so far, for work that cannot run beside writers. */
  default void lock() {}

  /**
   * Builds the indexes, validates the constraints and takes the locks of all changes so far. More
   * may follow.
   */
  default void complete() {}
}
