package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.engine.PlacementChange;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.ShardHosting;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.engine.report.ShardInfo;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.DatabaseState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The shards of a database in a cluster, for one opening of a node's shard 0. Thread-safe. */
final class ClusterShards implements ShardControl {
  private static final Duration MANIFEST_PAUSE = Duration.ofMillis(500);
  private static final Duration HISTORY_PAUSE = Duration.ofSeconds(1);

  /** How often a change of the shard map is tried while others change the catalog. */
  private static final int ATTEMPTS = 10;

  private final StorageDatabase first;
  private final ShardHosting hosting;
  private final LocalReplicas local;
  private final ClusterShardSet set;
  private final ClusterMoveHistory history;

  /** Held while the shard map changes. */
  private final Object remapping = new Object();

  ClusterShards(StorageDatabase first, ShardHosting hosting) {
    this.first = first;
    this.hosting = hosting;
    this.local = new LocalReplicas(first, this);
    this.set = new ClusterShardSet(first, this);
    this.history =
        new ClusterMoveHistory(set.node().peers(), hosting::decisions, set.moves()::history);
  }

  /**
   * Starts shard 0, before its shared log. The other replicas open in the background after that.
   */
  void start() {
    hosting.attach(local);
    set.node().rpc().offer(ClusterMoveHistory.KnownMoves.class, _ -> history.local());
    set.start();
    first.start(() -> replicas().forEach(StorageDatabase::releaseLog));
    first.background().schedule("shard-manifest", MANIFEST_PAUSE, _ -> checkpointOnceSharded());
    first.background().schedule("shard-history", HISTORY_PAUSE, _ -> fetchHistoryOnceSharded());
  }

  private @Nullable Duration fetchHistoryOnceSharded() {
    return map().count() > 0 && history.fetchDecisions() ? null : HISTORY_PAUSE;
  }

  /** An older release refuses the directory once its manifest names shards. */
  private @Nullable Duration checkpointOnceSharded() {
    if (map().count() == 0) {
      return MANIFEST_PAUSE;
    }
    first.parts().checkpointer().checkpoint();
    return null;
  }

  ClusterShardSet set() {
    return set;
  }

  ShardHosting nodes() {
    return hosting;
  }

  /** This node's open replica of a shard, from shard 0 on, or null. */
  @Nullable StorageDatabase replica(int shard) {
    return local.get(shard);
  }

  /** This node's open replicas, shard 0 first. */
  List<StorageDatabase> replicas() {
    return local.all();
  }

  @Override
  public List<String> replicas(int shard) {
    return hosting.replicas(shard);
  }

  @Override
  public String self() {
    return hosting.self();
  }

  @Override
  public @Nullable String leader(int shard) {
    return hosting.leader(shard);
  }

  private ShardMap map() {
    return first.catalog().sharding().map();
  }

  @Override
  public void add(int count) {
    remapForNodes(map -> map.adding(count), "ADD SHARDS " + count);
  }

  @Override
  public void split(int shard) {
    split(shard, "SPLIT SHARD " + shard);
  }

  void split(int shard, String reason) {
    remap(map -> map.splitting(shard), reason, List.of());
  }

  @Override
  public void merge(int one, int other) {
    remapForNodes(map -> map.merging(one, other), "MERGE SHARDS " + one + ", " + other);
  }

  /** Commits a map, and the number of nodes that it was chosen for. */
  void remapForNodes(UnaryOperator<ShardMap> change, String reason) {
    CatalogChange planned =
        new CatalogChange.SetShardSetting(ShardSetting.SHARD_PLANNED_NODES, hosting.votingNodes());
    remap(change, reason, List.of(planned));
  }

  private void remap(UnaryOperator<ShardMap> change, String reason, List<CatalogChange> settings) {
    synchronized (remapping) {
      for (int attempt = 1; ; attempt++) {
        try {
          tryRemap(change, reason, settings);
          return;
        } catch (DatabaseException e) {
          if (e.state() != SqlState.SERIALIZATION_FAILURE || attempt == ATTEMPTS) {
            throw e;
          }
        }
      }
    }
  }

  /** Creates groups with the current catalog, and commits the map on the old and the new ones. */
  private void tryRemap(
      UnaryOperator<ShardMap> change, String reason, List<CatalogChange> settings) {
    first.checkWritable();
    first.cluster().requireLeader();
    DatabaseState.Published start = set.settledState();
    ShardMap before = start.catalog().sharding().map();
    ShardMap after = change.apply(before);
    hosting.create(before.count() + 1, after.count(), local.seed(start));
    set.coordinated(() -> commit(new CatalogChange.SetShardMap(after, reason), settings, start));
  }

  private void commit(
      CatalogChange change, List<CatalogChange> settings, DatabaseState.Published start) {
    try (Transaction transaction = first.parts().transactions().beginUnrecorded(false)) {
      if (transaction.catalog().version() != start.catalog().version()) {
        throw new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "the catalog was changed while the shards were created; run the statement again");
      }
      transaction.change(change);
      settings.forEach(transaction::change);
      transaction.commit();
    }
  }

  @Override
  public void rebalance(Progress progress) {
    first.cluster().requireLeader();
    set.moves().finish(progress);
  }

  @Override
  public List<ShardInfo> list() {
    ShardMap map = map();
    Map<Integer, ShardUsage> usages = new HashMap<>();
    // The leader's figures count, or else those of the most recent replica.
    survey().stream()
        .sorted(
            Comparator.comparing(ShardReplica::leads).thenComparingLong(ShardReplica::appliedIndex))
        .forEachOrdered(replica -> usages.put(replica.shard(), replica.usage()));
    List<ShardInfo> shards = new ArrayList<>();
    for (int shard = 0; map.count() > 0 && shard <= map.count(); shard++) {
      ShardUsage usage = usages.getOrDefault(shard, ShardUsage.NONE);
      shards.add(
          new ShardInfo(
              shard, (double) map.positions(shard) / ShardMap.RING, usage.rows(), usage.bytes()));
    }
    return shards;
  }

  @Override
  public void place(PlacementChange change, Runnable alive) {
    first.cluster().requireLeader();
    if (map().count() == 0) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the database has no shards; run ALTER DATABASE ADD SHARDS first");
    }
    switch (change) {
      case PlacementChange.Move move -> hosting.move(move, alive);
      case PlacementChange.Configure set -> {
        try (Transaction transaction = first.parts().transactions().beginUnrecorded(false)) {
          transaction.change(new CatalogChange.SetShardSetting(set.setting(), set.value()));
          transaction.commit();
        }
      }
    }
  }

  @Override
  public List<ShardDecision> decisions() {
    return map().count() == 0 ? List.of() : history.decisions();
  }

  @Override
  public List<ShardReplica> survey() {
    return map().count() == 0 ? List.of() : hosting.survey();
  }

  @Override
  public List<ShardMove> moves() {
    return map().count() == 0 ? List.of() : history.moves();
  }

  /** Closes the replicas from shard 1 on; shard 0 closes afterwards. */
  void close() {
    hosting.close();
  }
}
