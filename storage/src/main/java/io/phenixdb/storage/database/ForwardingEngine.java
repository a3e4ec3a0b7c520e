package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.access.ServerRoles;
import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.ExportedSnapshot;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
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
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An engine that passes each call on to whichever engine its subclass chooses. */
abstract class ForwardingEngine implements StorageEngine {
  /** Makes a call on the current engine. */
  abstract <T extends @Nullable Object> T call(Function<StorageEngine, T> call);

  /** Registers a callback with the current engine and with every later one. */
  abstract void register(Consumer<StorageEngine> registration);

  private void run(Consumer<StorageEngine> action) {
    call(engine -> {
      action.accept(engine);
      return true;
    });
  }

  @Override
  public Catalog catalog() {
    return call(engine -> engine.catalog());
  }

  @Override
  public Catalog storedCatalog() {
    return call(StorageEngine::storedCatalog);
  }

  @Override
  public void takeRolesFrom(Supplier<ServerRoles> server) {
    register(engine -> engine.takeRolesFrom(server));
  }

  @Override
  public void migrateInMemoryBy(Function<Catalog, PendingMigrations> migrations) {
    register(engine -> engine.migrateInMemoryBy(migrations));
  }

  @Override
  public TwoPhaseCommit twoPhaseCommit() {
    return call(StorageEngine::twoPhaseCommit);
  }

  @Override
  public boolean allNodesHave(int revision) {
    return call(engine -> engine.allNodesHave(revision));
  }

  @Override
  public @Nullable PointReader pointReader(
      Catalog catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      int[] columns,
      long sessionId) {
    return call(engine -> engine.pointReader(catalog, table, keyColumns, columns, sessionId));
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    return call(engine -> engine.begin(isolation, readOnly));
  }

  @Override
  public Transaction beginUnrecorded() {
    return call(engine -> engine.beginUnrecorded());
  }

  @Override
  public boolean mayWrite() {
    return call(engine -> engine.mayWrite());
  }

  @Override
  public long leaderTerm() {
    return call(StorageEngine::leaderTerm);
  }

  @Override
  public void confirmLeaderTerm(long term) {
    run(engine -> engine.confirmLeaderTerm(term));
  }

  @Override
  public void catchUp(long staleMillis) {
    run(engine -> engine.catchUp(staleMillis));
  }

  @Override
  public boolean reachesQuorum() {
    return call(StorageEngine::reachesQuorum);
  }

  @Override
  public boolean isCurrent() {
    return call(engine -> engine.isCurrent());
  }

  @Override
  public NodeRecovery.Health health() {
    return call(engine -> engine.health());
  }

  @Override
  public @Nullable TransactionOutcome outcome(long id) {
    return call(engine -> engine.outcome(id));
  }

  @Override
  public List<SharedLog.Member> members() {
    return call(engine -> engine.members());
  }

  @Override
  public @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver) {
    return call(engine -> engine.callLeader(receiver));
  }

  @Override
  public void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer) {
    register(engine -> engine.answerCalls(answerer));
  }

  @Override
  public List<SharedLog.Progress> progress() {
    return call(engine -> engine.progress());
  }

  @Override
  public void changeNodes(NodeChange change, Runnable alive) {
    run(engine -> engine.changeNodes(change, alive));
  }

  @Override
  public void whenLeading(Consumer<Catalog> action) {
    register(engine -> engine.whenLeading(action));
  }

  @Override
  public long moveTo(
      TableDefinition table,
      RowIdSet rowIds,
      TierPlace target,
      String reason,
      LongConsumer progress) {
    return call(engine -> engine.moveTo(table, rowIds, target, reason, progress));
  }

  @Override
  public void prepareTier(TierDefinition tier) {
    run(engine -> engine.prepareTier(tier));
  }

  @Override
  public void requireEmptyTier(String name) {
    run(engine -> engine.requireEmptyTier(name));
  }

  @Override
  public long applyTierPolicies() {
    return call(engine -> engine.applyTierPolicies());
  }

  @Override
  public void policiesAreAppliedBy(LongSupplier policies) {
    register(engine -> engine.policiesAreAppliedBy(policies));
  }

  @Override
  public void retentionAppliesRules(RowRules rules) {
    register(engine -> engine.retentionAppliesRules(rules));
  }

  @Override
  public TableUpkeep upkeep() {
    return call(engine -> engine.upkeep());
  }

  @Override
  public long learnFromReads() {
    return call(engine -> engine.learnFromReads());
  }

  @Override
  public EdgeLearning learning() {
    return call(engine -> engine.learning());
  }

  @Override
  public void sync() {
    run(engine -> engine.sync());
  }

  @Override
  public void checkpoint() {
    run(engine -> engine.checkpoint());
  }

  @Override
  public List<String> erase(
      List<TableDefinition> tables, Map<Long, Long> consumed, Runnable check) {
    return call(engine -> engine.erase(tables, consumed, check));
  }

  @Override
  public CheckReport check() {
    return call(engine -> engine.check());
  }

  @Override
  public BranchSource branches() {
    return call(StorageEngine::branches);
  }

  @Override
  public BackupReport backup(String location, BackupProgress progress) {
    return call(engine -> engine.backup(location, progress));
  }

  @Override
  public @Nullable RemoteUsage remoteUsage(long tableId, TierPlace place) {
    return call(engine -> engine.remoteUsage(tableId, place));
  }

  @Override
  public @Nullable EncryptionState encryption() {
    return call(engine -> engine.encryption());
  }

  @Override
  public boolean encryptNext() {
    return call(engine -> engine.encryptNext());
  }

  @Override
  public boolean hasOlderMasterKey() {
    return call(engine -> engine.hasOlderMasterKey());
  }

  @Override
  public void rotateEncryptionKey() {
    run(engine -> engine.rotateEncryptionKey());
  }

  @Override
  public EventJournal journal() {
    return call(engine -> engine.journal());
  }

  @Override
  public List<TierUsage> tierUsage(long tableId) {
    return call(engine -> engine.tierUsage(tableId));
  }

  @Override
  public long rowCount(long tableId) {
    return call(engine -> engine.rowCount(tableId));
  }

  @Override
  public List<SegmentInfo> segments() {
    return call(engine -> engine.segments());
  }

  @Override
  public List<ColumnCompression> compression(long tableId) {
    return call(engine -> engine.compression(tableId));
  }

  @Override
  public List<SegmentHeat> heat() {
    return call(engine -> engine.heat());
  }

  @Override
  public List<TableStorage> storageOf(long tableId) {
    return call(engine -> engine.storageOf(tableId));
  }

  @Override
  public List<MovableSegments> movableSegments(long tableId) {
    return call(engine -> engine.movableSegments(tableId));
  }

  @Override
  public long placeByHeat() {
    return call(engine -> engine.placeByHeat());
  }

  @Override
  public List<TierMove> tierMoves() {
    return call(engine -> engine.tierMoves());
  }

  @Override
  public EngineMetrics.CacheUse cacheUse(long tableId) {
    return call(engine -> engine.cacheUse(tableId));
  }

  @Override
  public EngineMetrics metrics() {
    return call(engine -> engine.metrics());
  }

  @Override
  public DerivedIndexInfo derivedIndex(long objectId) {
    return call(engine -> engine.derivedIndex(objectId));
  }

  @Override
  public void awaitArranged(long indexId, IndexBuildWait wait) {
    run(engine -> engine.awaitArranged(indexId, wait));
  }

  @Override
  public @Nullable Path directory() {
    return call(engine -> engine.directory());
  }

  @Override
  public ShardControl shards() {
    return call(StorageEngine::shards);
  }

  @Override
  public long clock() {
    return call(engine -> engine.clock());
  }

  @Override
  public void observeClock(long timestamp) {
    run(engine -> engine.observeClock(timestamp));
  }

  @Override
  public void decodeTasksBy(ShardTask.Decoder decoder) {
    register(engine -> engine.decodeTasksBy(decoder));
  }

  @Override
  public void broadcast(Supplier<byte[]> message) {
    run(engine -> engine.broadcast(message));
  }

  @Override
  public void offerSnapshots(ExportedSnapshot.Source snapshots) {
    register(engine -> engine.offerSnapshots(snapshots));
  }

  @Override
  public void exchangeClocks() {
    run(StorageEngine::exchangeClocks);
  }

  @Override
  public AdvisoryLocks advisoryLocks(long sessionId) {
    return call(engine -> engine.advisoryLocks(sessionId));
  }

  @Override
  public List<LockInfo> locks(boolean onlyWaiting) {
    return call(engine -> engine.locks(onlyWaiting));
  }

  @Override
  public @Nullable ExportedSnapshot findSnapshot(String node, String id) {
    return call(engine -> engine.findSnapshot(node, id));
  }

  @Override
  public void onBroadcast(Consumer<byte[]> receiver) {
    register(engine -> engine.onBroadcast(receiver));
  }
}
