package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.CommitValidator.Party;
import io.phenixdb.storage.transaction.ForeignKeys.Reference;
import io.phenixdb.storage.transaction.TableWriteSet.StandingRows;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks both sides of foreign keys at a commit, where the other side has changed since the
 * snapshot. Used under the locks of all parties' sequencers.
 *
 * @param state of the engine that the transaction writes to
 * @param parties the engines that may hold the other side
 */
record ReferenceValidation(
    DatabaseState state, EngineTransaction transaction, List<Party> parties) {
  /** Checks what was written to one table (23503). */
  void check(TableWriteSet own, TableDefinition table) {
    WriteSet writes = transaction.writeSet();
    if (own.standingCount() > 0) {
      for (Reference reference : ForeignKeys.of(writes.catalog(), table)) {
        if (contended(reference.parent())) {
          checkParentsStand(reference, own);
        }
      }
    }
    if (own.removesKeys()) {
      for (Reference reference : ForeignKeys.to(state.published().catalog(), table)) {
        TableDefinition child = reference.child();
        if (!child.equals(writes.base().table(child.id())) || contended(child)) {
          checkNoChildren(reference, own);
        }
      }
    }
  }

  private boolean contended(TableDefinition table) {
    return any(party -> party.contended(table.id()));
  }

  private boolean any(Predicate<Party> condition) {
    for (Party party : parties) {
      if (condition.test(party)) {
        return true;
      }
    }
    return false;
  }

  private void checkParentsStand(Reference reference, TableWriteSet own) {
    long parentId = reference.parent().id();
    KeyProbe probe = new KeyProbe(reference.parent(), reference.parentKey().columns());
    for (int i = 0; i < own.chunkCount(); i++) {
      StandingRows rows = own.standingRows(i, reference.child());
      if (rows == null) {
        continue;
      }
      ColumnVector[] columns =
          UniqueKeys.keyColumns(TransactionReader.columns(rows.rows()), reference.key().columns());
      ColumnVector[] key = reference.inParentOrder(columns);
      for (int at = 0; at < rows.rows().size(); at++) {
        int row = at;
        // No commit in flight removes keys here, but one may be replacing the row at this moment.
        if (!ForeignKeys.anyNull(columns, row)
            && !any(party -> party.expects(parentId, probe, key, row))
            && !any(party -> party.stands(parentId, probe, key, row))) {
          throw reference.missing(columns, row);
        }
      }
    }
  }

  private void checkNoChildren(Reference reference, TableWriteSet own) {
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
        ColumnVector[] key = reference.inParentOrder(columns);
        if (!any(party -> party.stands(own.tableId(), parentProbe, key, 0))
            && any(party -> party.stands(reference.child().id(), childProbe, columns, 0))) {
          throw reference.stillUsed(columns, 0);
        }
      }
    }
  }
}
