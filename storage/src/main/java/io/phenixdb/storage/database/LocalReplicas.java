package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.engine.OpenTransactions;
import io.phenixdb.storage.engine.ReplicaEngines;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.report.ShardDemand;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The open replicas of shards on one node of a cluster. Thread-safe. */
final class LocalReplicas implements ReplicaEngines {
  private static final String SEED = "the manifest of a new shard";

  /** The first revision of the protocol in which nodes count their demand, and can pause. */
  private static final int DEMAND_REVISION = 6;

  private final StorageDatabase first;
  private final ShardFiles files;
  private final ClusterShards shards;
  private final Encryption encryption;
  private final Map<Integer, StorageDatabase> open = new ConcurrentSkipListMap<>();

  LocalReplicas(StorageDatabase first, ClusterShards shards) {
    this.first = first;
    this.files = new ShardFiles(first.parts());
    this.encryption =
        first
            .parts()
            .encryption()
            .forReplicas(requireNonNull(first.directory()).resolve(Sharding.FOLDER));
    this.shards = shards;
    open.put(0, first);
  }

  @Nullable StorageDatabase get(int shard) {
    return open.get(shard);
  }

  /** In the order of their shards, from shard 0 on. */
  List<StorageDatabase> all() {
    return List.copyOf(open.values());
  }

  @Override
  public Sharding sharding() {
    return first.catalog().sharding();
  }

  @Override
  public void splitGroup(int group, String reason, OpenTransactions transactions) {
    shards.splitGroup(group, reason, ClusterShards.locking(transactions));
  }

  @Override
  public void moveShard(int shard, int group, String reason) {
    shards.moveShard(shard, group, reason);
  }

  @Override
  public void regroup(String reason, OpenTransactions transactions) {
    shards.remapForNodes(UnaryOperator.identity(), reason, ClusterShards.locking(transactions));
  }

  @Override
  public void reshard(int count, String reason, OpenTransactions transactions) {
    shards.remapForNodes(map -> map.resharding(count), reason, ClusterShards.locking(transactions));
  }

  private Catalog newestCatalog() {
    return open.values().stream()
        .map(StorageDatabase::catalog)
        .max(Comparator.comparingLong(Catalog::version))
        .orElseThrow();
  }

  @Override
  public boolean isCommitted(int shard) {
    return shard <= newestCatalog().sharding().groupCount();
  }

  /** A new group starts with the catalog just before the one that names it. */
  @Override
  public boolean isRemoved(int shard) {
    Catalog newest = newestCatalog();
    return shard > newest.sharding().groupCount()
        && get(shard) instanceof StorageDatabase engine
        && engine.catalog().version() < newest.version();
  }

  @Override
  public void endArchive(int shard) {
    ShardFiles.endArchive(requireNonNull(get(shard)));
  }

  /** What {@link #create} needs on any node: a manifest, encrypted if the database is. */
  byte[] seed(DatabaseState.Published start) {
    String json = JsonText.write(RecordJson.toJson(DatabaseFiles.withoutRows(start)));
    return encryption.sealEntry(json.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void create(int shard, byte[] seed) {
    byte[] plain = encryption.isOn() ? encryption.openEntry(seed) : seed;
    Object json =
        plain == null ? null : JsonText.read(new String(plain, StandardCharsets.UTF_8), SEED);
    if (json == null) {
      throw new DatabaseException(SqlState.DATA_CORRUPTED, SEED + " cannot be read");
    }

    files.write(
        shard,
        RecordJson.fromJson(json, Manifest.class, SEED)
            .withDatabaseId(DatabaseFiles.newDatabaseId()));
  }

  @Override
  public void restore(Path backup, Path folder) {

    BackupRestore.restore(
        encryption,
        new BackupRestore.Request(backup, folder, List.of(), null),
        (_, _) -> {},
        BackupRestore.Extent.OTHER_SHARD);
  }

  @Override
  public void open(int shard, SharedLog log) {
    open.put(shard, files.openReplica(shard, log, encryption));
    first.parts().settings().sharedBy(open.size());
  }

  @Override
  public boolean mayWrite(int shard) {
    return get(shard) instanceof StorageDatabase engine && engine.mayWrite();
  }

  @Override
  public @Nullable DatabaseException broken(int shard) {
    return get(shard) instanceof StorageDatabase engine ? engine.cluster().broken() : null;
  }

  @Override
  public boolean mayHaveLongTransactions(int group) {
    return first.allNodesHave(DEMAND_REVISION)
        && shards.set().node().mayHaveLongTransactions(group);
  }

  @Override
  public void pause(int group, OpenTransactions transactions) {
    boolean insists = transactions == OpenTransactions.ABORT;
    if (first.allNodesHave(DEMAND_REVISION)
        && !shards.set().node().pause(group, insists)
        && !insists) {
      throw new DatabaseException(
          SqlState.LOCK_NOT_AVAILABLE,
          "the leader of group " + group + " cannot move now: its open transactions do not end");
    }
  }

  @Override
  public Map<String, Map<Integer, ShardDemand>> demand() {
    return groupCount() > 0 && first.allNodesHave(DEMAND_REVISION)
        ? shards.set().node().demandOfAll()
        : Map.of();
  }

  @Override
  public ShardUsage usage(int shard) {
    return get(shard) instanceof StorageDatabase engine ? usage(engine) : ShardUsage.NONE;
  }

  static ShardUsage usage(StorageDatabase engine) {
    List<TableStore> tables = engine.state().tables();
    return new ShardUsage(
        tables.stream().mapToLong(TableStore::liveRows).sum(),
        tables.stream()
            .flatMap(table -> table.tierUsage().stream())
            .mapToLong(TierUsage::bytes)
            .sum(),
        engine.parts().transactions().branchReads(),
        engine.parts().sequencer().rowsInserted() + engine.parts().sequencer().rowsDeleted());
  }

  @Override
  public void close(int shard) {
    StorageDatabase engine = open.remove(shard);
    if (engine == null) {
      return;
    }
    first.parts().settings().sharedBy(open.size());
    try {
      engine.cluster().leave();
      engine.retire();
    } finally {
      ShardFiles.close(engine);
    }
  }

  @Override
  public void countFailure() {
    first.upkeep().countFailure();
  }
}
