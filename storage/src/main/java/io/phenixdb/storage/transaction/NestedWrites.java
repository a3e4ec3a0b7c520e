package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;

/**
 * Finds out whether a statement cannot continue with its snapshot after a routine has written under
 * a newer one. That raises 40001, so the statement runs again. Confined to the transaction's
 * thread.
 */
final class NestedWrites {
  private final WriteSet writes;
  private long newestSnapshot;
  private CatalogVersion newestCatalog;

  NestedWrites(WriteSet writes) {
    this.writes = writes;
    this.newestCatalog = writes.base();
  }

  /**
   * Notes the definitions that a routine has seen, before the transaction leaves a snapshot for an
   * older one.
   */
  void leave(long snapshot) {
    if (snapshot > newestSnapshot) {
      newestSnapshot = snapshot;
      newestCatalog = writes.base();
    }
  }

  /** Whether the transaction has had a newer snapshot than this one. */
  boolean isAheadOf(long snapshot) {
    return snapshot < newestSnapshot;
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
