package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.state.DatabaseState;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A transaction's reader for each table. Confined to the transaction's thread. */
final class TransactionReaders {
  private final EngineTransaction transaction;
  private final DatabaseState state;

  /** The reader of the first table, so that a transaction on one table needs no map. */
  private @Nullable TransactionReader first;

  private Map<Long, TransactionReader> others = Map.of();

  TransactionReaders(EngineTransaction transaction, DatabaseState state) {
    this.transaction = transaction;
    this.state = state;
  }

  /** The reader for a definition of a table. */
  TransactionReader of(TableDefinition table) {
    TransactionReader reader = first;
    boolean isFirst = reader == null || reader.table().id() == table.id();
    if (!isFirst) {
      reader = others.get(table.id());
    }
    if (reader == null || reader.table() != table) {
      reader = new TransactionReader(transaction, table, state.table(table.id()));
      if (isFirst) {
        first = reader;
      } else {
        others = others.isEmpty() ? new HashMap<>() : others;
        others.put(table.id(), reader);
      }
    }
    return reader;
  }

  /** Forgets all readers. */
  void clear() {
    first = null;
    others = Map.of();
  }
}
