package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.LoadingCache;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.shard.ShardCoordinator;
import io.phenixdb.storage.shard.distributed.ClusterNode;
import io.phenixdb.storage.shard.distributed.LocalReplica;
import io.phenixdb.storage.shard.distributed.Peers;
import io.phenixdb.storage.shard.replication.ReplicatedLog;
import io.phenixdb.storage.table.state.DatabaseState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Joins the shards of a cluster into one database on this node. Thread-safe. */
final class ClusterShardSet implements ShardSet, LocalReplica.Source {
  private static final Duration ROW_COUNT_REFRESH = Duration.ofSeconds(1);
  private static final int CACHED_ROW_COUNTS = 10_000;

  private final StorageDatabase first;
  private final ClusterShards shards;
  private final ClusterNode node;
  private final RowMoves moves;
  private final LoadingCache<Long, Long> rowCounts =
      Caches.builder()
          .maximumSize(CACHED_ROW_COUNTS)
          .refreshAfterWrite(ROW_COUNT_REFRESH)
          .expireAfterWrite(ROW_COUNT_REFRESH.multipliedBy(5))
          .build(this::countRows);

  /** The engines of a node, as other nodes call them. */
  @FunctionalInterface
  @WireName("Leaders")
  interface Leaders {
    /** The engine of a shard; 40001 unless the node leads it. */
    @MethodId(-1760031417)
    ShardEngine of(int shard);
  }

  ClusterShardSet(StorageDatabase first, ClusterShards shards) {
    this.first = first;
    this.shards = shards;
    this.node =
        new ClusterNode(
            shards.nodes(),
            this,
            first.parts().options().clock(),
            List.of(
                Leaders.class,
                ShardEngine.class,
                MovableSegments.class,
                ClusterMoveHistory.KnownMoves.class,
                ClusterBackup.Source.class,
                ClusterBackup.Sink.class,
                ClusterFeeds.Replicas.class,
                FeedSources.Feed.class,
                PagedFeed.class));
    this.moves = new RowMoves(first, this);
  }

  @Override
  public List<Integer> openShards() {
    return engines().stream().map(engine -> engine.parts().shard().number()).toList();
  }

  @Override
  public @Nullable LocalReplica replica(int shard) {
    return engine(shard) instanceof StorageDatabase engine
            && engine.parts().log() instanceof ReplicatedLog log
        ? new LocalReplica(engine.parts().transactions(), log.distributed())
        : null;
  }

  void start() {
    node.rpc().offer(Leaders.class, _ -> this::led);
    node.rpc().offer(ClusterBackup.Source.class, _ -> new ClusterBackup(this).source());
    node.rpc().offer(ClusterFeeds.Replicas.class, _ -> feeds().replicas());
    node.start(first.background());
    moves.start();
  }

  ClusterNode node() {
    return node;
  }

  RowMoves moves() {
    return moves;
  }

  /** The number of groups besides group 0. */
  int count() {
    return first.catalog().sharding().groupCount();
  }

  /** The state of shard 0 once no earlier change of the shard map is in doubt. */
  DatabaseState.Published settledState() {
    requireNonNull(replica(0)).commits().awaitDecided();
    return first.parts().sequencer().quiesced(first.state()::published);
  }

  /** Runs work whose transactions span shards that the catalog may not name yet. */
  void coordinated(Runnable work) {
    first.parts().transactions().coordinateBy(coordinator());
    try {
      work.run();
    } finally {
      first.parts().transactions().coordinateBy(null);
    }
  }

  StorageDatabase led(int shard) {
    if (engine(shard) instanceof StorageDatabase engine && engine.mayWrite()) {
      return engine;
    }
    throw Peers.noLeader(shard);
  }

  private <T> T ask(String leader, int shard, Function<ShardEngine, T> call) {
    return leader.equals(shards.self())
        ? call.apply(led(shard))
        : node.rpc().ask(leader, Leaders.class, engines -> call.apply(engines.of(shard)));
  }

  @Override
  public ClusterFeeds feeds() {
    return new ClusterFeeds(this);
  }

  @Override
  public ShardControl control() {
    return shards;
  }

  @Override
  public ShardCoordinator coordinator() {
    return node.coordinator();
  }

  @Override
  public List<StorageDatabase> engines() {
    return shards.replicas();
  }

  @Override
  public @Nullable StorageDatabase engine(int shard) {
    return shards.replica(shard);
  }

  @Override
  public void runOn(int shard, Consumer<ShardEngine> work) {
    if (count() == 0) {
      work.accept(first);
      return;
    }
    node.peers()
        .retryingAtLeader(
            shard,
            leader ->
                ask(
                    leader,
                    shard,
                    engine -> {
                      work.accept(engine);
                      return leader;
                    }));
  }

  @Override
  public <T> List<T> report(Function<ShardEngine, T> statistics) {
    return node
        .peers()
        .inParallel(
            IntStream.rangeClosed(0, count()).boxed().toList(), shard -> report(shard, statistics))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Monitoring must not wait for a failover, so this node's replica stands in for a missing leader.
   */
  private <T> Optional<T> report(int shard, Function<ShardEngine, T> statistics) {
    try {
      if (shard > 0 && shards.leader(shard) instanceof String leader) {
        return Optional.of(ask(leader, shard, statistics));
      }
    } catch (DatabaseException e) {
      if (e.state() != SqlState.SERIALIZATION_FAILURE) {
        throw e;
      }
    }
    return Optional.ofNullable(engine(shard)).map(statistics);
  }

  @Override
  public long rowCount(long tableId) {
    List<StorageDatabase> here = engines();
    return here.size() > count()
        ? here.stream().mapToLong(engine -> engine.rowCount(tableId)).sum()
        : rowCounts.get(tableId);
  }

  private long countRows(long tableId) {
    return report(engine -> engine.rowCount(tableId)).stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public void removeDrained(ShardLayout layout) {
    shards.removeDrained(layout);
  }

  @Override
  public void checkpoint() {
    node.advanceHorizon();
    engines().forEach(StorageDatabase::checkpoint);
  }

  @Override
  public BranchSource branches() {
    throw ShardBranches.notInCluster();
  }

  @Override
  public BackupReport backup(String location, BackupProgress progress) {
    return count() == 0
        ? first.backup(location, progress)
        : new ClusterBackup(this).write(location, progress);
  }

  @Override
  public void close() {
    first.close();
  }
}
