package io.phenixdb.storage.shard;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.ShardGroup;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Reads single rows, outside of transactions, from the shard that their key selects. */
final class RoutedPointReader implements PointReader {
  private final ShardGroup group;
  private final Router router;
  private final List<Integer> keyColumns;

  /** One for each of the router's shards. */
  private final List<PointReader> readers;

  private PointReader last;

  private RoutedPointReader(
      ShardGroup group, Router router, List<Integer> keyColumns, List<PointReader> readers) {
    this.group = group;
    this.router = router;
    this.keyColumns = keyColumns;
    this.readers = readers;
    this.last = readers.getFirst();
  }

  /** A reader, or null unless every shard has one. */
  static @Nullable PointReader of(
      ShardGroup group,
      Router router,
      List<Integer> keyColumns,
      IntFunction<@Nullable PointReader> ofShard) {
    List<PointReader> readers = new ArrayList<>();
    for (int shard : router.shards()) {
      PointReader reader = ofShard.apply(shard);
      if (reader == null) {
        return null;
      }
      readers.add(reader);
    }
    return new RoutedPointReader(group, router, keyColumns, readers);
  }

  @Override
  public boolean isOutdated() {
    return last.isOutdated();
  }

  @Override
  public Tier foundTier() {
    return last.foundTier();
  }

  @Override
  public int read(@Nullable Transaction transaction, long key, @Nullable ColumnVector[] columns) {
    DataType type = router.table().columns().get(keyColumns.getFirst()).type();
    return transaction != null
        ? UNDECIDED
        : route(new LongColumn(type, new long[] {key}, null, 1)).read(null, key, columns);
  }

  @Override
  public int read(
      @Nullable Transaction transaction, ColumnVector[] key, @Nullable ColumnVector[] columns) {
    return transaction != null ? UNDECIDED : route(key).read(null, key, columns);
  }

  private PointReader route(ColumnVector... key) {
    int shard = router.shardsOf(keyColumns, key, 0)[0];
    group.awaitNewest(shard);
    last = readers.get(shard - router.shards()[0]);
    return last;
  }
}
