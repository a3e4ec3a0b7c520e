package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.ChangeScope;
import io.phenixdb.storage.transaction.ShardAccess;
import java.util.Map;

/** The scope of a schema change in a database with shards. */
record ShardedChange(ShardedTransaction transaction, ShardedWrites writes, ShardAccess access)
    implements ChangeScope {
  private Branches branches() {
    return transaction.branches();
  }

  @Override
  public void readNewest(Runnable work) {
    branches().readNewest(transaction.routing()::validate, work);
  }

  @Override
  public void adopt(Runnable adoption) {
    writes.changeCatalog(adoption);
  }

  private boolean isReplicated(TableDefinition table) {
    return transaction.routing().of(table).isReplicated();
  }

  /** Copies are found by the committed primary key, and must be committed themselves. */
  @Override
  public boolean findsCopies(TableDefinition table) {
    return !isReplicated(table)
        || (transaction.committedCatalog().table(table.id()) instanceof TableDefinition committed
            && committed.primaryKey() != null
            && !transaction.hasRowsOf(table.id()));
  }

  @Override
  public Map<Integer, long[]> copiesOf(TableDefinition table, long[] rowIds) {
    if (!isReplicated(table)) {
      return Map.of();
    }
    TableDefinition committed = requireNonNull(transaction.committedCatalog().table(table.id()));
    return new ReplicatedWrites(branches(), transaction.routing().of(committed)).copiesOf(rowIds);
  }

  @Override
  public void orderWriters() {
    access.orderWriters();
  }
}
