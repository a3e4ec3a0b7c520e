package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.engine.report.ShardInfo;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.ShardCoordinator;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.ShardGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The open shards of one database, and how more are added. Thread-safe. */
final class Shards implements ShardControl, ShardSet {

  /** How often a change of the shard map is tried while others change the catalog. */
  private static final int ATTEMPTS = 10;

  private final StorageDatabase first;
  private final ShardFiles files;
  private final ShardGroup group;
  private final ShardCoordinator coordinator;
  private final RowMoves moves;

  /** Exclusive for changes of the list of shards; shared by backups and branches. */
  private final ReadWriteLock changing = new ReentrantReadWriteLock();

  private volatile List<StorageDatabase> engines;
  private boolean coordinating;

  Shards(StorageDatabase first) {
    this.first = first;
    this.files = new ShardFiles(first.parts());
    this.group = new ShardGroup(first.parts().transactions());
    this.coordinator = new ShardCoordinator(group);
    this.moves = new RowMoves(first, this);
    this.engines = List.of(first);
  }

  /** Opens the shards that the catalog names, and starts all engines. */
  void start() {
    int count = map().count();
    for (int shard = 1; shard <= count; shard++) {
      join(files.open(shard));
    }
    if (count > 0) {
      coordinate();
    }
    engines.forEach(this::start);
    if (first.parts().options().background() && first.parts().journal() != null) {
      first
          .background()
          .poll(
              "shard-feeds",
              1_000,
              first.state().snapshots().activity(),
              feeds()::releaseOldVersions);
    }
  }

  private void start(StorageDatabase engine) {
    engine.start(() -> engines.forEach(StorageDatabase::releaseLog));
  }

  /** The engines by the numbers of their shards; shard 0 alone in a database without shards. */
  @Override
  public List<StorageDatabase> engines() {
    return engines;
  }

  @Override
  public StorageDatabase engine(int shard) {
    return engines.get(shard);
  }

  @Override
  public ShardControl control() {
    return this;
  }

  @Override
  public void runOn(int shard, Consumer<ShardEngine> work) {
    work.accept(engine(shard));
  }

  @Override
  public <T> List<T> report(Function<ShardEngine, T> statistics) {
    return engines.stream().map(statistics).toList();
  }

  @Override
  public long rowCount(long tableId) {
    return engines.stream().mapToLong(engine -> engine.rowCount(tableId)).sum();
  }

  @Override
  public void checkpoint() {
    engines.forEach(StorageDatabase::checkpoint);
  }

  @Override
  public ShardCoordinator coordinator() {
    return coordinator;
  }

  @Override
  public GroupFeeds feeds() {
    return new GroupFeeds(group, this::engines);
  }

  private ShardMap map() {
    return first.catalog().sharding().map();
  }

  private void join(StorageDatabase shard) {
    group.add(shard.parts().transactions());
    engines = Stream.concat(engines.stream(), Stream.of(shard)).toList();
    first.parts().settings().sharedBy(engines.size());
  }

  private void coordinate() {
    if (coordinating) {
      return;
    }
    first.parts().transactions().coordinateBy(coordinator);
    coordinating = true;
    moves.start();
  }

  @Override
  public void add(int count) {
    remap(map -> map.adding(count), "ADD SHARDS " + count);
  }

  @Override
  public void split(int shard) {
    remap(map -> map.splitting(shard), "SPLIT SHARD " + shard);
  }

  @Override
  public void merge(int one, int other) {
    remap(map -> map.merging(one, other), "MERGE SHARDS " + one + ", " + other);
  }

  private void remap(UnaryOperator<ShardMap> change, String reason) {
    first.checkWritable();
    changing.writeLock().lock();
    try {
      // The logs of a commit that is in doubt may name the folders that this would replace.
      if (first.parts().sequencer().broken() instanceof DatabaseException broken) {
        throw broken;
      }
      CatalogChange.SetShardMap set = new CatalogChange.SetShardMap(change.apply(map()), reason);
      if (set.map().count() > ShardMap.MAX_SHARDS_PER_NODE) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "one process holds at most %s shards, not %s; more need a cluster"
                .formatted(ShardMap.MAX_SHARDS_PER_NODE, set.map().count()));
      }
      coordinate();
      for (int attempt = 1; !tryRemap(set, attempt == ATTEMPTS); attempt++) {
        closeAbove(map().count());
      }
      // From here on an older release refuses the directory for its manifest.
      first.parts().checkpointer().checkpoint();
    } catch (RuntimeException e) {
      closeAbove(map().count());
      throw e;
    } finally {
      changing.writeLock().unlock();
    }
  }

  /** Creates shards with the current catalog, and commits the map on the old and the new ones. */
  private boolean tryRemap(CatalogChange.SetShardMap set, boolean lastAttempt) {
    DatabaseState.Published start = first.state().published();
    for (int shard = engines.size(); shard <= set.map().count(); shard++) {
      join(files.create(shard, start));
      start(engines.getLast());
    }
    try (Transaction transaction = first.parts().transactions().beginUnrecorded(false)) {
      transaction.change(set);
      transaction.commit();
      return true;
    } catch (DatabaseException e) {
      if (e.state() != SqlState.SERIALIZATION_FAILURE || lastAttempt) {
        throw e;
      }
      return false;
    }
  }

  private void closeAbove(int shard) {
    List<StorageDatabase> all = engines;
    engines = List.copyOf(all.subList(0, shard + 1));
    group.removeAbove(shard);
    first.parts().settings().sharedBy(engines.size());
    all.subList(shard + 1, all.size()).forEach(ShardFiles::close);
  }

  @Override
  public void rebalance(Progress progress) {
    moves.finish(progress);
  }

  @Override
  public List<ShardInfo> list() {
    ShardMap map = map();
    List<ShardInfo> shards = new ArrayList<>();
    for (int shard = 0; map.count() > 0 && shard <= map.count(); shard++) {
      ShardUsage usage = LocalReplicas.usage(engines.get(shard));
      shards.add(
          new ShardInfo(
              shard, (double) map.positions(shard) / ShardMap.RING, usage.rows(), usage.bytes()));
    }
    return shards;
  }

  @Override
  public List<ShardMove> moves() {
    return moves.history();
  }

  @Override
  public BranchSource branches() {
    return new ShardBranches(group, this::engines, changing.readLock());
  }

  @Override
  public BackupReport backup(String location, BackupProgress progress) {
    changing.readLock().lock();
    try {
      return engines.size() == 1
          ? first.backup(location, progress)
          : new ShardedBackup(group, engines, progress).write(location);
    } finally {
      changing.readLock().unlock();
    }
  }

  /** Closes shard 0 last: its lock keeps other processes out of the whole directory. */
  @Override
  public void close() {
    try {
      if (engines.size() > 1) {
        first.background().close();
        Closing.learnFromLastReads(first.parts());
        engines.stream().skip(1).forEach(ShardFiles::close);
      }
    } finally {
      first.close();
    }
  }
}
