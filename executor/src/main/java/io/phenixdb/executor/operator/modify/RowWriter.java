package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The destination of a modification's row changes. Confined to the statement's thread. */
interface RowWriter {

  /** Inserts rows, and returns their ids; none for a foreign table. */
  long[] insert(TableDefinition table, Batch rows);

  /**
   * Replaces rows.
   *
   * @param rows the whole new rows, one for each of {@code rowIds}
   * @param changed ordinals of the columns that may differ, or null for all
   * @return the ids of the new versions
   */
  long[] update(TableDefinition table, long[] rowIds, Batch rows, @Nullable BitSet changed);

  /** Deletes rows. */
  void delete(TableDefinition table, long[] rowIds);

  /** Fires the BEFORE triggers of an update, which may delete rows from their old partitions. */
  default Triggers.Passed beforeUpdate(Triggers.Change change, long[] rowIds, Batch rows) {
    return triggers()
        .update(change, rowIds, rows, rowId -> delete(change.table(), new long[] {rowId}));
  }

  /** As {@link #update}, for the rows that have passed {@link #beforeUpdate}. */
  default long[] replace(
      TableDefinition table, long[] rowIds, Triggers.Passed passed, @Nullable BitSet changed) {
    return passed.removed()
        ? insert(table, passed.rows())
        : update(table, rowIds, passed.rows(), changed);
  }

  /** The triggers of the statement. */
  Triggers triggers();

  /** The rows of a table that the users of this writer have changed. */
  RowIdTracker touched(TableDefinition table);
}
