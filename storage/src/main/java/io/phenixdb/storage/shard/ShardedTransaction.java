package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ConstraintModes;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.access.ServerRoles;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.DuplicateAction;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.Participant;
import io.phenixdb.storage.engine.RowLockMode;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.SequencePlace;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.PartitionedScan;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.learned.CountCascade;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.BranchOperations.Settings;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.BranchlessReads;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.SequenceUse;
import io.phenixdb.storage.transaction.ShardAccess;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of a database with shards. It presents them as one engine, so that nothing above
 * storage depends on where rows are. Confined to one thread at a time.
 */
final class ShardedTransaction implements Transaction {
  private final ShardCoordinator coordinator;
  private final Routing routing;
  private final Branches branches;
  private final ShardAccess access;
  private final ShardedWrites writes;
  private RowRules rowRules = RowRules.NONE;
  private @Nullable ServerRoles roles;

  ShardedTransaction(
      ShardCoordinator coordinator, IsolationLevel isolation, boolean readOnly, boolean recorded) {
    this.coordinator = coordinator;
    this.routing = new Routing(this::branches, coordinator.routers());
    this.access = coordinator.shards().access();
    this.branches =
        new Branches(
            coordinator.shards().home(),
            access,
            new Branches.Mode(isolation, readOnly, recorded),
            shard -> new ShardScope(shard, new ShardedRows(this, shard), routing::of, null));
    this.writes = new ShardedWrites(branches, routing, coordinator.shards().probing());
    renewRoles();
  }

  private void renewRoles() {
    roles = coordinator.shards().home().serverRoles();
  }

  Branches branches() {
    return branches;
  }

  Routing routing() {
    return routing;
  }

  private Transaction on(int shard) {
    return branches.on(shard).transaction();
  }

  RowRules rowRules() {
    return rowRules;
  }

  /** Whether some shards are read in this process, which other threads and graphs require. */
  private boolean areLocal(int... shards) {
    branches.beginOn(shards);
    return Arrays.stream(shards).allMatch(shard -> branches.on(shard) instanceof LocalBranch);
  }

  /** A serializable read also depends on the rows that a new distribution would put elsewhere. */
  private Router forReading(TableDefinition table) {
    return isolation() == IsolationLevel.SERIALIZABLE
        ? routing.relyingOn(table)
        : routing.of(table);
  }

  private Router forReading(long tableId) {
    TableDefinition table = catalog().table(tableId);
    if (table == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_TABLE, "the table with id " + tableId + " does not exist");
    }
    return forReading(table);
  }

  @Override
  public TableReader read(TableDefinition table) {
    Router router = forReading(table);
    return router.isAtHome() ? on(0).read(table) : readByShard(table);
  }

  /** A reader that gives access to the table's part on each shard. */
  ShardedTableReader readByShard(TableDefinition table) {
    return new ShardedTableReader(forReading(table), shard -> on(shard).read(table))
        .asking(branches.branchless());
  }

  @Override
  public @Nullable PartitionedScan partition(TableDefinition table, ScanRequest request, int most) {
    Router router = forReading(table);
    if (request.firstRowId() == ScanRequest.UNPROCESSED
        || !areLocal(router.shardsOf(request.ranges()))) {
      return null;
    }
    if (router.isAtHome()) {
      return on(0).partition(table, request, most);
    }
    return readsCommitted(table) && request.maxBlocks() == ScanRequest.ALL_BLOCKS
        ? ShardedPartitions.of(
            Arrays.stream(router.shardsOf(request.ranges())).mapToObj(branches::on).toList(),
            table,
            request,
            most)
        : null;
  }

  @Override
  public @Nullable TableReader readElsewhere(TableDefinition table) {
    Router router = routing.of(table);
    if (!areLocal(router.shards())) {
      return null;
    }
    if (router.isAtHome()) {
      return on(0).readElsewhere(table);
    }
    return readsCommitted(table)
        ? new ShardedTableReader(router, shard -> requireNonNull(on(shard).readElsewhere(table)))
        : null;
  }

  @Override
  public int[] shardsOf(TableDefinition table, List<ColumnRange> ranges) {
    return forReading(table).shardsOf(ranges).clone();
  }

  @Override
  public BatchCursor run(int shard, ShardTask task) {
    return branches.branchless().run(shard, task);
  }

  private boolean readsCommitted(TableDefinition table) {
    return branches.begun().stream()
        .filter(LocalBranch.class::isInstance)
        .allMatch(branch -> branch.transaction().readElsewhere(table) != null);
  }

  @Override
  public VectorReader read(VectorIndexDefinition index) {
    Router router = forReading(index.tableId());
    return router.isAtHome()
        ? on(0).read(index)
        : new ShardedVectorReader(index, router, shard -> on(shard).read(index));
  }

  @Override
  public TextReader read(TextIndexDefinition index) {
    Router router = forReading(index.tableId());
    return router.isAtHome()
        ? on(0).read(index)
        : new ShardedTextReader(
            index, router.shards(), shard -> on(shard).read(index), branches.branchless());
  }

  @Override
  public GraphReader read(PropertyGraphDefinition graph) {
    return graph.tableIds().stream().allMatch(tableId -> forReading(tableId).isAtHome())
            && areLocal(0)
        ? on(0).read(graph)
        : coordinator.graphs().read(graph, this);
  }

  @Override
  public long[] insert(TableDefinition table, Batch rows) {
    return writes.insert(table, rows, false);
  }

  @Override
  public long[] insertLast(TableDefinition table, Batch rows) {
    return writes.insert(table, rows, true);
  }

  @Override
  public @Nullable List<Batch> modify(
      TableDefinition table, int shard, ShardTask task, boolean isLast) {
    return writes.modify(table, shard, task, isLast);
  }

  @Override
  public void delete(TableDefinition table, long[] rowIds, int count) {
    if (catalog().isLearnedFrom(table.id())) {
      new CountCascade(this, table)
          .delete(rowIds, count, () -> writes.delete(table, rowIds, count));
    } else {
      writes.delete(table, rowIds, count);
    }
  }

  @Override
  public long[] update(TableDefinition table, long[] rowIds, Batch rows, BitSet changed) {
    return catalog().isLearnedFrom(table.id())
        ? new CountCascade(this, table)
            .update(rowIds, rows, () -> writes.update(table, rowIds, rows, changed))
        : writes.update(table, rowIds, rows, changed);
  }

  @Override
  public void truncate(TableDefinition table) {
    Batches.forEach(
        new ShardedRows(this, 0).reader(table),
        ScanRequest.of(ScanRequest.ROW_ID),
        rows -> delete(table, ((LongColumn) rows.column(0)).values(), rows.size()));
  }

  @Override
  public void change(CatalogChange change) {
    writes.changeCatalog(() -> branches.change(catalog().storable(change)));
  }

  @Override
  public SchemaChange beginSchemaChange(SchemaChange.Watcher watcher) {
    LocalBranch home = branches.beginOnAll(catalog().sharding().layout());
    return home.coordinateChange(
        new ShardedChange(this, writes, access), branches.begun(), watcher);
  }

  @Override
  public boolean hasRowsOf(long tableId) {
    return branches.begun().stream()
        .anyMatch(
            branch -> branch.status().position() > 0 && branch.transaction().hasRowsOf(tableId));
  }

  @Override
  public long[] unreferenced(TableDefinition table, long[] rowIds) {
    return on(0).unreferenced(table, rowIds); // Its constraints see all shards.
  }

  @Override
  public boolean claim(TableDefinition table, long rowId, LockStrength strength, boolean wait) {
    return on(ShardRowIds.shard(rowId)).claim(table, ShardRowIds.local(rowId), strength, wait);
  }

  @Override
  public boolean lockRow(TableDefinition table, long rowId, RowLockMode mode, boolean wait) {
    branches.lockAtHome(table, mode.strength());
    return on(ShardRowIds.shard(rowId)).lockRow(table, ShardRowIds.local(rowId), mode, wait);
  }

  @Override
  public BitSet lockFreeRows(TableDefinition table, long[] rowIds, RowLockMode mode) {
    branches.lockAtHome(table, mode.strength());
    BitSet locked = new BitSet();
    for (RowGroup group : RowGroup.of(rowIds, rowIds.length)) {
      on(group.shard()).lockFreeRows(table, group.localIds(rowIds), mode).stream()
          .forEach(i -> locked.set(group.positions()[i]));
    }
    return locked;
  }

  @Override
  public boolean tryLockFinalBuckets(TableDefinition stale) {
    // A writer takes the lock on the shard where it notes its spans.
    return Arrays.stream(routing.relyingOn(stale).shards())
        .allMatch(shard -> on(shard).tryLockFinalBuckets(stale));
  }

  @Override
  public void lockForWrite(TableDefinition table, long[] rowIds, boolean deletes) {
    branches.lockAtHome(table, LockStrength.EXCLUSIVE);
    RowGroup.of(rowIds, rowIds.length)
        .forEach(group -> on(group.shard()).lockForWrite(table, group.localIds(rowIds), deletes));
  }

  @Override
  public void setHidden(TableDefinition table, long rowId, boolean hidden) {
    if (!routing.writing(table).isReplicated()) {
      on(ShardRowIds.shard(rowId)).setHidden(table, ShardRowIds.local(rowId), hidden);
    }
  }

  @Override
  public void lockKeys(TableDefinition table, int key, Batch values, DuplicateAction action) {
    writes.lockKeys(table, key, values, action);
  }

  @Override
  public void share(TableDefinition table, long[] rowIds) {
    RowGroup.of(rowIds, rowIds.length)
        .forEach(group -> on(group.shard()).share(table, group.localIds(rowIds)));
  }

  @Override
  public void lock(TableDefinition table, LockStrength strength, boolean atOnce) {
    // Shard 0 comes first, so that two who lock the table meet there whatever its distribution.
    IntStream.concat(IntStream.of(0), Arrays.stream(routing.relyingOn(table).shards()))
        .distinct()
        .forEach(shard -> on(shard).lock(table, strength, atOnce));
  }

  @Override
  public void lock(TableDefinition table, LockMode mode, boolean atOnce) {
    if (mode != LockMode.SHARE && mode != LockMode.ACCESS_EXCLUSIVE) {
      on(0).lock(table, mode, atOnce);
    }
    if (mode.blocksWriters()) {
      lock(
          table,
          mode == LockMode.ACCESS_EXCLUSIVE ? LockStrength.EXCLUSIVE : LockStrength.SHARED,
          atOnce);
    }
  }

  @Override
  public void lockExplicitly(TableDefinition table, LockMode mode, boolean atOnce) {
    on(0).lockExplicitly(table, mode, atOnce);
    if (mode.blocksWriters()) {
      Arrays.stream(routing.relyingOn(table).shards())
          .filter(shard -> shard != 0)
          .forEach(shard -> on(shard).lockExplicitly(table, mode, atOnce));
    }
  }

  @Override
  public void enforceForeignKeys(boolean enforced) {
    Settings old = branches.settings();
    branches.configure(new Settings(old.sessionId(), enforced, old.modes(), old.durability()));
  }

  @Override
  public void setConstraintModes(ConstraintModes modes) {
    Settings old = branches.settings();
    branches.configure(new Settings(old.sessionId(), old.foreignKeys(), modes, old.durability()));
  }

  @Override
  public void checkImmediateConstraints() {
    branches.begun().forEach(branch -> on(branch.shard()).checkImmediateConstraints());
  }

  @Override
  public void setRowRules(RowRules rules) {
    rowRules = rules;
  }

  @Override
  public void setSequence(long sequenceId, long value, boolean taken) {
    on(0).setSequence(sequenceId, value, taken);
    coordinator.shards().awaitHomeDecided();
  }

  @Override
  public void startStatement() {
    branches.startStatement(routing::validate);
    renewRoles();
  }

  @Override
  public void renewSnapshot() {
    branches.renewSnapshot(routing::validate);
    renewRoles();
  }

  @Override
  public void releaseSnapshot() {
    branches.releaseSnapshot();
  }

  @Override
  public void saveSnapshot() {
    branches.saveSnapshot();
  }

  @Override
  public void restoreSnapshot() {
    branches.restoreSnapshot();
  }

  @Override
  public void startAgain() {
    branches.startAgain();
    renewRoles();
    routing.clear();
  }

  @Override
  public long commit(CommitWait wait) {
    return commit(wait, () -> {});
  }

  /** Commits, and then runs an action that may still ask the branches. */
  long commit(CommitWait wait, Runnable committed) {
    return branches.commit(wait, routing::validate, committed);
  }

  @Override
  public void allowStaleness(long millis) {
    branches.startAt(access.snapshot(millis));
  }

  @Override
  public void connectTo(int[] shards) {
    branches.beginOn(needingBranches(shards).toArray());
  }

  private IntStream needingBranches(int[] shards) {
    BranchlessReads branchless = branches.branchless();
    return Arrays.stream(shards).filter(shard -> !branchless.runsAlone(shard));
  }

  @Override
  public void close() {
    branches.close();
  }

  @Override
  public int position() {
    return branches.position();
  }

  @Override
  public void readAt(int position) {
    branches.readAt(position);
  }

  @Override
  public int readPosition() {
    return branches.readPosition();
  }

  @Override
  public int markLocks() {
    return branches.markLocks();
  }

  @Override
  public void releaseLocks(int mark) {
    branches.releaseLocks(mark);
  }

  @Override
  public Participant participant(Supplier<Participant> first) {
    return branches.participant(first);
  }

  @Override
  public void rollbackTo(int position) {
    branches.rollbackTo(position);
  }

  @Override
  public void applyActions(int from, int to) {
    branches.applyActions(from, to);
  }

  @Override
  public void checkForeignKeys(int from, int to, Due due) {
    branches.checkForeignKeys(from, to, due);
  }

  @Override
  public void completeStatement(int position) {
    branches.completeStatement(position);
  }

  @Override
  public void rollback() {
    branches.rollback();
  }

  @Override
  public long id() {
    return branches.id();
  }

  @Override
  public long name() {
    return branches.name();
  }

  @Override
  public IsolationLevel isolation() {
    return branches.mode().isolation();
  }

  @Override
  public boolean readOnly() {
    return branches.mode().readOnly();
  }

  @Override
  public void setSession(long sessionId) {
    Settings old = branches.settings();
    branches.configure(new Settings(sessionId, old.foreignKeys(), old.modes(), old.durability()));
  }

  @Override
  public long snapshotTimestamp() {
    return branches.snapshot().timestamp();
  }

  @Override
  public void adoptSnapshot(long timestamp, Catalog catalog) {
    branches.startAt(new DatabaseState.Published(timestamp, (CatalogVersion) catalog.stored()));
  }

  @Override
  public Catalog committedCatalog() {
    return branches.committedCatalog().withRoles(roles);
  }

  @Override
  public ConstraintModes constraintModes() {
    return requireNonNullElse(branches.settings().modes(), ConstraintModes.DECLARED);
  }

  @Override
  public Durability durability() {
    return branches.settings().durability();
  }

  @Override
  public void setDurability(Durability durability) {
    Settings old = branches.settings();
    branches.configure(new Settings(old.sessionId(), old.foreignKeys(), old.modes(), durability));
  }

  @Override
  public void setCaller(Object caller, LockWait wait, boolean ofOneStatement) {
    access.setCaller(caller, wait, ofOneStatement);
  }

  @Override
  public Catalog catalog() {
    return coordinator.shards().home().migrated(branches.catalog()).withRoles(roles);
  }

  @Override
  public long newObjectId() {
    return branches.home().newObjectId();
  }

  @Override
  public long nextSequenceValues(long sequenceId, int count) {
    return useAtLeader(new SequenceUse.Take(sequenceId, count)) instanceof Long first
        ? first
        : branches.home().nextSequenceValues(sequenceId, count);
  }

  /** A branch on shard 0 may have created or restarted the sequence, so it takes precedence. */
  private @Nullable Long useAtLeader(SequenceUse use) {
    return branches.hasBegun(0) ? null : coordinator.shards().useSequence(use);
  }

  @Override
  public SequencePlace sequencePlace(long sequenceId) {
    return branches.home().sequencePlace(sequenceId);
  }

  @Override
  public void advanceSequence(long sequenceId, long value) {
    if (useAtLeader(new SequenceUse.Advance(sequenceId, value)) == null) {
      branches.home().advanceSequence(sequenceId, value);
    }
  }

  @Override
  public void restartSequence(long sequenceId, long value) {
    branches.home().restartSequence(sequenceId, value);
  }

  @Override
  public void participantWrites() {
    branches.home().participantWrites();
  }
}
