package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.access.ServerRoles;
import io.phenixdb.storage.database.learning.EdgeLearner;
import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.ExportedSnapshot;
import io.phenixdb.storage.engine.HotMemory.Overflow;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.ShardHosting;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.TableUpkeep;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TransactionOutcome;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.engine.report.ColumnCompression;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.CommitLog.Role;
import io.phenixdb.storage.log.ReadOnlyLog;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.tier.encryption.PlainFileWork;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionSystem;
import io.phenixdb.storage.transaction.journal.ClosedJournalCheck;
import io.phenixdb.storage.transaction.journal.UninterruptibleCall;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One open database: the engine that {@link DatabaseFiles} wires together. Thread-safe. */
final class StorageDatabase implements StorageEngine, ShardEngine {

  private static final long LEADING_PAUSE_MILLIS = 1_000;

  private final Parts parts;

  private final DatabaseState state;
  private final TransactionSystem transactions;
  private final Checkpointer checkpointer;
  private final Tiering tiering;
  private final TableUpkeep upkeep;
  private final @Nullable RemoteUpkeep remote;
  private final SegmentCompaction compaction;
  private final Maintenance maintenance;
  private final HeatWatch heatWatch;
  private final HeatLayout heatLayout;
  private final TableStorages storages;
  private final MoveLog moves = new MoveLog();
  private final StorageOptions options;
  private final LongAdder backgroundFailures = new LongAdder();
  private final Scheduler background = new Scheduler(backgroundFailures::increment);
  private final EngineReports reports;
  private final ClusterParticipation cluster;
  private @Nullable PlainFileWork oldFiles;

  private WarmStart warmStart = new WarmStart(List.of());
  private volatile @Nullable Catalog foundCatalog;
  private volatile @Nullable ClusterShards clusterShards;
  private volatile StorageEngine facade = this;
  private boolean closed;

  /** What the composition root has made. */
  record Parts(
      StorageOptions options,
      @Nullable DatabaseDirectory directory,
      CommitLog log,
      DatabaseState state,
      CommitSequencer sequencer,
      TransactionSystem transactions,
      SegmentStores depot,
      @Nullable KeyFiles keyFiles,
      Checkpointer checkpointer,
      OnlineBackup backup,
      @Nullable JournalFeeder journal,
      EdgeLearner learner,
      long replayedBytes,
      DatabaseFiles.Shard shard,
      DerivedIndexFactory factory) {
    LiveSettings settings() {
      return shard.settings();
    }

    Encryption encryption() {
      return shard.encryption();
    }
  }

  StorageDatabase(Parts parts) {
    this.parts = parts;
    this.options = parts.options();
    this.reports = new EngineReports(parts);
    this.cluster = new ClusterParticipation(parts);
    this.state = parts.state();
    this.transactions = parts.transactions();
    this.checkpointer = parts.checkpointer();
    this.upkeep = new TableUpkeep(options.clock(), () -> state.published().catalog());
    this.tiering = new Tiering(parts, moves, upkeep);
    RemotePlaces places = parts.depot().places();
    this.remote = places == null || options.readOnly() ? null : new RemoteUpkeep(state, places);
    if (writesFiles() && options.hotMemory().overflow() == Overflow.FREEZE) {
      state
          .hotBudget()
          .onOverflow(
              checkpointer::checkpointIf, () -> background.hurry(RecurringTasks.MAINTENANCE));
    }
    IoBudget budget =
        new IoBudget(() -> parts.settings().current().compactionBytesPerSecond(), System::nanoTime);
    this.compaction =
        new SegmentCompaction(
            state, checkpointer, parts.depot(), options.segmentRows(), budget, upkeep);
    this.heatWatch = new HeatWatch(state, parts.depot(), parts.directory(), options.clock());
    this.heatLayout =
        new HeatLayout(
            state,
            checkpointer,
            parts.depot(),
            options.segmentRows(),
            options.clock(),
            moves,
            budget);
    this.maintenance = new Maintenance(parts, compaction);
    this.storages = new TableStorages(parts, tiering, moves);
  }

  private boolean writesFiles() {
    return options.directory() != null && !options.readOnly();
  }

  @Override
  public boolean mayWrite() {
    return !options.readOnly() && parts.log().isLeading();
  }

  @Override
  public void whenLeading(Consumer<Catalog> action) {
    background.poll(
        "leading",
        LEADING_PAUSE_MILLIS,
        state.snapshots().activity(),
        () -> {
          Catalog before = foundCatalog;
          if (before != null && mayWrite()) {
            action.accept(before);
            foundCatalog = null;
          }
        });
  }

  Parts parts() {
    return parts;
  }

  Tiering tiering() {
    return tiering;
  }

  Scheduler background() {
    return background;
  }

  @Override
  public ShardControl shards() {
    return clusterShards == null ? new NoShards() : clusterShards;
  }

  /** Starts an engine in a cluster, before its shared log is started. */
  void startInCluster(SharedLog shared) {
    if (shared.hosting() instanceof ShardHosting hosting) {
      ClusterShards shards = new ClusterShards(this, hosting);
      clusterShards = shards;
      facade = new ShardedEngine(this, shards.set());
      cluster.setNode(shards.set().node());
      shards.start();
      return;
    }
    if (parts.shard().number() == 0) {
      NoShards.require(this);
    }
    start(this::releaseLog);
  }

  /**
   * The engine that the sessions of a node use: with all shards of the cluster, if it can have any.
   */
  StorageEngine facade() {
    return facade;
  }

  @Override
  public long leaderTerm() {
    return cluster.leaderTerm();
  }

  @Override
  public void confirmLeaderTerm(long term) {
    cluster.confirmLeaderTerm(term);
  }

  @Override
  public long clock() {
    return cluster.clock();
  }

  @Override
  public void observeClock(long timestamp) {
    cluster.observeClock(timestamp);
  }

  @Override
  public void decodeTasksBy(ShardTask.Decoder decoder) {
    cluster.decodeTasksBy(decoder);
  }

  @Override
  public void broadcast(Supplier<byte[]> message) {
    cluster.broadcast(message);
  }

  @Override
  public void offerSnapshots(ExportedSnapshot.Source snapshots) {
    cluster.offerSnapshots(snapshots);
  }

  @Override
  public void exchangeClocks() {
    cluster.exchangeClocks();
  }

  @Override
  public AdvisoryLocks advisoryLocks(long sessionId) {
    return transactions.locks().advisoryLocks(sessionId);
  }

  @Override
  public TwoPhaseCommit twoPhaseCommit() {
    return new TwoPhaseControl(this);
  }

  @Override
  public List<LockInfo> locks(boolean onlyWaiting) {
    return cluster.locks(onlyWaiting);
  }

  @Override
  public @Nullable ExportedSnapshot findSnapshot(String node, String id) {
    return cluster.findSnapshot(node, id);
  }

  @Override
  public void onBroadcast(Consumer<byte[]> receiver) {
    cluster.onBroadcast(receiver);
  }

  ClusterParticipation cluster() {
    return cluster;
  }

  @Override
  public void catchUp(long staleMillis) {
    cluster.catchUp(staleMillis);
  }

  @Override
  public boolean reachesQuorum() {
    return cluster.reachesQuorum();
  }

  @Override
  public boolean isCurrent() {
    return cluster.isCurrent();
  }

  @Override
  public @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver) {
    return cluster.callLeader(receiver);
  }

  @Override
  public void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer) {
    cluster.answerCalls(answerer);
  }

  @Override
  public NodeRecovery.Health health() {
    return cluster.health();
  }

  @Override
  public List<SharedLog.Member> members() {
    return cluster.members();
  }

  @Override
  public @Nullable TransactionOutcome outcome(long id) {
    return cluster.outcome(id);
  }

  @Override
  public List<SharedLog.Progress> progress() {
    return cluster.progress();
  }

  @Override
  public void changeNodes(NodeChange change, Runnable alive) {
    cluster.changeNodes(change, alive);
  }

  /** What tests look at, and damage. */
  DatabaseState state() {
    return state;
  }

  /** Throws 57P01 once the database is closed, 25006 when it is only read. */
  void checkWritable() {
    transactions.checkOpen();
    if (options.readOnly()) {
      throw ReadOnlyLog.refusal();
    }
  }

  /**
   * Starts the background threads if the options ask for them. Shard 0 does the work that concerns
   * the database as a whole.
   *
   * @param releaseLogs does {@link #releaseLog} on all shards
   */
  void start(Runnable releaseLogs) {
    boolean first = parts.shard().number() == 0;
    parts.depot().endOpening();
    state.hotBudget().frozen();
    if (first && writesFiles() && !parts.encryption().isComplete()) {
      oldFiles = encryptOldFiles(releaseLogs);
    }
    parts
        .log()
        .onRoleChange((role, epoch) -> {
          foundCatalog = role == Role.LEADER ? state.published().catalog() : null;
          if (role == Role.LEADER) { // It takes commits only after this call.
            transactions.restorePrepared();
          } else {
            transactions.releasePrepared();
          }
          state.snapshots().activity().touch();
        });
    warmStart = heatWatch.load();
    if (options.background()) {
      background.finish("warm-start", () -> pinned(warmStart::step));
      if (oldFiles != null) {
        background.finish("encryption", this::encryptNext);
      }
      new RecurringTasks(this, remote).schedule();
    }
  }

  private PlainFileWork encryptOldFiles(Runnable releaseLogs) {
    Path path = Objects.requireNonNull(options.directory());
    Path cold = options.coldDirectory();
    return new PlainFileWork(
        parts.encryption(), path, cold == null ? path.resolve("cold") : cold, releaseLogs);
  }

  /** Deletes all log files that were written so far, or throws. */
  void releaseLog() {
    parts.log().endFile();
    checkpointer.checkpointAndDeleteLog();
  }

  /** Loads the blocks that were cached at the last closing, for use without background threads. */
  void warmUp() {
    boolean more = true;
    while (more) {
      more = pinned(warmStart::step);
    }
  }

  /** Reads segments outside of a transaction. None of them is unmapped meanwhile. */
  private <T> T pinned(Supplier<T> reading) {
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> Long.MAX_VALUE);
    try {
      return reading.get();
    } finally {
      state.snapshots().unpin(pin);
    }
  }

  /** Lets vector indexes and graphs take up what is new. */
  void maintainIndexes() {
    state.followers().maintain(transactions.pacer());
    parts.depot().giveWay(); // They may have grown.
  }

  @Override
  public Catalog catalog() {
    return transactions.migrated(state.published().catalog()).withRoles(transactions.serverRoles());
  }

  @Override
  public Catalog storedCatalog() {
    return state.published().catalog();
  }

  @Override
  public void takeRolesFrom(Supplier<ServerRoles> server) {
    transactions.takeRolesFrom(server);
  }

  @Override
  public void migrateInMemoryBy(Function<Catalog, PendingMigrations> migrations) {
    transactions.migrateInMemoryBy(migrations);
  }

  @Override
  public boolean allNodesHave(int revision) {
    return parts.log().isReadWith(revision);
  }

  @Override
  public @Nullable PointReader pointReader(
      Catalog catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      int[] columns,
      long sessionId) {
    return transactions.pointReader(catalog, table, keyColumns, columns, sessionId);
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    return transactions.begin(isolation, readOnly || options.readOnly());
  }

  @Override
  public Transaction beginUnrecorded() {
    return transactions.beginUnrecorded(true);
  }

  @Override
  public long moveTo(
      TableDefinition table,
      RowIdSet rowIds,
      TierPlace target,
      String reason,
      LongConsumer progress) {
    return move(new RowMove(table.id(), rowIds, target, reason), progress);
  }

  @Override
  public long move(RowMove move, LongConsumer progress) {
    checkWritable();
    long moved = tiering.move(move, progress);
    storeRemotely();
    return moved;
  }

  @Override
  public void prepareTier(TierDefinition tier) {
    checkWritable();
    parts.depot().prepare(tier);
  }

  @Override
  public void requireEmptyTier(String name) {
    tiering.requireEmpty(name);
  }

  @Override
  public long applyTierPolicies() {
    checkWritable();
    return tiering.applyPolicies(AgeRules.Moves.AT_ONCE);
  }

  @Override
  public void policiesAreAppliedBy(LongSupplier other) {
    tiering.policiesAreAppliedBy(other);
  }

  @Override
  public void retentionAppliesRules(RowRules rules) {
    tiering.retentionAppliesRules(rules);
  }

  @Override
  public TableUpkeep upkeep() {
    return upkeep;
  }

  @Override
  public long learnFromReads() {
    transactions.checkOpen();
    return parts.learner().takesReads() ? parts.learner().learn(mayWrite()) : 0;
  }

  @Override
  public EdgeLearning learning() {
    return parts.learner();
  }

  @Override
  public void sync() {
    checkWritable();
    parts.log().sync();
  }

  @Override
  public void checkpoint() {
    checkWritable();
    checkpointer.checkpoint();
    compaction.run();
    storeRemotely();
  }

  @Override
  public List<String> erase(
      List<TableDefinition> tables, Map<Long, Long> consumed, Runnable check) {
    checkWritable();
    return new Erasure(parts, check).run(tables, consumed, this::storeRemotely);
  }

  private void storeRemotely() {
    if (remote != null) {
      remote.tryRun();
    }
  }

  @Override
  public CheckReport check() {
    transactions.checkOpen();
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
    try {
      CheckReport report =
          new DatabaseCheck(state, parts.depot())
              .run(pin, transactions.catalogAt(pin))
              .with(checkpointer.verifyIndexes());
      return report.with(verifyJournal());
    } finally {
      state.snapshots().unpin(pin);
    }
  }

  private List<String> verifyJournal() {
    if (options.readOnly() && options.directory() instanceof Path directory) {
      return UninterruptibleCall.call(
          () -> ClosedJournalCheck.run(parts.encryption(), directory, options.clock()));
    }
    return parts.journal() instanceof JournalFeeder journal ? journal.verify() : List.of();
  }

  @Override
  public BranchSource branches() {
    throw ShardBranches.notInCluster();
  }

  @Override
  public BackupReport backup(String location, BackupProgress progress) {
    checkWritable();
    return parts
        .backup()
        .write(
            location,
            (done, total) -> {
              transactions.checkOpen();
              progress.advanced(done, total);
            });
  }

  @Override
  public EngineSettings settings() {
    return parts.settings();
  }

  @Override
  public @Nullable EncryptionState encryption() {
    return parts.encryption().state();
  }

  @Override
  public boolean encryptNext() {
    return oldFiles != null && oldFiles.step();
  }

  @Override
  public boolean hasOlderMasterKey() {
    return parts.encryption().hasOlderMasterKey();
  }

  @Override
  public void rotateEncryptionKey() {
    checkWritable();
    parts.encryption().rotate();
  }

  @Override
  public EventJournal journal() {
    JournalFeeder journal = parts.journal();
    if (journal != null) {
      transactions.checkOpen();
      return journal;
    }
    return new NoJournal(
        options.directory() == null
            ? "one in memory cannot have one"
            : options.readOnly()
                ? "it is open for reading alone, and the feed is read by whoever writes it"
                : "write change_feed = on in its settings.properties and open it again");
  }

  @Override
  public List<TierUsage> tierUsage(long tableId) {
    TableStore store = state.table(tableId);
    return store == null ? List.of() : store.tierUsage();
  }

  @Override
  public long lastChange(long tableId) {
    return state.table(tableId) instanceof TableStore store
        ? Math.min(store.lastChange(), state.published().timestamp())
        : 0;
  }

  @Override
  public long rowCount(long tableId) {
    TableStore store = state.table(tableId);
    return store == null ? 0 : store.liveRows();
  }

  @Override
  public @Nullable RemoteUsage remoteUsage(long tableId, TierPlace place) {
    return reports.remoteUsage(tableId, place);
  }

  @Override
  public List<ColumnCompression> compression(long tableId) {
    TableStore store = state.table(tableId);
    TableDefinition table = catalog().table(tableId);
    return store == null || table == null
        ? List.of()
        : pinned(() -> CompressionReport.of(table, store.segments()));
  }

  @Override
  public List<SegmentInfo> segments() {
    return reports.segments(compaction::isReplacing);
  }

  @Override
  public List<SegmentHeat> heat() {
    return heatWatch.report();
  }

  @Override
  public List<TableStorage> storageOf(long tableId) {
    return storages.of(tableId);
  }

  @Override
  public @Nullable MovableSegments segmentsOf(long tableId) {
    return storages.of(tableId).stream().findAny().orElse(null);
  }

  @Override
  public long placeByHeat() {
    checkWritable();
    heatWatch.observe();
    return heatLayout.run();
  }

  @Override
  public List<TierMove> tierMoves() {
    return moves.all();
  }

  Maintenance maintenance() {
    return maintenance;
  }

  void followHeat() {
    heatWatch.run();
    if (parts.settings().current().adaptivePlacement()) {
      heatLayout.runWithin();
    }
  }

  @Override
  public EngineMetrics.CacheUse cacheUse(long tableId) {
    return parts.depot().cacheUse(tableId);
  }

  @Override
  public EngineMetrics metrics() {
    return reports.metrics(
        backgroundFailures.sum() + upkeep.failedRuns(), checkpointer.completed());
  }

  @Override
  public DerivedIndexInfo derivedIndex(long objectId) {
    DerivedIndex index = state.followers().find(objectId);
    return index == null ? OrderedIndexReport.of(objectId, catalog(), state::table) : index.info();
  }

  @Override
  public void awaitArranged(long indexId, IndexBuildWait wait) {
    new IndexBuildWaiter(state.followers(), background, backgroundFailures::sum)
        .await(indexId, wait);
  }

  @Override
  public @Nullable Path directory() {
    return options.directory();
  }

  /** Before it is closed for another one: transactions end with 40001, no file is deleted. */
  void retire() {
    cluster.stopTransactions();
    background.close();
    transactions.retire();
    parts.backup().awaitEnd();
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (remote != null) {
      remote.stop();
    }
    cluster.stopTransactions();
    background.close();
    Closing.learnFromLastReads(parts);
    if (clusterShards != null) {
      clusterShards.close();
    }
    transactions.close();
    parts.log().stopSharing();
    Closing.close(parts, heatWatch, compaction);
  }
}
