package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One open database: log, tables, indexes, graphs and tiers. Thread-safe; many can be open in one
 * process, one process owns a directory.
 *
 * <p>Opened by {@code io.phenixdb.storage.database.DatabaseFiles.open(StorageOptions)}, the
 * composition root.
 */
public interface StorageEngine extends AutoCloseable {

  /** The latest committed catalog. */
  Catalog catalog();

  /**
   * A reader of single rows by a unique key or by a secondary index, or null when the catalog is
   * not the published one or the columns include a pseudo-column.
   *
   * @param catalog that the table is of
   * @param keyColumns ordinals of the key's or the index's columns, in its order
   * @param columns ordinals of the columns that are wanted
   * @param sessionId who reads, for the record of what is read; 0 when unknown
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

  /**
   * Returns once transactions that begin now see every commit that was acknowledged anywhere before
   * this call.
   *
   * @param staleMillis commits that were acknowledged so short a time before may be missing
   * @throws DatabaseException 55000 when this machine cannot ask the others
   */
  void catchUp(long staleMillis);

  /**
   * Whether the cluster has a leader and this node has applied every commit that is older than five
   * seconds; true without a cluster. Waits up to two seconds for the other nodes.
   */
  boolean isCurrent();

  /** Whether this machine follows its cluster, and what it took to keep it so. */
  NodeRecovery.Health health();

  /**
   * What became of a transaction, wherever it ran; null when it is so long ago that nobody
   * remembers.
   *
   * @param id as {@link Transaction#name} told it
   * @throws io.phenixdb.storage.error.DatabaseException 25006 where only the leader can tell, 55000
   *     when this machine cannot ask the others
   */
  @Nullable TransactionOutcome outcome(long id);

  /** The machines that keep the database, by their order; none when this is the only one. */
  List<SharedLog.Member> members();

  /** Opens a channel to the leader of the cluster; null while no other machine is known to lead. */
  @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver);

  /** Names who answers the channels that other machines of the cluster open. */
  void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer);

  /** How far each other machine is; none where this one does not lead. */
  List<SharedLog.Progress> progress();

  /**
   * Changes the list of machines that keep the database.
   *
   * @param alive called now and then while nothing has been changed yet; what it throws ends that
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 on a machine of its own, 25006 where
   *     another one leads, else as {@link SharedLog#change}
   */
  void changeNodes(NodeChange change, Runnable alive);

  /**
   * Runs an action soon after this machine has begun to lead others, each time.
   *
   * @param action takes the catalog as it was before anybody could write here
   */
  void whenLeading(Consumer<Catalog> action);

  /**
   * Moves rows to a tier: copy, verify, swap in the manifest, delete. Online and crash-safe.
   *
   * @param rowIds committed rows of the table; rows that are there already are left alone
   * @param reason for {@code sys.tier_moves}
   * @param progress called with the number of rows moved so far
   * @return rows moved
   */
  long moveTo(
      TableDefinition table,
      RowIdSet rowIds,
      TierPlace target,
      String reason,
      LongConsumer progress);

  /** Moves rows to one of the three tiers. */
  default long moveToTier(
      TableDefinition table, RowIdSet rowIds, Tier tier, LongConsumer progress) {
    return moveTo(table, rowIds, TierPlace.of(tier), "ALTER TABLE ... SET TIER", progress);
  }

  /**
   * Makes the folder of a tier of one's own, before it is in the catalog.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 in memory, 58030 where there can be
   *     no such folder
   */
  void prepareTier(TierDefinition tier);

  /** Refuses with 2BP01 while rows lie in a tier of one's own. */
  void requireEmptyTier(String name);

  /**
   * Applies the TIERING clauses and the tier policies of all tables as of now; returns rows moved
   * or deleted. A background thread calls it too.
   */
  long applyTierPolicies();

  /**
   * Says who applies tier policies, whose conditions are SQL: it moves rows by {@link #moveTo} and
   * returns how many.
   */
  void policiesAreAppliedBy(LongSupplier policies);

  /**
   * Says who applies the rules of tables to the rows that retention changes through foreign keys.
   */
  void retentionAppliesRules(RowRules rules);

  /** Runs background tasks of single tables and knows which of them fail. */
  TableUpkeep upkeep();

  /**
   * Learns how likely edges are to lead on from what was read so far, where graphs say so. A
   * background thread calls it too.
   *
   * @return how many edges were strengthened
   */
  long learnFromReads();

  /** Makes every commit durable that was acknowledged before, whatever its durability. */
  void sync();

  /**
   * Freezes committed delta rows into segments and writes a checkpoint, so that reopening reads
   * little of the log.
   */
  void checkpoint();

  /** Verifies every checksum, every key index and every derived index against its table. */
  CheckReport check();

  /**
   * Backs the database up while it is used: all commits acknowledged before the call are in it. A
   * folder that holds a backup of this database gets one more state, and only what it lacks.
   *
   * @param location a folder or an object store: absent, empty, or a backup of this database
   * @throws io.phenixdb.storage.error.DatabaseException 55000 when the folder holds something else,
   *     55006 when another backup writes to it, 22023 when it lies in the database directory, 0A000
   *     for a database in memory, XX001 when a file to be copied is damaged, 53100, 58030
   */
  BackupReport backup(String location, BackupProgress progress);

  /** The same to a folder. */
  default BackupReport backup(Path folder, BackupProgress progress) {
    return backup(folder.toString(), progress);
  }

  /** What a table has in a tier that is an object store; null for every other tier. */
  @Nullable RemoteUsage remoteUsage(long tableId, TierPlace place);

  /** What is set for this database, and may be changed while it is open. */
  EngineSettings settings();

  /** How the database is encrypted; null when it is not. */
  @Nullable EncryptionState encryption();

  /**
   * Encrypts the next file that the database has from before it was encrypted. A background thread
   * does it too, which is not to run at the same time.
   *
   * @return whether there may be more
   */
  boolean encryptNext();

  /**
   * Has the newest master key take over; takes a moment, whatever the size of the database.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 55000 when the database is not encrypted or
   *     the newest master key is in use already; as for an opening when the keys cannot be read
   */
  void rotateEncryptionKey();

  /** What the database remembers of what happened to it. */
  EventJournal journal();

  /** Use of each tier by a table. */
  List<TierUsage> tierUsage(long tableId);

  /** Live segments of all tables, for {@code sys.segments}. */
  List<SegmentInfo> segments();

  /** How the columns of a table are encoded in its segments; rows that lie in none do not count. */
  List<ColumnCompression> compression(long tableId);

  /**
   * How much each live segment is read, as far as this machine remembers; empty when nothing is
   * known. Answers never depend on it.
   */
  List<SegmentHeat> heat();

  /**
   * Puts rows that are read often into segments of their own, as far as that pays by now, whether
   * {@code adaptive_placement} is on or not. A background thread does it too where it is on.
   *
   * @return rows that were written anew
   */
  long placeByHeat();

  /** The last moves of rows since opening, the oldest first. */
  List<TierMove> tierMoves();

  /** Reads of a table's blocks since opening. */
  EngineMetrics.CacheUse cacheUse(long tableId);

  /** Counters since opening, for {@code sys.metrics} and Micrometer. */
  EngineMetrics metrics();

  /**
   * State of a derived index (vector index or graph) by its catalog id, for {@code
   * sys.vector_indexes}.
   */
  DerivedIndexInfo derivedIndex(long objectId);

  /**
   * Hurries the background until a vector index has arranged as many vectors as it holds now, so
   * that searches no longer rank them one by one. Commits go on meanwhile. Returns earlier when
   * nobody will do it: the index is dropped, the database closes, or background work fails or is
   * turned off.
   */
  void awaitArranged(long indexId, IndexBuildWait wait);

  /**
   * Tells how many bytes of the heap statements hold, so that the cache of blocks gives way to
   * them.
   */
  void yieldMemory(long heldByStatements);

  /** Where the database lives, or null when it is in memory. */
  java.nio.file.@Nullable Path directory();

  /**
   * Ends background work, writes what must be written and releases the directory. Open transactions
   * are rolled back.
   */
  @Override
  void close();
}
