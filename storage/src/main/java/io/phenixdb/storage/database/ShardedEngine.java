package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.engine.report.ColumnCompression;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.engine.spi.IndexBuildWait;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.log.effects.RowMove;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The engine of a database that has shards or may get them. It passes calls to shard 0, whose
 * transactions span all shards, and repeats maintenance and reports on each shard. Thread-safe.
 */
final class ShardedEngine extends ForwardingEngine {
  private final StorageDatabase first;
  private final ShardSet shards;

  ShardedEngine(StorageDatabase first, ShardSet shards) {
    this.first = first;
    this.shards = shards;
    first.tiering().ageMovesAreMadeBy(this::moveByAge);
  }

  /** Opens the other shards of a database and starts them all. It closes shard 0 if that fails. */
  static ShardedEngine open(StorageDatabase first) {
    Shards shards = new Shards(first);
    ShardedEngine engine = new ShardedEngine(first, shards);
    try {
      shards.start();
      return engine;
    } catch (RuntimeException | Error e) {
      engine.close();
      throw e;
    }
  }

  /** The engine of one shard. */
  StorageDatabase shard(int number) {
    return requireNonNull(shards.engine(number));
  }

  @Override
  <T extends @Nullable Object> T call(Function<StorageEngine, T> call) {
    return call.apply(first);
  }

  @Override
  void register(Consumer<StorageEngine> registration) {
    registration.accept(first);
  }

  /** Asks the engines in this process. */
  private <T> List<T> ofAll(Function<StorageDatabase, T> call) {
    return shards.engines().stream().map(call).toList();
  }

  private <T> List<T> concatenated(Function<StorageDatabase, List<T>> call) {
    return ofAll(call).stream().flatMap(List::stream).toList();
  }

  /** Asks the shards that have a table's rows, counting a replicated table once. */
  private <T> List<T> ofTable(long tableId, Function<ShardEngine, T> call) {
    return isAtHome(tableId) ? List.of(call.apply(first)) : shards.report(call);
  }

  private void runOnAll(Consumer<ShardEngine> work) {
    IntStream.rangeClosed(0, catalog().sharding().groupCount())
        .forEach(shard -> shards.runOn(shard, work));
  }

  private boolean isAtHome(long tableId) {
    Sharding sharding = catalog().sharding();
    return !sharding.hasShards()
        || (sharding.of(tableId) != null && !sharding.isPartitioned(tableId));
  }

  @Override
  public ShardControl shards() {
    return shards.control();
  }

  @Override
  public Catalog catalog() {
    return first.catalog();
  }

  @Override
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    return first.begin(isolation, readOnly);
  }

  @Override
  public @Nullable PointReader pointReader(
      Catalog catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      int[] columns,
      long sessionId) {
    IntFunction<@Nullable PointReader> readers =
        number ->
            shards.engine(number) instanceof StorageDatabase engine
                ? engine.pointReader(catalog, table, keyColumns, columns, sessionId)
                : null;
    if (!catalog.sharding().hasShards()) {
      return readers.apply(0);
    }
    CatalogVersion published = first.state().published().catalog();
    return published.version() == catalog.stored().version()
        ? shards.coordinator().pointReader(published, table, keyColumns, columns, readers)
        : null;
  }

  @Override
  public EngineSettings settings() {
    return first.settings();
  }

  @Override
  public EventJournal journal() {
    return new ShardedJournal(
        first.journal(), this::catalog, new ShardFeeds(first, shards.feeds()));
  }

  @Override
  public long moveTo(
      TableDefinition table,
      RowIdSet rowIds,
      TierPlace target,
      String reason,
      LongConsumer progress) {
    if (isAtHome(table.id())) {
      return first.moveTo(table, rowIds, target, reason, progress);
    }
    AtomicLong moved = new AtomicLong();
    ShardRowIds.split(rowIds)
        .forEach((shard, local) -> {
          RowMove move = new RowMove(table.id(), local, target, reason);
          shards.runOn(
              shard,
              engine ->
                  moved.addAndGet(engine.move(move, rows -> progress.accept(moved.get() + rows))));
        });
    return moved.get();
  }

  private long moveByAge(RowMove move) {
    TableDefinition table = catalog().table(move.tableId());
    return table == null || isAtHome(table.id())
        ? first.tiering().move(move, _ -> {})
        : moveTo(table, move.rowIds(), move.target(), move.reason(), _ -> {});
  }

  @Override
  public List<TableStorage> storageOf(long tableId) {
    return isAtHome(tableId)
        ? first.storageOf(tableId)
        : concatenated(engine -> engine.storageOf(tableId));
  }

  @Override
  public List<MovableSegments> movableSegments(long tableId) {
    return isAtHome(tableId)
        ? first.movableSegments(tableId)
        : IntStream.rangeClosed(0, catalog().sharding().groupCount())
            .<MovableSegments>mapToObj(shard -> new LeaderSegments(shards, shard, tableId))
            .toList();
  }

  @Override
  public void requireEmptyTier(String name) {
    runOnAll(engine -> engine.requireEmptyTier(name));
  }

  @Override
  public long placeByHeat() {
    return shards.engines().stream().mapToLong(StorageDatabase::placeByHeat).sum();
  }

  @Override
  public void sync() {
    shards.engines().forEach(StorageDatabase::sync);
  }

  @Override
  public void checkpoint() {
    shards.checkpoint();
  }

  @Override
  public List<String> erase(
      List<TableDefinition> tables, Map<Long, Long> consumed, Runnable check) {
    return concatenated(engine -> engine.erase(tables, consumed, check)).stream()
        .distinct()
        .toList();
  }

  @Override
  public CheckReport check() {
    return ShardReports.check(ofAll(StorageDatabase::check));
  }

  @Override
  public BranchSource branches() {
    return shards.branches();
  }

  @Override
  public BackupReport backup(String location, BackupProgress progress) {
    return ArchiveErasure.around(shards.engines(), () -> shards.backup(location, progress));
  }

  @Override
  public void awaitArranged(long indexId, IndexBuildWait wait) {
    runOnAll(engine -> engine.awaitArranged(indexId, wait));
  }

  @Override
  public long rowCount(long tableId) {
    return isAtHome(tableId) ? first.rowCount(tableId) : shards.rowCount(tableId);
  }

  @Override
  public List<TierUsage> tierUsage(long tableId) {
    return TierUsage.sum(ofTable(tableId, engine -> engine.tierUsage(tableId)));
  }

  @Override
  public @Nullable RemoteUsage remoteUsage(long tableId, TierPlace place) {
    return ShardReports.remoteUsage(
        shards.engines().stream()
            .map(engine -> engine.remoteUsage(tableId, place))
            .filter(Objects::nonNull)
            .toList());
  }

  @Override
  public List<ColumnCompression> compression(long tableId) {
    return ShardReports.compression(ofTable(tableId, engine -> engine.compression(tableId)));
  }

  @Override
  public List<SegmentInfo> segments() {
    return shards.report(ShardEngine::segments).stream().flatMap(List::stream).toList();
  }

  @Override
  public List<SegmentHeat> heat() {
    return shards.report(ShardEngine::heat).stream().flatMap(List::stream).toList();
  }

  @Override
  public List<TierMove> tierMoves() {
    return concatenated(StorageDatabase::tierMoves);
  }

  @Override
  public EngineMetrics.CacheUse cacheUse(long tableId) {
    return ShardReports.cacheUse(ofAll(engine -> engine.cacheUse(tableId)));
  }

  @Override
  public EngineMetrics metrics() {
    return ShardReports.metrics(ofAll(StorageDatabase::metrics));
  }

  @Override
  public DerivedIndexInfo derivedIndex(long objectId) {
    return ShardReports.derivedIndex(shards.report(engine -> engine.derivedIndex(objectId)));
  }

  @Override
  public void close() {
    shards.close();
  }
}
