package io.phenixdb.storage.shard;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translates the filters of a search to the row ids of each shard. Confined to one thread. */
final class ShardFilters {
  private @Nullable RowIdSet whole;
  private Map<Integer, RowIdSet> parts = Map.of();

  /** A shard's rows of a set; null for null. The set that was split last is remembered. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable RowIdSet on(int shard, @Nullable RowIdSet filter) {
    if (filter == null) {
      return null;
    }
    if (filter != whole) {
      whole = filter;
      parts = ShardRowIds.split(filter);
    }
    return parts.getOrDefault(shard, new RowIdSet());
  }

  /** A filter that is asked about one shard's rows. */
  static BatchFilter on(int shard, BatchFilter filter) {
    return new BatchFilter() {
      @Override
      public int accepted(long[] rowIds, int count, int[] positions) {
        return filter.accepted(ShardRowIds.global(shard, rowIds, count), count, positions);
      }

      @Override
      public double share() {
        return filter.share();
      }
    };
  }
}
