package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.shard.ShardCoordinator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The shards behind a {@link ShardedEngine}: all in this process, or spread over a cluster.
 * Thread-safe.
 */
interface ShardSet {
  ShardControl control();

  ShardCoordinator coordinator();

  FeedSources feeds();

  /** The engines in this process, shard 0 first. */
  List<StorageDatabase> engines();

  /** The engine of a shard in this process, or null. */
  @Nullable StorageDatabase engine(int shard);

  /** Has a shard's leader do something that may be repeated. */
  void runOn(int shard, Consumer<ShardEngine> work);

  /** Statistics of each shard that is available, shard 0 first. */
  <T> List<T> report(Function<ShardEngine, T> statistics);

  /** About how many rows a table has on all shards. It is cheap enough for planning. */
  long rowCount(long tableId);

  /** Removes the drained groups, unless the layout has changed. */
  void removeDrained(ShardLayout layout);

  /** Checkpoints the engines in this process. */
  void checkpoint();

  /** Backs up all shards as of one moment. */
  BackupReport backup(String location, BackupProgress progress);

  /** What makes branches of all shards as of one moment. */
  BranchSource branches();

  /** Closes all engines. */
  void close();
}
