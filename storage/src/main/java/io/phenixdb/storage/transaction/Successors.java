package io.phenixdb.storage.transaction;

import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.function.ToLongFunction;

/**
 * Finds the new versions that a commit brings of rows, by the rows' ids. Meant for the few rows
 * that others wait for: it looks through the transaction's operations each time.
 */
final class Successors implements ToLongFunction<Claim> {
  /** Transactions with more operations are not looked through. */
  private static final int MAX_OPERATIONS = 1_000;

  private final WriteSet writes;
  private final CommitEffects effects;

  Successors(WriteSet writes, CommitEffects effects) {
    this.writes = writes;
    this.effects = effects;
  }

  /** The id of the row's new version once the commit is applied, or 0. */
  @Override
  public long applyAsLong(Claim row) {
    TableWriteSet own = writes.find(row.tableId());
    if (own == null || writes.position() > MAX_OPERATIONS) {
      return 0;
    }
    long version = row.rowId();
    for (int i = 0; i + 1 < writes.position(); i++) {
      if (writes.operation(i) instanceof Operation.Ended ended
          && ended.update()
          && ended.table() == own
          && writes.operation(i + 1) instanceof Operation.Inserted inserted
          && inserted.to() - inserted.from() == ended.rows().count()) {
        version = replaced(version, ended, inserted);
      }
    }
    return version < 0 && own.standing(TableWriteSet.ordinal(version))
        ? committedId(own, TableWriteSet.ordinal(version))
        : 0;
  }

  private static long replaced(long version, Operation.Ended ended, Operation.Inserted inserted) {
    long[] rowIds = ended.rowIds();
    for (int i = 0; i < rowIds.length; i++) {
      if (rowIds[i] == version) {
        return TableWriteSet.rowId(inserted.from() + i);
      }
    }
    return version;
  }

  /** The own rows that stand get their ids in their order. */
  private long committedId(TableWriteSet own, int ordinal) {
    int rank = 0;
    for (int earlier = 0; earlier < ordinal; earlier++) {
      rank += own.standing(earlier) ? 1 : 0;
    }
    for (TableEffects table : effects.tables()) {
      if (table.tableId() == own.tableId()) {
        for (InsertedRows rows : table.inserted()) {
          if (rank < rows.count()) {
            return rows.rowId(rank);
          }
          rank -= rows.count();
        }
      }
    }
    return 0;
  }
}
