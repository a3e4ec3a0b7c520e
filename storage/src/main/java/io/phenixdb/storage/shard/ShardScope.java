package io.phenixdb.storage.shard;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.read.ShardRowIds;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.transaction.ConstraintScope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of all shards, as the constraints of one branch see them.
 *
 * @param shard of the branch
 */
record ShardScope(ShardedTransaction transaction, int shard) implements ConstraintScope {
  private Router router(TableDefinition table) {
    return transaction.routing().relyingOn(table);
  }

  private ConstraintScope consult(int other) {
    return transaction.branches().on(other).consult();
  }

  @Override
  public TableReader reader(TableDefinition table) {
    return new ShardedTableReader(router(table), other -> consult(other).reader(table));
  }

  @Override
  public KeyLookup lookup(TableDefinition table, List<Integer> ordinals) {
    return new Lookup(router(table), ordinals, this);
  }

  @Override
  public long rowId(long localRowId) {
    return ShardRowIds.global(shard, localRowId);
  }

  @Override
  public boolean isColocated(TableDefinition table, List<Integer> ordinals) {
    Router router = transaction.routing().of(table);
    return router.isAtHome() || router.isDeterminedBy(ordinals);
  }

  @Override
  public boolean isCopy(TableDefinition table) {
    return shard > 0 && transaction.routing().of(table).isReplicated();
  }

  private static final class Lookup implements KeyLookup {
    private final Router router;
    private final List<Integer> ordinals;
    private final ShardScope scope;
    private final Map<Integer, KeyLookup> lookups = new HashMap<>();

    Lookup(Router router, List<Integer> ordinals, ShardScope scope) {
      this.router = router;
      this.ordinals = ordinals;
      this.scope = scope;
    }

    private KeyLookup on(int shard) {
      return lookups.computeIfAbsent(
          shard, _ -> scope.consult(shard).lookup(router.table(), ordinals));
    }

    /** It consults every shard that may have the key: by the commit, the row may be in another. */
    @Override
    public long find(ColumnVector[] key, int row) {
      long found = 0;
      for (int shard :
          router.isReplicated() ? new int[] {scope.shard()} : router.shardsOf(ordinals, key, row)) {
        KeyLookup lookup = on(shard);
        found = found == 0 ? ShardRowIds.global(shard, lookup.find(key, row)) : found;
      }
      return found;
    }

    @Override
    public long[] findAll(ColumnVector[] key, int row) {
      return ShardedTableReader.gather(
          router.shardsOf(ordinals, key, row), shard -> on(shard).findAll(key, row));
    }
  }
}
