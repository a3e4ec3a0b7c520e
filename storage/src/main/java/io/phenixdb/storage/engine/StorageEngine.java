package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.ServerRoles;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One open database: log, tables, indexes, graphs and tiers. Thread-safe; many can be open in one
 * process, one process owns a directory.
 *
 * <p>This interface declares transactions and the life cycle. Each other concern has a
 * superinterface.
 *
 * <p>Opened by {@code io.phenixdb.storage.database.DatabaseFiles.open(StorageOptions)}, the
 * composition root.
 */
public interface StorageEngine
    extends ClusterControl, TierControl, EngineMaintenance, EngineStatus, AutoCloseable {
  /** The latest committed catalog. */
  Catalog catalog();

  /** The {@link Catalog#stored} form of {@link #catalog}, without asking the server for roles. */
  Catalog storedCatalog();

  /**
   * From now on, {@link #catalog} and each statement of a transaction see the newest roles of a
   * server, whichever roles the database has stored.
   */
  void takeRolesFrom(Supplier<ServerRoles> server);

  /**
   * From now on, {@link #catalog} and transactions show a catalog with the migrations that its
   * files lack applied in memory.
   */
  void migrateInMemoryBy(Function<Catalog, PendingMigrations> migrations);

  /**
   * A reader of single rows by a unique key or by a secondary index, or null when the catalog is
   * not the published one or the columns include a pseudo-column.
   *
   * @param catalog that the table is of
   * @param keyColumns ordinals of the key's or the index's columns, in its order
   * @param columns ordinals of the columns that are wanted
   * @param sessionId the reading session, for the access log; 0 when unknown
   */
  @Nullable PointReader pointReader(
      Catalog catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      int[] columns,
      long sessionId);

  /** Begins a transaction whose snapshot holds every commit acknowledged before. */
  Transaction begin(IsolationLevel isolation, boolean readOnly);

  /** Begins a transaction that only reads, for the database's own ends: what it reads is no use. */
  Transaction beginUnrecorded();

  /**
   * Whether transactions may write: not in a database that is open for reading alone, nor on a
   * machine that follows another one.
   */
  boolean mayWrite();

  /** Whether it has shards in a cluster, where nodes other than the leader can change rows too. */
  default boolean writesOnEveryNode() {
    return catalog().sharding().hasShards() && shards().self() != null;
  }

  /**
   * Whether this node could write, but must leave to shard 0's leader what only one node may do.
   */
  default boolean defersToLeader() {
    return !mayWrite() && writesOnEveryNode();
  }

  /** Makes every commit durable that was acknowledged before, whatever its durability. */
  void sync();

  /** The shards of the database. */
  ShardControl shards();

  /** What is set for this database, and may be changed while it is open. */
  EngineSettings settings();

  /** What the database remembers of what happened to it. */
  EventJournal journal();

  /** Where the database lives, or null when it is in memory. */
  java.nio.file.@Nullable Path directory();

  /**
   * Ends background work, writes what must be written and releases the directory. Open transactions
   * are rolled back.
   */
  @Override
  void close();

  /** The prepared transactions. */
  TwoPhaseCommit twoPhaseCommit();

  /** A new holder of advisory locks. Its locks are void once a node has reopened its database. */
  AdvisoryLocks advisoryLocks(long sessionId);

  /**
   * The locks on all shards, or only the requests that wait. Rows and keys are listed only while
   * they have waiters.
   */
  List<LockInfo> locks(boolean onlyWaiting);
}
