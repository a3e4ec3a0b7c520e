package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.key.KeyEncoder;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.ForeignKeys.Reference;
import io.phenixdb.storage.transaction.TableWriteSet.StandingRows;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a transaction may commit against what others have committed since its snapshot.
 * Called under the sequencer's lock, before anything is logged; nothing is validated afterwards.
 *
 * <p>Commits in flight (logged, not yet applied) count as committed; they are asked before the
 * committed state ({@link WritesInFlight}). What cannot be looked up there - the rows that refer to
 * a removed key, a referenced key that may be removed, tables read by a serializable transaction,
 * changed definitions - makes the sequencer apply them first.
 */
final class CommitValidator {
  private final DatabaseState state;
  private final WritesInFlight inFlight;
  private final LockRules lockRules;
  private final Runnable drain;
  private final KeyEncoder encoder = new KeyEncoder();

  /**
   * A validator over the commits in flight.
   *
   * @param drain applies all commits in flight, and empties {@code inFlight}
   */
  CommitValidator(
      DatabaseState state, WritesInFlight inFlight, LockRules lockRules, Runnable drain) {
    this.state = state;
    this.inFlight = inFlight;
    this.lockRules = lockRules;
    this.drain = drain;
  }

  /**
   * Checks a transaction.
   *
   * @throws DatabaseException 40001, 23505, 23503
   */
  void validate(EngineTransaction transaction) {
    WriteSet writes = transaction.writeSet();
    if (mustDrain(transaction)) {
      drain.run();
    }
    lockRules.check(transaction);
    CatalogVersion latest = state.published().catalog();
    if (writes.hasCatalogChanges()) {
      checkDefinitions(transaction, latest);
      if (FollowerRules.concernOthers(writes, latest)) {
        throw conflict("what a continuous aggregate reads");
      }
      new StaleSpans(transaction).committing(tableId -> contended(tableId, transaction));
    }
    transaction
        .reads()
        .forEach((tableId, reads) -> {
          if (contended(tableId, transaction) && changed(tableId, reads, transaction)) {
            throw conflict("what it has read");
          }
        });
    for (TableWriteSet own : writes.tables()) {
      TableDefinition table = writes.catalog().table(own.tableId());
      if (own.untouched() || table == null) {
        continue;
      }
      TableDefinition base = own.base();
      if (base != null && !base.equals(latest.table(own.tableId()))) {
        throw conflict("the definition of table " + base.name());
      }
      if (!writes
          .base()
          .constraintIndexesOf(table.id())
          .equals(latest.constraintIndexesOf(table.id()))) {
        throw conflict("the constraints of table " + table.name());
      }
      if (!FollowerRules.wereKnown(own, latest)) {
        throw conflict("the continuous aggregates of table " + table.name());
      }
      if (contended(own.tableId(), transaction)) {
        checkEnded(own, table);
        if (own.hasNewKeys()) {
          checkKeys(own, table);
        }
        if (PeriodKeys.areOn(table)) {
          PeriodKeys.validate(state, own, table);
        }
        Exclusions.validate(state, transaction, own, table);
      }
      if (transaction.enforcesForeignKeys()) {
        checkReferences(own, table, transaction);
      }
    }
  }

  /** Whether others have changed what a serializable transaction has read. */
  private boolean changed(long tableId, TableReads reads, EngineTransaction transaction) {
    TableStore store = state.table(tableId);
    return reads.everything()
        || store == null
        || store.anyChangeSince(transaction.firstSnapshot(), reads::contains);
  }

  private static DatabaseException conflict(String what) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a concurrent transaction has changed " + what + "; run the transaction again");
  }

  /** Whether what is in flight concerns more than keys and rows of the written tables. */
  private boolean mustDrain(EngineTransaction transaction) {
    if (inFlight.isEmpty()) {
      return false;
    }
    WriteSet writes = transaction.writeSet();
    if (writes.hasCatalogChanges() || inFlight.changeCatalog()) {
      return true;
    }
    Set<Long> concerned = new HashSet<>(transaction.reads().keySet());
    for (LockStrength strength : LockStrength.values()) {
      transaction.locks().unwritten().of(strength).forEach(claim -> concerned.add(claim.tableId()));
    }
    for (TableWriteSet own : writes.tables()) {
      TableDefinition table = writes.catalog().table(own.tableId());
      if (table == null) {
        continue;
      }
      if (PeriodKeys.areOn(table) || !writes.catalog().constraintIndexesOf(table.id()).isEmpty()) {
        concerned.add(own.tableId());
      }
      for (ForeignKeyDefinition key : table.foreignKeys()) {
        if (own.standingCount() > 0 && inFlight.removeKeys(key.referencedTableId())) {
          return true;
        }
      }
      if (own.removesKeys()) {
        ForeignKeys.to(writes.catalog(), table)
            .forEach(reference -> concerned.add(reference.child().id()));
      }
    }
    return concerned.stream().anyMatch(inFlight::concern);
  }

  private boolean contended(long tableId, EngineTransaction transaction) {
    if (inFlight.concern(tableId)) {
      return true;
    }
    TableStore store = state.table(tableId);
    return store != null && store.lastCommitTimestamp() > transaction.firstSnapshot();
  }

  private void checkDefinitions(EngineTransaction transaction, CatalogVersion latest) {
    WriteSet writes = transaction.writeSet();
    CatalogVersion replayed = latest;
    for (CatalogChange change : writes.catalogChanges()) {
      if (change instanceof CatalogChange.AlterTable alter) {
        TableDefinition base = writes.base().table(alter.table().id());
        if (base != null
            && (!base.equals(latest.table(base.id())) || contended(base.id(), transaction))) {
          throw conflict("table " + base.name());
        }
      }
      if (change instanceof CatalogChange.CreateIndex create
          && create.index().constraint() != null
          && contended(create.index().tableId(), transaction)) {
        throw conflict("the rows of constraint " + create.index().name());
      }
      replayed = replayed.apply(change, 0);
    }
    if (latest != writes.base()) {
      // The private checks were made against an older catalog: new foreign keys may concern us.
      for (TableWriteSet own : writes.tables()) {
        TableDefinition before = writes.base().table(own.tableId());
        if (before != null && !before.equals(latest.table(own.tableId()))) {
          throw conflict("table " + before.name());
        }
      }
    }
  }

  private void checkEnded(TableWriteSet own, TableDefinition table) {
    TableStore store = state.table(own.tableId());
    for (long[] rowIds : own.endedRows()) {
      for (long rowId : rowIds) {
        if (inFlight.haveEnded(own.tableId(), rowId) || store == null || !store.standing(rowId)) {
          throw conflict("a row of table " + table.name());
        }
      }
    }
  }

  private void checkKeys(TableWriteSet own, TableDefinition table) {
    TableStore store = state.table(own.tableId());
    for (KeyDefinition definition : table.keys()) {
      KeyProbe probe = new KeyProbe(table, definition.columns());
      StoredIndex index = store == null ? null : store.keys().find(probe.columns);
      for (int i = 0; i < own.chunkCount(); i++) {
        StandingRows rows = own.standingRows(i, table);
        if (rows == null) {
          continue;
        }
        ColumnVector[] key =
            UniqueKeys.keyColumns(TransactionReader.columns(rows.rows()), definition.columns());
        for (int row = 0; row < rows.rows().size(); row++) {
          if (inFlight.bringKey(own.tableId(), probe, key, row, encoder)
              || takenByCommitted(store, index, own, key, row)) {
            throw UniqueKeys.violation(table, definition, key, row);
          }
        }
      }
    }
  }

  private boolean takenByCommitted(
      @Nullable TableStore store,
      @Nullable StoredIndex index,
      TableWriteSet own,
      ColumnVector[] key,
      int row) {
    return store != null
        && index != null
        && index.index().find(key, row, encoder, id -> store.standing(id) && !own.hasEnded(id))
            != 0;
  }

  /** Both sides of foreign keys, where the other side has changed since the snapshot. */
  private void checkReferences(
      TableWriteSet own, TableDefinition table, EngineTransaction transaction) {
    CatalogVersion catalog = transaction.writeSet().catalog();
    if (own.standingCount() > 0) {
      for (Reference reference : ForeignKeys.of(catalog, table)) {
        if (contended(reference.parent().id(), transaction)) {
          checkParentsStand(reference, own, transaction.writeSet());
        }
      }
    }
    if (own.removesKeys()) {
      CatalogVersion latest = state.published().catalog();
      for (Reference reference : ForeignKeys.to(latest, table)) {
        TableDefinition child = reference.child();
        boolean known = child.equals(transaction.writeSet().base().table(child.id()));
        if (!known || contended(child.id(), transaction)) {
          checkNoChildren(reference, own, transaction.writeSet());
        }
      }
    }
  }

  private void checkParentsStand(Reference reference, TableWriteSet own, WriteSet writes) {
    KeyProbe probe = new KeyProbe(reference.parent(), reference.parentKey().columns());
    for (int i = 0; i < own.chunkCount(); i++) {
      StandingRows rows = own.standingRows(i, reference.child());
      if (rows == null) {
        continue;
      }
      ColumnVector[] columns =
          UniqueKeys.keyColumns(TransactionReader.columns(rows.rows()), reference.key().columns());
      ColumnVector[] ordered = reference.inParentOrder(columns);
      for (int row = 0; row < rows.rows().size(); row++) {
        // No commit in flight removes keys here, but one may be replacing the row at this moment.
        if (!ForeignKeys.anyNull(columns, row)
            && !inFlight.bringKey(reference.parent().id(), probe, ordered, row, encoder)
            && !stands(reference.parent().id(), probe, ordered, row, writes)) {
          throw reference.missing(columns, row);
        }
      }
    }
  }

  /** Whether a row with the key will stand once these writes are committed. */
  private boolean stands(
      long tableId, KeyProbe probe, ColumnVector[] key, int row, WriteSet writes) {
    TableWriteSet own = writes.find(tableId);
    if (own != null && own.find(probe.columns, key, row, encoder) != 0) {
      return true;
    }
    TableStore store = state.table(tableId);
    StoredIndex index = store == null ? null : store.keys().find(probe.columns);
    return store != null
        && index != null
        && index
                .index()
                .find(
                    key,
                    row,
                    encoder,
                    id -> store.standing(id) && (own == null || !own.hasEnded(id)))
            != 0;
  }

  private void checkNoChildren(Reference reference, TableWriteSet own, WriteSet writes) {
    TableStore store = state.table(own.tableId());
    if (store == null) {
      return;
    }
    KeyProbe parentProbe = new KeyProbe(reference.parent(), reference.parentKey().columns());
    KeyProbe childProbe = new KeyProbe(reference.child(), reference.key().columns());
    ColumnSelection referenced =
        ColumnSelection.of(
            reference.parent(),
            reference.key().referencedColumns().stream().mapToInt(Integer::intValue).toArray());
    for (long[] ended : own.endedRows()) {
      for (long rowId : ended) {
        TableStore.Place place = store.place(rowId);
        Batch row =
            referenced.gather(
                new RowBlock[] {place.block()}, new int[] {place.offset()}, new long[] {rowId}, 1);
        ColumnVector[] columns = TransactionReader.columns(row);
        if (!stands(own.tableId(), parentProbe, reference.inParentOrder(columns), 0, writes)
            && stands(reference.child().id(), childProbe, columns, 0, writes)) {
          throw reference.stillUsed(columns, 0);
        }
      }
    }
  }
}
