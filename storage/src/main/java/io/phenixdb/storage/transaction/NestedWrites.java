package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the cases in which a statement cannot continue with its snapshot after a routine has
 * written under a newer one. They raise 40001, so the statement runs again. Confined to the
 * transaction's thread.
 */
final class NestedWrites {
  private final WriteSet writes;
  private final DatabaseState state;

  /** By table, the commit timestamp of the newest row version that the transaction has ended. */
  private final Map<Long, Long> newestEnded = new HashMap<>();

  private int examined;
  private long newestSnapshot;
  private CatalogVersion newestCatalog;

  NestedWrites(WriteSet writes, DatabaseState state) {
    this.writes = writes;
    this.state = state;
    this.newestCatalog = writes.base();
  }

  /** Notes what has been written, before the transaction leaves a snapshot for an older one. */
  void leave(long snapshot) {
    if (snapshot > newestSnapshot) {
      newestSnapshot = snapshot;
      newestCatalog = writes.base();
    }
    for (; examined < writes.position(); examined++) {
      if (writes.operation(examined) instanceof WriteSet.Operation.Ended ended
          && state.table(ended.table().tableId()) instanceof TableStore store) {
        Arrays.stream(ended.rowIds())
            .filter(rowId -> rowId > 0)
            .map(store::begin)
            .max()
            .ifPresent(begin -> newestEnded.merge(store.tableId(), begin, Math::max));
      }
    }
  }

  void rollbackTo(int position) {
    examined = Math.min(examined, position);
  }

  /** Whether the transaction has had a newer snapshot than this one. */
  boolean isAheadOf(long snapshot) {
    return snapshot < newestSnapshot;
  }

  /**
   * A new scan would return a row twice: as the snapshot has it, and as the routine has left it.
   */
  void requireReadable(TableDefinition table, long snapshot) {
    if (isAheadOf(snapshot) && newestEnded.getOrDefault(table.id(), 0L) > snapshot) {
      throw CommitValidator.conflict("a row of table " + table.name());
    }
  }

  /** The routine may have locked the table, and checked only its own plan against the lock. */
  void requireWritable(TableDefinition table, long snapshot) {
    if (isAheadOf(snapshot)
        && newestCatalog != writes.base()
        && writes.base().table(table.id()) instanceof TableDefinition known
        && !WriteRules.stillHold(known, newestCatalog.table(table.id()))) {
      throw CommitValidator.conflict("the definition of table " + table.name());
    }
  }
}
