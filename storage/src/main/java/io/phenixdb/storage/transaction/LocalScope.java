package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.List;

/** The rows of one engine, as the constraints of a transaction see them. */
record LocalScope(EngineTransaction transaction) implements ConstraintScope {
  @Override
  public TableReader reader(TableDefinition table) {
    return transaction.reader(table);
  }

  @Override
  public KeyLookup lookup(TableDefinition table, List<Integer> ordinals) {
    return new Lookup(transaction.reader(table), new KeyProbe(table, ordinals));
  }

  private record Lookup(TransactionReader reader, KeyProbe probe) implements KeyLookup {
    @Override
    public long find(ColumnVector[] key, int row) {
      return reader.find(probe, key, row);
    }

    @Override
    public long[] findAll(ColumnVector[] key, int row) {
      return reader.findAll(probe, key, row);
    }
  }
}
