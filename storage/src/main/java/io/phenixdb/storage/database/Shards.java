package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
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
import org.jspecify.annotations.Nullable;

/** The open shards of one database, and how more are added. Thread-safe. */
final class Shards implements ShardControl, ShardSet {

  /** How often a change of the shard map is tried while others change the catalog. */
  private static final int ATTEMPTS = 10;

  private final StorageDatabase first;
  private final ShardFiles files;
  private final ShardGroup group;
  private final ShardCoordinator coordinator;
  private final RowMoves moves;

  /**
   * Exclusive for changes of the list of shards; shared by backups, branches and work on drained
   * groups.
   */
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
    int count = layout().groupCount();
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
  public @Nullable StorageDatabase engine(int shard) {
    List<StorageDatabase> all = engines;
    return shard < all.size() ? all.get(shard) : null;
  }

  @Override
  public ShardControl control() {
    return this;
  }

  @Override
  public void runOn(int shard, Consumer<ShardEngine> work) {
    // No snapshot protects a drained group from its removal.
    boolean drained = shard > layout().usedGroups();
    if (drained) {
      changing.readLock().lock();
    }
    try {
      if (engine(shard) instanceof StorageDatabase engine) {
        work.accept(engine);
      }
    } finally {
      if (drained) {
        changing.readLock().unlock();
      }
    }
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

  private ShardLayout layout() {
    return first.catalog().sharding().layout();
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
    spread(shards -> shards.adding(count), "ADD SHARDS " + count);
  }

  @Override
  public void split(int shard) {
    remap(
        layout -> layout.splitting(shard, target(setGroups())), "SPLIT SHARD " + shard, List.of());
  }

  @Override
  public void merge(int one, int other) {
    spread(shards -> shards.merging(one, other), "MERGE SHARDS " + one + ", " + other);
  }

  @Override
  public void setGroups(int count) {
    remap(
        layout ->
            layout.groupCount() == 0 ? layout : layout.spreading(layout.shards(), target(count)),
        "SET shard_groups = " + count,
        List.of(new CatalogChange.SetShardSetting(ShardSetting.SHARD_GROUPS, count)));
  }

  @Override
  public void removeDrained(ShardLayout drained) {
    remap(layout -> layout.equals(drained) ? layout.withoutDrained() : layout, "", List.of());
  }

  private void spread(UnaryOperator<ShardMap> change, String reason) {
    remap(
        layout -> layout.spreading(change.apply(layout.shards()), target(setGroups())),
        reason,
        List.of());
  }

  private int setGroups() {
    return ShardSetting.SHARD_GROUPS.in(first.catalog().sharding().settings());
  }

  /**
   * Unless their number is set, shared groups stay as many as they are, and others stay unshared.
   */
  private ShardLayout.@Nullable Target target(int setGroups) {
    ShardLayout layout = layout();
    if (setGroups > 0) {
      return new ShardLayout.Target(setGroups, 0);
    }
    return layout.grouping() == null
        ? null
        : new ShardLayout.Target(
            layout.sharesGroups() ? layout.groups().count() : ShardMap.MAX_SHARDS, 0);
  }

  private void remap(
      UnaryOperator<ShardLayout> change, String reason, List<CatalogChange> settings) {
    first.checkWritable();
    changing.writeLock().lock();
    try {
      // The logs of a commit that is in doubt may name the folders that this would replace.
      if (first.parts().sequencer().broken() instanceof DatabaseException broken) {
        throw broken;
      }
      ShardLayout after = change.apply(layout());
      if (after.groupCount() > ShardMap.MAX_GROUPS_PER_NODE) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "one process holds at most %s shards, not %s; more need a cluster, or the setting shard_groups"
                .formatted(ShardMap.MAX_GROUPS_PER_NODE, after.groupCount()));
      }
      List<CatalogChange> changes = new ArrayList<>(settings);
      if (!after.equals(layout())) {
        changes.addFirst(new CatalogChange.SetShardMap(after, reason));
        coordinate();
      }
      for (int attempt = 1; !tryCommit(changes, after, attempt == ATTEMPTS); attempt++) {
        closeAbove(layout().groupCount());
      }
      // From here on an older release refuses the directory for its manifest.
      first.parts().checkpointer().checkpoint();
      deleteAbove(after.groupCount());
    } finally {
      closeAbove(layout().groupCount());
      changing.writeLock().unlock();
    }
  }

  /** Recovery reads the log of each group that a commit since the last checkpoints names. */
  private void deleteAbove(int count) {
    List<StorageDatabase> all = engines;
    if (all.size() > count + 1) {
      all.subList(0, count + 1).forEach(StorageDatabase::checkpoint);
      all.subList(count + 1, all.size()).forEach(ShardFiles::endArchive);
      closeAbove(count);
      all.subList(count + 1, all.size()).forEach(files::delete);
    }
  }

  /** Creates groups with the current catalog, and commits on the old and the new ones. */
  private boolean tryCommit(List<CatalogChange> changes, ShardLayout after, boolean lastAttempt) {
    DatabaseState.Published start = first.state().published();
    for (int shard = engines.size(); shard <= after.groupCount(); shard++) {
      join(files.create(shard, start));
      start(engines.getLast());
    }
    try (Transaction transaction = first.parts().transactions().beginUnrecorded(false)) {
      changes.forEach(transaction::change);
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
    ShardLayout layout = layout();
    List<StorageDatabase> all = engines;
    return ShardReports.list(
        layout,
        group -> group < all.size() ? LocalReplicas.usage(all.get(group)) : ShardUsage.NONE);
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
