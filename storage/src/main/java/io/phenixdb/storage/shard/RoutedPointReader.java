package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.transaction.PointLookup;
import io.phenixdb.storage.transaction.ShardDirectory;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Reads single rows, outside of transactions, from the shard that their key selects. */
final class RoutedPointReader implements PointReader {
  private final ShardDirectory shards;
  private final Router router;
  private final List<Integer> keyColumns;
  private final IntFunction<@Nullable PointReader> ofShard;
  private final @Nullable PointReader[] readers;

  /** Of shard 0, which every node has; it is outdated when the node reopens its database. */
  private final PointReader home;

  /** Null if other nodes must not be asked. */
  private final @Nullable PointLookup remote;

  private PointReader last;
  private @Nullable Tier remoteTier;

  private RoutedPointReader(
      ShardDirectory shards,
      Router router,
      List<Integer> keyColumns,
      @Nullable PointLookup remote,
      IntFunction<@Nullable PointReader> ofShard,
      PointReader home) {
    this.shards = shards;
    this.router = router;
    this.keyColumns = keyColumns;
    this.ofShard = ofShard;
    this.readers = new PointReader[router.lastShard() + 1];
    this.home = home;
    this.remote = remote;
    this.last = home;
  }

  /** A reader, or null if the table has none for the key. */
  static @Nullable PointReader of(
      ShardDirectory shards,
      Router router,
      List<Integer> keyColumns,
      @Nullable PointLookup remote,
      IntFunction<@Nullable PointReader> ofShard) {
    return ofShard.apply(0) instanceof PointReader home
        ? new RoutedPointReader(shards, router, keyColumns, remote, ofShard, home)
        : null;
  }

  @Override
  public boolean isOutdated() {
    return home.isOutdated() || last.isOutdated();
  }

  @Override
  public Tier foundTier() {
    return remoteTier != null ? remoteTier : last.foundTier();
  }

  @Override
  public int read(@Nullable Transaction transaction, long key, @Nullable ColumnVector[] columns) {
    DataType type = router.table().columns().get(keyColumns.getFirst()).type();
    if (transaction != null) {
      return UNDECIDED;
    }
    ColumnVector[] keys = {new LongColumn(type, new long[] {key}, null, 1)};
    int shard = router.shardsOf(keyColumns, keys, 0)[0];
    return isLocal(shard) ? last.read(null, key, columns) : readRemotely(shard, keys, columns);
  }

  @Override
  public int read(
      @Nullable Transaction transaction, ColumnVector[] key, @Nullable ColumnVector[] columns) {
    if (transaction != null) {
      return UNDECIDED;
    }
    int shard = router.shardsOf(keyColumns, key, 0)[0];
    return isLocal(shard) ? last.read(null, key, columns) : readRemotely(shard, key, columns);
  }

  private int readRemotely(int shard, ColumnVector[] key, @Nullable ColumnVector[] columns) {
    if (remote == null
        || !(shards.lookUpRemotely(shard, remote, key) instanceof PointLookup.Found found)) {
      return UNDECIDED;
    }
    if (found.position() >= 0) {
      Arrays.setAll(columns, found.rows()::column);
      remoteTier = found.tier();
    }
    return found.position();
  }

  /** Makes the reader of a shard the last one, if this node can serve it. */
  private boolean isLocal(int shard) {
    remoteTier = null;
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
