package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Merges the nearest rows of the shards' vector indexes. An approximate search without a filter
 * asks only the nearest shards of a table that is distributed by the indexed vectors.
 */
final class ShardedVectorReader implements VectorReader {
  private static final int EXACT = 100;

  private final VectorIndexDefinition index;
  private final Router router;
  private final IntFunction<VectorReader> readers;
  private final ShardFilters filters = new ShardFilters();

  ShardedVectorReader(
      VectorIndexDefinition index, Router router, IntFunction<VectorReader> readers) {
    this.index = index;
    this.router = router;
    this.readers = readers;
  }

  @Override
  public VectorMatches nearest(
      float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter) {
    int accuracy = accuracyPercent == 0 ? index.targetAccuracyPercent() : accuracyPercent;
    CellIndex cells =
        filter == null && accuracy > 0 && accuracy < EXACT ? router.settledCells() : null;
    if (cells != null
        && router.key().contains(index.column())
        && cells.serves(index.distance(), query, k)) {
      return fromNearestShards(cells, query, k, accuracy);
    }
    BestRows found = new BestRows();
    for (int shard : router.shards()) {
      found.add(
          shard,
          readers.apply(shard).nearest(query, k, accuracyPercent, filters.on(shard, filter)));
    }
    return found.nearest(k);
  }

  private VectorMatches fromNearestShards(CellIndex cells, float[] query, int k, int accuracy) {
    int wanted = cells.cells().shardsFor(accuracy);
    int[] order = cells.shardsByDistance(query, 0);
    BestRows found = new BestRows();
    for (int i = 0; i < order.length && (i < wanted || found.size() < k); i++) {
      found.add(
          order[i],
          readers.apply(order[i]).nearest(query, k, Math.ceilDiv(accuracy + EXACT, 2), null));
    }
    return found.nearest(k);
  }

  @Override
  public @Nullable VectorMatches nearestAsking(
      float[] query, int k, int accuracyPercent, BatchFilter filter) {
    BestRows found = new BestRows();
    for (int shard : router.shards()) {
      VectorMatches matches =
          readers
              .apply(shard)
              .nearestAsking(query, k, accuracyPercent, ShardFilters.on(shard, filter));
      if (matches == null) {
        return null;
      }
      found.add(shard, matches);
    }
    return found.nearest(k);
  }

  @Override
  public VectorMatches within(float[] query, double radius, @Nullable RowIdSet filter) {
    BestRows found = new BestRows();
    for (int shard : router.shards()) {
      found.add(shard, readers.apply(shard).within(query, radius, filters.on(shard, filter)));
    }
    return found.nearest(Integer.MAX_VALUE);
  }
}
