package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.effects.CommitEffects;
import io.phenixdb.storage.effects.TableEffects;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a distributed transaction on one shard. Its row ids are local. Confined to the
 * transaction's thread.
 */
public final class Branch {
  private static final BitSet NO_COLUMNS = new BitSet();

  private final int shard;
  private final EngineTransaction local;
  private boolean consulted;
  private List<TableEffects> committed = List.of();

  Branch(int shard, EngineTransaction local) {
    this.shard = shard;
    this.local = local;
  }

  /** The number of the shard. */
  public int shard() {
    return shard;
  }

  /**
   * Reads and writes the shard. {@link Branches} does all that concerns the transaction as a whole.
   */
  public Transaction transaction() {
    return local;
  }

  void setEffects(CommitEffects effects) {
    committed = effects.tables();
  }

  /** The ids that the new rows of a table have on this shard, after the commit. */
  public LongStream committedRowIds(TableDefinition table) {
    return committed.stream()
        .filter(effects -> effects.tableId() == table.id())
        .flatMap(effects -> effects.inserted().stream())
        .flatMapToLong(rows -> LongStream.of(rows.rowIds()));
  }

  EngineTransaction local() {
    return local;
  }

  /**
   * The shard's rows for a constraint. The shard then takes part in the commit, to check it again.
   */
  public ConstraintScope consult() {
    consulted = true;
    return new LocalScope(local);
  }

  /** Whether the shard takes part in the commit of a transaction that writes. */
  boolean participates() {
    return consulted
        || !local.writeSet().isEmpty()
        || !local.reads().isEmpty()
        || !local.locks().unwritten().isEmpty();
  }

  /** Makes the commit fail with 40001 if others have changed a table on this shard. */
  public void dependOn(TableDefinition table) {
    local.reads(table.id()).addAll();
  }

  /** The ids of the transaction's own rows of a table. */
  public long[] ownRowIds(TableDefinition table) {
    return local.ownRowIds(table.id());
  }

  /**
   * Appends row versions that were made on another shard, which also keeps their history.
   *
   * @param changed the columns whose constraints must be checked; null for all
   */
  public long[] receive(TableDefinition table, Batch rows, @Nullable BitSet changed) {
    local.checkWritable();
    return local.changes().receive(table, rows, changed);
  }

  /** Appends row versions whose constraints hold already. */
  public void receiveChecked(TableDefinition table, Batch rows) {
    long[] unused = receive(table, rows, NO_COLUMNS);
  }

  /** Ends row versions that go on in another shard. */
  public void release(TableDefinition table, long[] rowIds) {
    local.checkWritable();
    local.changes().release(table, rowIds);
  }

  /** Ends the copies of rows that shard 0 deletes or replaces. */
  public void releaseCopies(TableDefinition table, long[] rowIds, boolean removesKeys) {
    release(table, rowIds);
    if (removesKeys) {
      local.writeSet().table(table.id()).markKeysRemoved();
    }
  }

  /**
   * Checks the keys of new rows on another shard against the rows of this one.
   *
   * @param values one column for each column of the key
   * @throws io.phenixdb.storage.error.DatabaseException 23505
   */
  public void requireAbsent(TableDefinition table, KeyDefinition key, Batch values) {
    consulted = true;
    TransactionReader reader = local.reader(table);
    KeyProbe probe = new KeyProbe(table, key.columns());
    ColumnVector[] columns = TransactionReader.columns(values);
    int taken = reader.firstTaken(probe, columns, values.size());
    for (int row = 0; taken < 0 && local.hasRowsOf(table.id()) && row < values.size(); row++) {
      taken = reader.find(probe, columns, row) == 0 ? -1 : row;
    }
    if (taken >= 0) {
      throw UniqueKeys.violation(table, key, columns, taken);
    }
  }
}
