package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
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
    return new Lookup(transaction.reader(table), new KeyProbe(table, ordinals));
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

  private record Lookup(TransactionReader reader, KeyProbe probe) implements KeyLookup {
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
