package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.PointReader;
import java.util.List;

/**
 * A lookup of single rows by key, in the form in which another node can run it.
 *
 * @param catalogVersion by which the keys were routed; a shard with another one declines
 * @param keyColumns the ordinals of the key
 * @param columns the ordinals of the result
 */
public record PointLookup(
    long catalogVersion, long tableId, List<Integer> keyColumns, List<Integer> columns) {
  /**
   * The result for one key.
   *
   * @param position of the row in {@code rows}, or {@link PointReader#ABSENT}
   */
  public record Found(Batch rows, int position, Tier tier) {}
}
