package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.report.ShardInfo;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;

/** The shards of an engine whose shared log cannot host any. */
final class NoShards implements ShardControl {
  /** Closes a database with shards that was opened as a node, and raises 0A000. */
  static void require(StorageDatabase node) {
    if (node.catalog().sharding().hasShards()) {
      node.close();
      throw refusal();
    }
  }

  private static DatabaseException refusal() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "the shared log of this database does not support shards");
  }

  @Override
  public void add(int count) {
    throw refusal();
  }

  @Override
  public void split(int shard) {
    throw refusal();
  }

  @Override
  public void merge(int one, int other) {
    throw refusal();
  }

  @Override
  public void setGroups(int count) {
    throw refusal();
  }

  @Override
  public void rebalance(Progress progress) {}

  @Override
  public List<ShardInfo> list() {
    return List.of();
  }

  @Override
  public List<ShardMove> moves() {
    return List.of();
  }
}
