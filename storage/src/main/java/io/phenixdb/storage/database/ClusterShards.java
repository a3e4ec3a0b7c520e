package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.engine.OpenTransactions;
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
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The shards of a database in a cluster, for one opening of a node's shard 0. Thread-safe. */
final class ClusterShards implements ShardControl {
  private static final Duration MANIFEST_PAUSE = Duration.ofMillis(500);
  private static final Duration HISTORY_PAUSE = Duration.ofSeconds(1);

  /** How often a change of the shard map is tried while others change the catalog. */
  private static final int ATTEMPTS = 10;

  private static final Consumer<Transaction> NO_LOCKS = _ -> {};
  private static final Consumer<Transaction> OF_STATEMENT = ShardedWriters::awaitRepeated;

  private final StorageDatabase first;
  private final ShardHosting hosting;
  private final LocalReplicas local;
  private final ClusterShardSet set;
  private final ClusterMoveHistory history;

  /** Held while the shard map changes. */
  private final Object remapping = new Object();

  /** A change of the layout, with the settings that are committed with it and its locks. */
  private record Remapping(
      UnaryOperator<ShardLayout> change,
      String reason,
      List<CatalogChange> settings,
      Consumer<Transaction> locking) {}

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
    return hasShards() && history.fetchDecisions() ? null : HISTORY_PAUSE;
  }

  /** An older release refuses the directory once its manifest names shards. */
  private @Nullable Duration checkpointOnceSharded() {
    if (!hasShards()) {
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
  public void countRouted(int group) {
    if (group >= 1 && group <= set.count()) {
      set.node().countRouted(group);
    }
  }

  @Override
  public String self() {
    return hosting.self();
  }

  @Override
  public @Nullable String leader(int shard) {
    return hosting.leader(shard);
  }

  @Override
  public OptionalInt unavailableGroup() {
    return IntStream.rangeClosed(1, set.count()).filter(group -> !isAvailable(group)).findFirst();
  }

  @Override
  public OptionalInt failedGroup() {
    return IntStream.rangeClosed(1, set.count()).filter(hosting::hasFailed).findFirst();
  }

  private boolean isAvailable(int group) {
    return leader(group) != null
        && (!replicas(group).contains(self())
            || (replica(group) instanceof StorageDatabase engine && engine.isCurrent()));
  }

  private boolean hasShards() {
    return first.catalog().sharding().hasShards();
  }

  private ShardLayout layout() {
    return first.catalog().sharding().layout();
  }

  @Override
  public void add(int count) {
    remapForNodes(map -> map.adding(count), "ADD SHARDS " + count, OF_STATEMENT);
  }

  @Override
  public void split(int shard) {
    remap(layout -> layout.splitting(shard, target()), "SPLIT SHARD " + shard);
  }

  /** The locks that a step of the balancer takes. */
  static Consumer<Transaction> locking(OpenTransactions open) {
    return open == OpenTransactions.SPARE ? ShardedWriters::lockOut : NO_LOCKS;
  }

  void splitGroup(int group, String reason, Consumer<Transaction> locking) {
    remap(
        new Remapping(
            layout -> layout.splittingGroup(group, target()), reason, List.of(), locking));
  }

  /** Only a layout that has a grouping has groups with several shards. */
  void moveShard(int shard, int group, String reason) {
    remap(layout -> layout.moving(shard, group, requireNonNull(target())), reason);
  }

  void removeDrained(ShardLayout drained) {
    remap(
        new Remapping(
            layout -> layout.equals(drained) ? layout.withoutDrained() : layout,
            "",
            List.of(),
            NO_LOCKS));
  }

  @Override
  public void setGroups(int count) {
    remap(
        new Remapping(
            layout -> hasShards() ? layout.spreading(layout.shards(), target(count)) : layout,
            "SET shard_groups = " + count,
            List.of(new CatalogChange.SetShardSetting(ShardSetting.SHARD_GROUPS, count)),
            OF_STATEMENT));
  }

  private ShardLayout.Target target() {
    return target(ShardSetting.SHARD_GROUPS.in(first.catalog().sharding().settings()));
  }

  private ShardLayout.Target target(int setGroups) {
    long bytes = list().stream().skip(1).mapToLong(ShardInfo::bytes).sum();
    return ShardLayout.Target.of(
        setGroups, hosting.votingNodes(), bytes, first.catalog().sharding().settings());
  }

  @Override
  public void merge(int one, int other) {
    remapForNodes(
        map -> map.merging(one, other), "MERGE SHARDS " + one + ", " + other, OF_STATEMENT);
  }

  /** Commits a map, and the number of nodes that it was chosen for. */
  void remapForNodes(UnaryOperator<ShardMap> change, String reason, Consumer<Transaction> locking) {
    CatalogChange planned =
        new CatalogChange.SetShardSetting(ShardSetting.SHARD_PLANNED_NODES, hosting.votingNodes());
    remap(
        new Remapping(
            layout -> layout.spreading(change.apply(layout.shards()), target()),
            reason,
            List.of(planned),
            locking));
  }

  private void remap(UnaryOperator<ShardLayout> change, String reason) {
    remap(new Remapping(change, reason, List.of(), OF_STATEMENT));
  }

  private void remap(Remapping request) {
    synchronized (remapping) {
      for (int attempt = 1; ; attempt++) {
        try {
          tryRemap(request);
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
  private void tryRemap(Remapping request) {
    first.checkWritable();
    first.cluster().requireLeader();
    DatabaseState.Published start = set.settledState();
    ShardLayout before = start.catalog().sharding().layout();
    ShardLayout after = request.change().apply(before);
    if (after.groupCount() > before.groupCount()) {
      hosting.create(
          before.groupCount() + 1,
          after.groupCount(),
          local.seed(start),
          () -> requireCurrent(first.catalog(), start));
    }
    List<CatalogChange> changes = new ArrayList<>(request.settings());
    if (!after.equals(before)) {
      changes.addFirst(new CatalogChange.SetShardMap(after, request.reason()));
    }
    Runnable commit =
        () -> commit(changes, start, after.equals(before) ? NO_LOCKS : request.locking());
    if (after.groupCount() == 0) {
      commit.run();
    } else {
      set.coordinated(commit);
    }
  }

  private void commit(
      List<CatalogChange> changes, DatabaseState.Published start, Consumer<Transaction> locking) {
    try (Transaction transaction = first.parts().transactions().beginUnrecorded(false)) {
      requireCurrent(transaction.catalog(), start);
      locking.accept(transaction);
      changes.forEach(transaction::change);
      transaction.commit();
    }
  }

  private static void requireCurrent(Catalog newest, DatabaseState.Published start) {
    if (newest.version() != start.catalog().version()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "the catalog was changed while the shards were created; run the statement again");
    }
  }

  @Override
  public void rebalance(Progress progress) {
    first.cluster().requireLeader();
    set.moves().finish(progress);
  }

  @Override
  public List<ShardInfo> list() {
    Map<Integer, ShardUsage> usages = new HashMap<>();
    // The leader's figures count, or else those of the most recent replica.
    survey().stream()
        .sorted(
            Comparator.comparing(ShardReplica::leads).thenComparingLong(ShardReplica::appliedIndex))
        .forEachOrdered(replica -> usages.put(replica.shard(), replica.usage()));
    return ShardReports.list(layout(), group -> usages.getOrDefault(group, ShardUsage.NONE));
  }

  @Override
  public void place(PlacementChange change, Runnable alive) {
    first.cluster().requireLeader();
    if (!hasShards()) {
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
    return !hasShards() ? List.of() : history.decisions();
  }

  @Override
  public List<ShardReplica> survey() {
    return !hasShards() ? List.of() : hosting.survey();
  }

  @Override
  public List<ShardMove> moves() {
    return !hasShards() ? List.of() : history.moves();
  }

  /** Closes the replicas from shard 1 on; shard 0 closes afterwards. */
  void close() {
    hosting.close();
  }
}
