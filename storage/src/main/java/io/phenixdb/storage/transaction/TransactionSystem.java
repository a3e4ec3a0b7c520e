package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.ServerRoles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TransactionOutcome;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.runtime.schedule.Pacer;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredRowReader;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import io.phenixdb.storage.transaction.lock.LockTable;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Begins transactions and holds what they share: the sequencer, ids, counters. Thread-safe. */
public final class TransactionSystem {
  private final long instanceId = ThreadLocalRandom.current().nextLong();
  private final DatabaseState state;
  private final CommitSequencer sequencer;
  private final DerivedIndexFactory factory;
  private final LockTable locks = new LockTable();
  private final SerialOrder serialOrder = new SerialOrder();
  private final OpenKeys[] openKeys =
      Stream.generate(OpenKeys::new).limit(256).toArray(OpenKeys[]::new);
  private final Durability durability;
  private final TransactionIds ids;
  private final AtomicLong nextObjectId;
  private final AtomicLong privateVersion = new AtomicLong();
  private final LongAdder commits = new LongAdder();
  private final Pacer pacer = new Pacer(this::commits);
  private final LongAdder rollbacks = new LongAdder();
  private final LongAdder conflicts = new LongAdder();
  private final LongAdder rejections = new LongAdder();
  private final LongAdder branchReads = new LongAdder();
  private final LongAdder fragmentNanos = new LongAdder();
  private volatile @Nullable AccessRecorder recorder;
  private volatile boolean sharesValues;
  private volatile @Nullable Coordinator coordinator;
  private volatile @Nullable Coordinator standby;

  /** Null until it is first needed. */
  private volatile @Nullable PreparedTransactions prepared;

  private volatile @Nullable Function<Catalog, PendingMigrations> migrations;
  private volatile @Nullable Supplier<ServerRoles> roles;
  private volatile boolean closed;
  private volatile boolean retired;

  /**
   * The transactions of an engine.
   *
   * @param ids for transactions
   * @param durability when commits are acknowledged unless a transaction says otherwise
   * @param firstObjectId above every id in the catalog
   */
  public TransactionSystem(
      DatabaseState state,
      CommitSequencer sequencer,
      DerivedIndexFactory factory,
      TransactionIds ids,
      Durability durability,
      long firstObjectId) {
    this.ids = ids;
    this.state = state;
    this.sequencer = sequencer;
    this.factory = factory;
    this.durability = durability;
    this.nextObjectId = new AtomicLong(firstObjectId);
  }

  /** Has it recorded what transactions read; null to stop. */
  public void record(@Nullable AccessRecorder accesses) {
    recorder = accesses;
  }

  /**
   * Lets updates share large values with earlier row versions, unless other nodes read the log. A
   * database with a change feed must not call it, because the feed takes whole rows from the log.
   */
  public void shareValues() {
    sharesValues = !sequencer().log().isShared();
  }

  boolean sharesValues() {
    return sharesValues;
  }

  /** Where it is recorded what is read, or null. */
  public @Nullable AccessRecorder recorder() {
    return recorder;
  }

  /** Where rows of transactions go that do not fit into the memory, or null. */
  @Nullable ScratchFiles files() {
    return state.scratchFiles();
  }

  TransactionIds ids() {
    return ids;
  }

  /** What became of a transaction, as far as this machine knows; null when it cannot know. */
  public @Nullable TransactionOutcome outcome(long id) {
    boolean running = ids.isRunning(id); // First: it is among the commits before it has ended.
    if (state.namedCommits().contains(id)) {
      return TransactionOutcome.COMMITTED;
    } else if (running) {
      return TransactionOutcome.IN_PROGRESS;
    }
    return state.namedCommits().covers(id) ? TransactionOutcome.ABORTED : null;
  }

  /** Begins a transaction. */
  public Transaction begin(IsolationLevel isolation, boolean readOnly) {
    return begin(isolation, readOnly, true);
  }

  /**
   * Begins an internal transaction. Its reads are not recorded, and it is counted only if it
   * writes.
   */
  public Transaction beginUnrecorded(boolean readOnly) {
    return begin(IsolationLevel.SNAPSHOT, readOnly, false);
  }

  private Transaction begin(IsolationLevel isolation, boolean readOnly, boolean recorded) {
    checkOpen();
    Coordinator sharded = coordinator;
    if (sharded != null) {
      return sharded.begin(isolation, readOnly, recorded);
    }
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
    CatalogVersion catalog = catalogAt(pin);
    if (catalog.sharding().hasShards()) {
      state.snapshots().unpin(pin);
      return Objects.requireNonNull(standby == null ? coordinator : standby)
          .begin(isolation, readOnly, recorded);
    }
    EngineTransaction transaction =
        begin(
            new EngineTransaction.Options(ids.next(), isolation, readOnly, recorded), pin, catalog);
    if (isolation == IsolationLevel.SERIALIZABLE && !sequencer.log().isShared()) {
      try {
        serialOrder.join(transaction);
      } catch (RuntimeException e) {
        transaction.end();
        throw e;
      }
    }
    return transaction;
  }

  EngineTransaction begin(
      EngineTransaction.Options options, SnapshotRegistry.Pin pin, CatalogVersion catalog) {
    return new EngineTransaction(options, this, pin, catalog, new TransactionLocks(locks));
  }

  /** Begins an internal transaction that stays on this engine, even with shards. */
  EngineTransaction beginOwn(long id) {
    checkOpen();
    SnapshotRegistry.Pin pin = state.snapshots().pin(() -> state.published().timestamp());
    return begin(
        new EngineTransaction.Options(id, IsolationLevel.SNAPSHOT, false, false),
        pin,
        catalogAt(pin));
  }

  /** The two-phase commits. */
  public synchronized PreparedTransactions prepared() {
    PreparedTransactions known = prepared;
    if (known == null) {
      known = new PreparedTransactions(this);
      prepared = known;
    }
    return known;
  }

  /** The same, or null if there have been none. */
  @Nullable PreparedTransactions preparedIfUsed() {
    return prepared;
  }

  /** Opens the prepared transactions with their locks, before the engine takes commits. */
  public void restorePrepared() {
    if (prepared != null || !state.published().catalog().preparedTables().isEmpty()) {
      prepared().restore();
    }
  }

  /** Gives up the locks of prepared transactions, once the engine takes no more commits. */
  public void releasePrepared() {
    PreparedTransactions known = prepared;
    if (known != null) {
      known.release();
    }
  }

  SerialOrder serialOrder() {
    return serialOrder;
  }

  /** Begins the transactions of a database with shards. */
  @FunctionalInterface
  public interface Coordinator {
    /** Begins a transaction; {@code recorded} is false for work of the engine itself. */
    Transaction begin(IsolationLevel isolation, boolean readOnly, boolean recorded);
  }

  /** Leaves new transactions to a coordinator whenever the catalog has shards. */
  public void coordinateShardsBy(Coordinator sharded) {
    standby = sharded;
  }

  /** Whether transactions are begun by a coordinator. */
  public boolean isCoordinated() {
    return coordinator != null
        || (standby != null && state.published().catalog().sharding().hasShards());
  }

  /** Counts a read that this replica of a shard serves. */
  public void countBranchRead() {
    branchReads.increment();
  }

  /** The snapshots and lookups by key that this replica of a shard has served. */
  public long branchReads() {
    return branchReads.sum();
  }

  /** The time that this replica of a shard has spent on tasks that are not short. */
  public LongAdder fragmentNanos() {
    return fragmentNanos;
  }

  /**
   * Leaves new transactions to a coordinator even without shards, until it is called with null.
   * Those that are open can no longer commit writes.
   */
  public void coordinateBy(@Nullable Coordinator sharded) {
    var unused =
        sequencer.quiesced(() -> {
          if (sharded != null && prepared != null) {
            prepared().requireNone();
          }
          coordinator = sharded;
          return 0;
        });
  }

  /** Raises 40001 if a transaction that knows nothing of shards must not continue. */
  void requireUnsharded() {
    if (isCoordinated()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "shards were added to the database; run the transaction again");
    }
  }

  /** The newest state, for a transaction that knows nothing of shards. */
  DatabaseState.Published newestUnsharded() {
    DatabaseState.Published newest = state.published();
    requireUnsharded();
    return newest;
  }

  /**
   * A reader of single rows, or null when the catalog is not the published one, no index is over
   * the key columns, or a pseudo-column is wanted.
   */
  public @Nullable PointReader pointReader(
      Catalog catalog,
      TableDefinition table,
      List<Integer> keyColumns,
      int[] columns,
      long sessionId) {
    checkOpen();
    TableStore store = state.table(table.id());
    CatalogVersion published = state.published().catalog();
    // A catalog of the same version is that of a database whose place this one has taken.
    if (store == null
        || catalog.version() < 0
        || published.version() != catalog.stored().version()) {
      return null;
    }
    for (int column : columns) {
      if (column < 0) {
        return null;
      }
    }
    StoredRowReader rows = StoredRowReader.of(store, table, keyColumns, columns);
    return rows == null
        ? null
        : new PublishedRowReader(
            this, published, table.id(), rows, new IndexColumns(table, keyColumns), sessionId);
  }

  /** The catalog of a fresh pin; moves the pin on when a commit came in between. */
  public CatalogVersion catalogAt(SnapshotRegistry.Pin pin) {
    DatabaseState.Published published = state.published();
    pin.moveTo(published.timestamp());
    return published.catalog();
  }

  /** The committed state. */
  public DatabaseState state() {
    return state;
  }

  CommitSequencer sequencer() {
    return sequencer;
  }

  /** The locks of its transactions. */
  public LockTable locks() {
    return locks;
  }

  OpenKeys openKeys(long tableId) {
    return openKeys[(int) tableId & (openKeys.length - 1)];
  }

  /** Makes the derived indexes. */
  public DerivedIndexFactory factory() {
    return factory;
  }

  Durability durability() {
    return durability;
  }

  long newObjectId() {
    return nextObjectId.getAndIncrement();
  }

  /** Other machines have given out object ids below this one. */
  public void objectIdsFrom(long least) {
    nextObjectId.accumulateAndGet(least, Math::max);
  }

  /** The next object id, for the manifest. */
  public long nextObjectId() {
    return nextObjectId.get();
  }

  /** A number for a catalog that only one transaction sees. */
  long nextPrivateVersion() {
    return privateVersion.decrementAndGet();
  }

  /** Throws 57P01 once the database is closed; 40001 when another one takes its place. */
  public void checkOpen() {
    if (!closed) {
      return;
    }
    throw retired
        ? new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "this node has reopened its database to follow the cluster; run the transaction again")
        : new DatabaseException(SqlState.SHUTTING_DOWN, "the database has been closed");
  }

  /** Refuses everything from now on, for another database takes this one's place. */
  public void retire() {
    retired = true;
    close();
  }

  /** Whether it is closed, or lacks a commit that could not be applied. */
  public boolean isBroken() {
    return closed || sequencer.broken() != null;
  }

  boolean isRetired() {
    return retired;
  }

  /** Refuses everything from now on. */
  public void close() {
    closed = true;
    releasePrepared();
  }

  void countCommit() {
    commits.increment();
  }

  void countRollback() {
    rollbacks.increment();
  }

  void countRejection() {
    rejections.increment();
  }

  /** Commits that have failed their validation so far. */
  public long rejections() {
    return rejections.sum();
  }

  void countConflict() {
    conflicts.increment();
  }

  /** Commits so far, read-only ones included. */
  public long commits() {
    return commits.sum() + sequencer.commits();
  }

  /** Rollbacks so far, failed commits included. */
  public long rollbacks() {
    return rollbacks.sum() + sequencer.failures();
  }

  /** Transactions that wait for a lock of another one. */
  public int waiting() {
    return locks.waiting();
  }

  /** Serialization failures so far. */
  public long conflicts() {
    return conflicts.sum() + sequencer.conflicts();
  }

  /** Paces long schema changes and the background work that they cause. */
  public Pacer pacer() {
    return pacer;
  }

  /** A random number that tells this engine from all others, also from its own earlier openings. */
  long instanceId() {
    return instanceId;
  }

  /** Sets what {@link #migrated} applies. */
  public void migrateInMemoryBy(Function<Catalog, PendingMigrations> pending) {
    migrations = pending;
  }

  /** Sets where {@link #serverRoles} come from. */
  public void takeRolesFrom(Supplier<ServerRoles> server) {
    roles = server;
  }

  /** The roles that a statement gets if it starts now; null for those of its catalog. */
  public @Nullable ServerRoles serverRoles() {
    Supplier<ServerRoles> server = roles;
    return server == null ? null : server.get();
  }

  /** A catalog with the migrations that it lacks. */
  public CatalogVersion migrated(CatalogVersion stored) {
    Function<Catalog, PendingMigrations> pending = migrations;
    return pending == null ? stored : stored.migrated(pending);
  }
}
