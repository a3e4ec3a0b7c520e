package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A branch on a shard in this process. Confined to the transaction's thread. */
public final class LocalBranch implements Branch, BranchOperations {
  private final int shard;
  private final SnapshotSource snapshots;
  private final SnapshotRegistry.Pin pin;
  private final EngineTransaction local;
  private final LongSupplier timestamps;
  private List<TableEffects> committed = List.of();
  private boolean waitsTimed;
  private boolean receivedRows;

  /** Makes a shard ready to be read. */
  @FunctionalInterface
  public interface SnapshotSource {
    /**
     * Waits until the shard has applied all commits of a pinned snapshot, and returns its catalog.
     */
    CatalogVersion await(Snapshot snapshot);

    /** The newest timestamp up to a snapshot, with its catalog, that needs no wait for commits. */
    default long newestComplete(Snapshot snapshot) {
      return snapshot.timestamp();
    }
  }

  /**
   * The id that a branch logs, the locks that it takes, and the timestamps of its column patches.
   */
  record Owner(long id, TransactionLocks locks, LongSupplier timestamps) {}

  /** Begins a branch that locks in its own shard's lock table. The caller ends it. */
  public LocalBranch(int shard, TransactionSystem system, Start start, SnapshotSource snapshots) {
    this(
        shard,
        system,
        start,
        snapshots,
        new Owner(
            system.ids().next(),
            new TransactionLocks(system.locks()),
            () -> system.sequencer().timestamps().next()));
  }

  LocalBranch(
      int shard, TransactionSystem system, Start start, SnapshotSource snapshots, Owner owner) {
    this.shard = shard;
    this.snapshots = snapshots;
    this.timestamps = owner.timestamps();
    this.pin = system.state().snapshots().pin(start.snapshot()::timestamp);
    try {
      EngineTransaction.Options options =
          new EngineTransaction.Options(
              owner.id(), start.isolation(), start.readOnly(), start.recorded());
      this.local =
          new EngineTransaction(
              options, system, pin, snapshots.await(start.snapshot()), owner.locks());
      requireRetained(start.snapshot());
    } catch (RuntimeException e) {
      system.state().snapshots().unpin(pin);
      throw e;
    }
    local.becomeBranch(start.firstSnapshot());
    configure(start.settings());
  }

  /** The error of a snapshot whose row versions or catalog a replica may have dropped. */
  public static DatabaseException tooOld(int shard) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "the snapshot is too old for the replica of shard "
            + shard
            + "; run the transaction again");
  }

  private boolean isBehindHorizon(Snapshot snapshot) {
    return local.system().state().snapshots().isBehindHorizon(snapshot.timestamp());
  }

  private void requireRetained(Snapshot snapshot) {
    if (isBehindHorizon(snapshot)) {
      throw tooOld(shard);
    }
  }

  /**
   * Runs a task as the branch's only work. Closing the cursor ends the branch, as a failure to
   * start does.
   */
  public BatchCursor runAndEnd(Supplier<ShardTask> task) {
    try {
      BatchCursor rows = run(task.get());
      return new BatchCursor() {
        @Override
        public @Nullable Batch next() {
          return rows.next();
        }

        @Override
        public void close() {
          try {
            rows.close();
          } finally {
            end();
          }
        }
      };
    } catch (RuntimeException | Error e) {
      end();
      throw e;
    }
  }

  /** Names the rows that its constraints see. */
  public void setScope(ConstraintScope scope) {
    local.setScope(scope);
  }

  /** The catalog with the transaction's changes. */
  public CatalogVersion catalog() {
    return local.writeSet().catalog();
  }

  /** Whether the transaction has changed the catalog. */
  public boolean changesCatalog() {
    return local.writeSet().hasCatalogChanges();
  }

  boolean hasReceivedRows() {
    return receivedRows;
  }

  /** Releases its locks and its snapshot. */
  public void end() {
    local.end();
  }

  EngineTransaction local() {
    return local;
  }

  void setEffects(CommitEffects effects) {
    committed = effects.tables();
  }

  @Override
  public int shard() {
    return shard;
  }

  @Override
  public Transaction transaction() {
    return local;
  }

  @Override
  public BranchOperations operations() {
    return this;
  }

  @Override
  public Status status() {
    boolean writes = !local.writeSet().isEmpty();
    boolean participates =
        writes
            || !local.reads().isEmpty()
            || !local.locks().unwritten().isEmpty()
            || local.rowLocks().hasExplicit();
    return new Status(
        local.position(),
        writes,
        participates,
        isConstrained(),
        writes && BulkCommit.canLogSharedRows(local.writeSet()));
  }

  private boolean isConstrained() {
    for (TableWriteSet own : local.writeSet().tables()) {
      if (catalog().table(own.tableId()) instanceof TableDefinition table
          && (!table.foreignKeys().isEmpty()
              || !catalog().childrenOf(table.id()).isEmpty()
              || PeriodKeys.areOn(table)
              || !catalog().constraintIndexesOf(table.id()).isEmpty())) {
        return true;
      }
    }
    return false;
  }

  @Override
  public BatchCursor run(ShardTask task) {
    return task.isShort()
        ? task.open(local, shard)
        : TimedCursor.open(() -> task.open(local, shard), local.system().fragmentNanos());
  }

  /** It never commits, since that would save no message. */
  @Override
  public BranchWrite.Result write(BranchWrite write, BranchWrite.Options options) {
    return new BranchWrite.Result(new BranchWriter(this).run(write, options.lagsBehind()), 0);
  }

  SnapshotSource snapshots() {
    return snapshots;
  }

  @Override
  public void setWaitsTimed(boolean timed) {
    waitsTimed = timed;
  }

  /** What the coordinator has said about its lock waits. */
  public boolean areWaitsTimed() {
    return waitsTimed;
  }

  @Override
  public void configure(Settings settings) {
    local.setSession(settings.sessionId());
    local.enforceForeignKeys(settings.foreignKeys());
    local.setDurability(settings.durability());
    if (settings.modes() != null) {
      local.setConstraintModes(settings.modes());
    }
  }

  @Override
  public void releaseSnapshot() {
    local.releaseSnapshot();
  }

  @Override
  public void retainSnapshots() {
    local.snapshot().resume(false);
  }

  /**
   * The call may arrive long after its statement has ended. The pin has protected a newer snapshot.
   * An older one may be gone, which matters only if it is used.
   */
  @Override
  public void startStatement(Snapshot snapshot) {
    retainSnapshots();
    boolean pinned =
        snapshot.timestamp() >= local.snapshotTimestamp() && !local.snapshot().isLost();
    local.snapshot().startStatement(snapshot.timestamp(), snapshots.await(snapshot));
    local.snapshot().setLost(!pinned && isBehindHorizon(snapshot) ? tooOld(shard) : null);
  }

  @Override
  public void startAgain(Snapshot snapshot) {
    local.checkActive();
    retainSnapshots();
    CatalogVersion catalog = snapshots.await(snapshot);
    pin.moveTo(snapshot.timestamp());
    requireRetained(snapshot);
    local.startAgain(catalog);
  }

  /** Begins a schema change of all branches, of which this is the first. */
  public SchemaChange coordinateChange(
      ChangeScope scope, List<Branch> all, SchemaChange.Watcher watcher) {
    return new OnlineChange(
        scope,
        new LocalChange(local, timestamps),
        all.stream().skip(1).map(branch -> branch.operations().beginChange()).toList(),
        watcher);
  }

  @Override
  public ChangePart beginChange() {
    return new LocalChange(local, timestamps);
  }

  @Override
  public void beginVisit(Snapshot newer) {
    var _ = snapshots.await(newer);
    local.snapshot().beginVisit(newer.timestamp());
  }

  @Override
  public void endVisit() {
    local.snapshot().endVisit();
  }

  @Override
  public void adopt(CatalogChange change, long version) {
    CatalogVersion after = catalog().apply(change, version);
    local.schemaLocks().lockTables(ChangeFootprint.withShards(change, catalog(), after).tables());
    local.adopt(change, after);
  }

  @Override
  public ConstraintRows rows() {
    return new LocalScope(local);
  }

  @Override
  public TableReader learned(TableDefinition table) {
    return local.reader(table);
  }

  @Override
  public List<TableAccess> takeReads() {
    return List.of();
  }

  @Override
  public void dependOn(TableDefinition table) {
    local.reads(table.id()).addAll();
  }

  @Override
  public long[] visibleRows(TableDefinition table, long[] rowIds) {
    return Arrays.stream(rowIds).filter(rows().reader(table)::visible).toArray();
  }

  @Override
  public long[] claimVisible(TableDefinition table, long[] rowIds) {
    TableReader reader = local.read(table);
    return Arrays.stream(rowIds)
        .filter(rowId ->
            reader.visible(rowId) && local.claim(table, rowId, LockStrength.EXCLUSIVE, false))
        .toArray();
  }

  @Override
  public long[] ownRowIds(TableDefinition table) {
    return local.readers().ownRowIds(table.id());
  }

  @Override
  public long[] committedRowIds(long tableId) {
    return committed.stream()
        .filter(effects -> effects.tableId() == tableId)
        .flatMap(effects -> effects.inserted().stream())
        .flatMapToLong(rows -> LongStream.of(rows.rowIds()))
        .toArray();
  }

  @Override
  public long[] receive(TableDefinition table, Batch rows, @Nullable BitSet changed) {
    local.checkWritable();
    receivedRows = true;
    return local.changes().receive(table, rows, changed);
  }

  @Override
  public void release(TableDefinition table, long[] rowIds, boolean removesKeys) {
    local.checkWritable();
    local.changes().release(table, rowIds, removesKeys);
    if (removesKeys) {
      local.writeSet().table(table.id()).markKeysRemoved();
    }
  }

  @Override
  public void requireAbsent(TableDefinition table, KeyDefinition key, Batch values) {
    int number = table.keys().indexOf(key);
    ColumnVector[] columns = TransactionReader.columns(values);
    local.keyLocks().requireAbsent(table, number, columns, values.size());
    LatestRows rows = LatestRows.byKey(local, table, number);
    for (int row = 0; local.hasRowsOf(table.id()) && row < values.size(); row++) {
      if (rows.findOwn(columns, row) != 0) {
        throw UniqueKeys.violation(table, key, columns, row);
      }
    }
  }

  @Override
  public @Nullable Release nextRelease(int position) {
    return new ForeignKeys(local).nextRelease(position) instanceof ForeignKeys.Release next
        ? new Release(next.position(), next.parent().id(), next.firstNew() >= 0)
        : null;
  }

  @Override
  public Actions actions(int position, int foreignKey) {
    ForeignKeys keys = new ForeignKeys(local);
    ForeignKeys.Release release = requireNonNull(keys.nextRelease(position));
    List<Runnable> found = new ArrayList<>();
    return new Actions() {
      @Override
      public boolean find() {
        return found.addAll(
            keys.actions(KeyReference.to(catalog(), release.parent()).get(foreignKey), release));
      }

      @Override
      public void run() {
        found.forEach(Runnable::run);
      }
    };
  }

  @Override
  public void checkRows(int position) {
    local.checks().checkRows(position);
  }

  @Override
  public void checkDeferred() {
    local.checks().checkDeferred();
  }

  @Override
  public void markLocks(int mark) {
    local.locks().markSavepoint(mark);
  }

  @Override
  public void releaseLocks(int mark) {
    local.releaseLocks(mark);
  }
}
