package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.transaction.ConstraintRows;
import io.phenixdb.storage.transaction.ConstraintScope;
import io.phenixdb.storage.transaction.KeyProbing;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows of all shards, as the constraints of one branch see them.
 *
 * @param shard of the branch
 * @param routers under the branch's catalog
 */
record ShardScope(
    int shard,
    ConstraintRows rows,
    Function<TableDefinition, Router> routers,
    @Nullable KeyProbing probing)
    implements ConstraintScope {
  @Override
  public long rowId(long localRowId) {
    return ShardRowIds.global(shard, localRowId);
  }

  @Override
  public boolean isColocated(TableDefinition table, List<Integer> ordinals) {
    Router router = routers.apply(table);
    return router.isAtHome() || router.isDeterminedBy(ordinals);
  }

  @Override
  public boolean isCopy(TableDefinition table) {
    return shard > 0 && routers.apply(table).isReplicated();
  }
}
