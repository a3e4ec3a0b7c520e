package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.Arrays;
import java.util.List;

/** The rows of one engine, as the constraints of a transaction see them. */
record LocalScope(EngineTransaction transaction) implements ConstraintScope, ConstraintRows {
  @Override
  public ConstraintRows rows() {
    return this;
  }

  @Override
  public TableReader reader(TableDefinition table) {
    return transaction.reader(table);
  }

  @Override
  public KeyLookup lookup(TableDefinition table, List<Integer> ordinals) {
    return new Lookup(
        transaction, ordinals, transaction.reader(table), new KeyProbe(table, ordinals));
  }

  @Override
  public Batch applyRules(RowRules.Change change, Batch rows) {
    return transaction.rowRules().apply(transaction, change, rows);
  }

  @Override
  public void update(RowRules.Change change, long[] rowIds, Batch rows) {
    transaction.rowRules().update(transaction, change, rowIds, rows);
  }

  @Override
  public void delete(TableDefinition table, long[] rowIds) {
    transaction.rowRules().delete(transaction, table, rowIds);
  }

  private record Lookup(
      EngineTransaction transaction,
      List<Integer> ordinals,
      TransactionReader reader,
      KeyProbe probe)
      implements KeyLookup {
    @Override
    public long[] shareParents(Batch keys) {
      LatestRows parents = new LatestRows(transaction, reader, probe);
      ColumnVector[] key = TransactionReader.columns(keys);
      long[] found = new long[keys.size()];
      for (int row = 0; row < found.length; row++) {
        found[row] =
            repeatsPrevious(key, row)
                ? found[row - 1]
                : transaction.keyShares().shareParent(parents, ordinals, key, row);
      }
      return found;
    }

    private static boolean repeatsPrevious(ColumnVector[] key, int row) {
      for (ColumnVector column : key) {
        if (row == 0 || !SameValues.at(column, row, column, row - 1)) {
          return false;
        }
      }
      return true;
    }

    @Override
    public long[][] findChildren(Batch keys, boolean changes) {
      LatestRows children = new LatestRows(transaction, reader, probe);
      ColumnVector[] key = TransactionReader.columns(keys);
      long[][] found = new long[keys.size()][];
      for (int row = 0; row < found.length; row++) {
        found[row] = changes ? children.findAll(key, row) : awaitDeleters(children, key, row);
        // A transaction that keeps its snapshot must not see orphans in it either.
        boolean needsSnapshot =
            changes
                || transaction.isolation() == IsolationLevel.SERIALIZABLE
                || (found[row].length == 0 && !transaction.actsOnLatestRows());
        if (needsSnapshot
            && children.hasChanged()
            && !Arrays.equals(found[row], reader.findAll(probe, key, row))) {
          long[] committed = Arrays.stream(found[row]).filter(rowId -> rowId > 0).toArray();
          if (changes
              && transaction
                  .actsOnLatestRows()) { // So that they stay as they are for the next run.
            transaction.schemaLocks().write(reader.table());
            transaction.rowLocks().lockForWrite(reader.table(), committed, committed.length, false);
          }
          throw transaction.rowLocks().changed(reader.table());
        }
      }
      return found;
    }

    /** The children of a key, once it is known that at least one stays or that none does. */
    private long[] awaitDeleters(LatestRows children, ColumnVector[] key, int row) {
      long[] found = children.findAll(key, row);
      while (found.length > 0 && found[0] > 0) {
        long first = found[0];
        boolean unused =
            transaction.locks().await(new Claim(reader.table().id(), first).keyRemoval());
        found = children.findAll(key, row);
        if (found.length > 0 && found[0] == first) {
          break;
        }
      }
      return found;
    }

    @Override
    public long[] find(Batch keys) {
      ColumnVector[] key = TransactionReader.columns(keys);
      long[] found = new long[keys.size()];
      Arrays.setAll(found, row -> reader.find(probe, key, row));
      return found;
    }

    @Override
    public long[][] findAll(Batch keys) {
      ColumnVector[] key = TransactionReader.columns(keys);
      long[][] found = new long[keys.size()][];
      Arrays.setAll(found, row -> reader.findAll(probe, key, row));
      return found;
    }
  }
}
