package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.ShardDirectory;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads single rows, outside of transactions, from the shard that their key selects. Keys of shards
 * that another node leads are left undecided.
 */
final class RoutedPointReader implements PointReader {
  private final ShardDirectory shards;
  private final Router router;
  private final List<Integer> keyColumns;
  private final IntFunction<@Nullable PointReader> ofShard;
  private final @Nullable PointReader[] readers;

  /** Of shard 0, which every node has; it is outdated when the node reopens its database. */
  private final PointReader home;

  private PointReader last;

  private RoutedPointReader(
      ShardDirectory shards,
      Router router,
      List<Integer> keyColumns,
      IntFunction<@Nullable PointReader> ofShard,
      PointReader home) {
    this.shards = shards;
    this.router = router;
    this.keyColumns = keyColumns;
    this.ofShard = ofShard;
    this.readers = new PointReader[router.lastShard() + 1];
    this.home = home;
    this.last = home;
  }

  /** A reader, or null if the table has none for the key. */
  static @Nullable PointReader of(
      ShardDirectory shards,
      Router router,
      List<Integer> keyColumns,
      IntFunction<@Nullable PointReader> ofShard) {
    return ofShard.apply(0) instanceof PointReader home
        ? new RoutedPointReader(shards, router, keyColumns, ofShard, home)
        : null;
  }

  @Override
  public boolean isOutdated() {
    return home.isOutdated() || last.isOutdated();
  }

  @Override
  public Tier foundTier() {
    return last.foundTier();
  }

  @Override
  public int read(@Nullable Transaction transaction, long key, @Nullable ColumnVector[] columns) {
    DataType type = router.table().columns().get(keyColumns.getFirst()).type();
    return transaction == null && route(new LongColumn(type, new long[] {key}, null, 1))
        ? last.read(null, key, columns)
        : UNDECIDED;
  }

  @Override
  public int read(
      @Nullable Transaction transaction, ColumnVector[] key, @Nullable ColumnVector[] columns) {
    return transaction == null && route(key) ? last.read(null, key, columns) : UNDECIDED;
  }

  /** Makes the reader of a key's shard the last one, if this node can serve it. */
  private boolean route(ColumnVector... key) {
    int shard = router.shardsOf(keyColumns, key, 0)[0];
    if (!shards.servesNewest(shard)) {
      return false;
    }
    if (!(readers[shard] instanceof PointReader known) || known.isOutdated()) {
      readers[shard] = ofShard.apply(shard);
    }
    last = requireNonNullElse(readers[shard], home);
    return readers[shard] != null;
  }
}
