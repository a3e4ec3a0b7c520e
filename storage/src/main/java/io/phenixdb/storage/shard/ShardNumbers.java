package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the shards of a table's rows, where row ids only name their groups. Confined to a thread.
 */
public final class ShardNumbers {
  private final ShardLayout layout;
  private final List<DataType> keyTypes;
  private final KeyEncoder encoder = new KeyEncoder();
  private final Map<Integer, int[]> shardsByGroup = new HashMap<>();

  /** The numbers for the rows of a partitioned table. */
  public ShardNumbers(Catalog catalog, long tableId) {
    TableDefinition table = requireNonNull(catalog.table(tableId));
    this.layout = catalog.sharding().layout();
    this.keyTypes =
        Arrays.stream(requireNonNull(catalog.sharding().of(tableId)).ordinals(table))
            .mapToObj(ordinal -> table.columns().get(ordinal).type())
            .toList();
  }

  /**
   * The shard of a row; 0 until it has left shard 0.
   *
   * @param key the columns of a hashed distribution key; none for a table that is distributed by
   *     similarity, whose rows belong to the shards of their group in turn
   */
  public int of(long rowId, ColumnVector[] key, int row) {
    int group = ShardRowIds.shard(rowId);
    if (group == 0) {
      return 0;
    }
    if (key.length == keyTypes.size()) {
      var _ = encoder.encode(keyTypes, key, row);
      return layout.shards().ownerAt(Router.position(encoder.before()));
    }
    int[] shards = shardsByGroup.computeIfAbsent(group, layout::shardsIn);
    return shards.length == 0
        ? layout.shards().ownerAt(0)
        : shards[Math.floorMod(ShardRowIds.local(rowId), shards.length)];
  }
}
