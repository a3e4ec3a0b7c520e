package io.phenixdb.storage.transaction;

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
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.PartitionedScan;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.engine.spi.GraphIndex;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.learned.CountCascade;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SequenceState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of an engine. Confined to one thread at a time; the sequencer reads its write set
 * during {@link #commit} on the same thread.
 */
final class EngineTransaction implements Transaction, LockingTransaction {
  private long id;
  private final IsolationLevel isolation;
  private final boolean readOnly;
  private final boolean recorded;
  private final TransactionSystem system;
  private final DatabaseState state;
  private final SnapshotRegistry.Pin pin;
  private final WriteSet writes;
  private final TransactionSequences sequences;
  private final TransactionReaders readers;
  private final Map<Long, TableReads> reads = new HashMap<>();
  private final TransactionLocks locks;
  private final SchemaLocks schemaLocks = new SchemaLocks(this);
  private final RowLocks rowLocks;
  private @Nullable KeyLocks keyLocks;
  private @Nullable KeyShares keyShares;
  private final RowChanges changes;
  private final PrivateIndexes privateIndexes;
  private final ReadTraces traces;
  private final TransactionSnapshot snapshot;
  private SerialOrder.@Nullable Member serial;
  private Durability durability;
  private final ConstraintChecks checks = new ConstraintChecks(this);
  private RowRules rowRules = RowRules.NONE;
  private final Participation participation = new Participation();
  private @Nullable ConstraintScope scope;
  private @Nullable PendingDefinitions definitions;
  private @Nullable ServerRoles roles;
  private boolean branch;
  private boolean ended;
  private int lockMarks;

  /** What a transaction is begun with. */
  record Options(long id, IsolationLevel isolation, boolean readOnly, boolean recorded) {}

  EngineTransaction(
      Options options,
      TransactionSystem system,
      SnapshotRegistry.Pin pin,
      CatalogVersion catalog,
      TransactionLocks locks) {
    this.id = options.id();
    this.isolation = options.isolation();
    this.readOnly = options.readOnly();
    this.recorded = options.recorded();
    this.system = system;
    this.state = system.state();
    this.pin = pin;
    this.roles = system.serverRoles();
    this.writes = new WriteSet(catalog, state.hotBudget(), system.files());
    this.sequences = new TransactionSequences(writes, state, locks);
    this.snapshot = new TransactionSnapshot(this, pin);
    this.locks = locks;
    this.rowLocks = new RowLocks(this, locks);
    this.changes = new RowChanges(this, system, writes);
    this.readers = new TransactionReaders(this, state);
    this.privateIndexes = new PrivateIndexes(system);
    this.durability = system.durability();
    this.traces = new ReadTraces(id, recorded, system);
  }

  /** Makes it a branch of a distributed transaction, which began at a snapshot. */
  void becomeBranch(long begunAt) {
    branch = true;
    snapshot.setFirst(begunAt);
  }

  @Override
  public ConstraintScope scope() {
    if (scope == null) {
      scope = new LocalScope(this);
    }
    return scope;
  }

  @Override
  public ConstraintScope scopeOf(TableDefinition table, List<Integer> ordinals) {
    return scope().isColocated(table, ordinals) ? new LocalScope(this) : scope();
  }

  void setScope(ConstraintScope wider) {
    scope = wider;
  }

  @Override
  public TransactionSystem system() {
    return system;
  }

  TransactionReaders readers() {
    return readers;
  }

  RowChanges changes() {
    return changes;
  }

  @Override
  public long rowIdSpace() {
    return system.instanceId();
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public long name() {
    checkActive();
    id = system.ids().name(id);
    return id;
  }

  @Override
  public IsolationLevel isolation() {
    return isolation;
  }

  @Override
  public boolean readOnly() {
    return readOnly;
  }

  @Override
  public long snapshotTimestamp() {
    return snapshot.timestamp();
  }

  @Override
  public void enforceForeignKeys(boolean enforced) {
    checks.enforceForeignKeys(enforced);
  }

  @Override
  public void setRowRules(RowRules rules) {
    rowRules = rules;
  }

  @Override
  public ConstraintModes constraintModes() {
    return checks.modes();
  }

  @Override
  public void setConstraintModes(ConstraintModes modes) {
    checks.setModes(modes);
  }

  ConstraintChecks checks() {
    return checks;
  }

  @Override
  public void checkImmediateConstraints() {
    checkActive();
    checks.checkImmediate();
  }

  RowRules rowRules() {
    return rowRules;
  }

  @Override
  public long[] unreferenced(TableDefinition table, long[] rowIds) {
    return new ForeignKeys(this).unreferenced(table, rowIds);
  }

  @Override
  public Durability durability() {
    return durability;
  }

  @Override
  public void setDurability(Durability wanted) {
    durability = wanted;
  }

  @Override
  public void setSession(long sessionId) {
    traces.setSession(sessionId);
    locks.setSession(sessionId);
  }

  ReadTraces traces() {
    return traces;
  }

  /** Whether what it reads counts; not for work of the engine itself. */
  boolean recorded() {
    return recorded;
  }

  /** The snapshot of the first statement: whatever was committed later may be in conflict. */
  long firstSnapshot() {
    return snapshot.first();
  }

  @Override
  public TransactionSnapshot snapshot() {
    return snapshot;
  }

  /** Its place among the serializable transactions, if they are tracked. */
  SerialOrder.@Nullable Member serial() {
    return serial;
  }

  void setSerial(SerialOrder.Member member) {
    serial = member;
  }

  @Override
  public WriteSet writeSet() {
    return writes;
  }

  @Override
  public Map<Long, TableReads> reads() {
    return reads;
  }

  @Override
  public TransactionLocks locks() {
    return locks;
  }

  @Override
  public RowLocks rowLocks() {
    return rowLocks;
  }

  @Override
  public KeyLocks keyLocks() {
    if (keyLocks == null) {
      keyLocks = new KeyLocks(this);
    }
    return keyLocks;
  }

  @Override
  public KeyShares keyShares() {
    if (keyShares == null) {
      keyShares = new KeyShares(this);
    }
    return keyShares;
  }

  @Override
  public boolean actsOnLatestRows() {
    return isolation.hasStatementSnapshots()
        || (locks.isOfOneStatement() && isolation != IsolationLevel.SERIALIZABLE);
  }

  /** Undoes the writes after a position. */
  void undo(int position) {
    if (keyLocks != null) {
      keyLocks.rollbackTo(position);
    }
    writes.rollbackTo(position);
  }

  @Override
  public SchemaLocks schemaLocks() {
    return schemaLocks;
  }

  void checkActive() {
    checkOpen();
    snapshot.resume(!branch);
    snapshot.requireNotLost();
  }

  private void checkOpen() {
    if (ended) {
      throw new DatabaseException(
          SqlState.INVALID_TRANSACTION_STATE, "transaction " + id + " has ended; begin a new one");
    }
    system.checkOpen();
  }

  private void beforeWrite(TableDefinition table) {
    checkWritable();
    snapshot.requireWritable(table);
    if (serial != null) {
      serial.markWriter();
    }
  }

  void checkWritable() {
    checkActive();
    if (readOnly) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION,
          "the transaction is read only and cannot write; in a database that was opened with readOnly"
              + " all are");
    }
    // A branch learns of a new leader at its commit, which the client can retry.
    DatabaseException refused = branch ? null : system.sequencer().notLeading();
    if (refused != null) {
      throw refused;
    }
  }

  @Override
  public void setCaller(Object caller, LockWait wait, boolean ofOneStatement) {
    locks.setCaller(caller, wait, ofOneStatement);
  }

  @Override
  public void startAgain() {
    checkActive();
    newSnapshot(() -> {
      DatabaseState.Published newest = system.newestUnsharded();
      pin.moveTo(newest.timestamp());
      startAgain(newest.catalog());
    });
    roles = system.serverRoles();
  }

  private void newSnapshot(Runnable take) {
    if (serial == null) {
      take.run();
    } else {
      serial.startAgain(take);
    }
  }

  @Override
  public void renewSnapshot() {
    checkActive();
    reads.clear();
    newSnapshot(snapshot::renew);
    roles = system.serverRoles();
  }

  @Override
  public boolean renewDefinitions() {
    return !ended && snapshot.renewDefinitions();
  }

  @Override
  public void saveSnapshot() {
    checkActive();
    snapshot.stack().save();
  }

  @Override
  public void restoreSnapshot() {
    snapshot.stack().restore();
  }

  @Override
  public void releaseSnapshot() {
    if (writes.position() > 0 || !locks.unwritten().isEmpty()) {
      return;
    }
    if (isolation.hasStatementSnapshots()) {
      privateIndexes.close();
      pin.suspend();
    } else if (snapshot.timestamp() == pin.snapshot()) {
      pin.narrow(isolation == IsolationLevel.SERIALIZABLE);
    }
  }

  @Override
  public void checkSerializable() {
    if (serial != null && !writes.isEmpty()) {
      serial.checkEarly();
    }
  }

  @Override
  public void adoptSnapshot(long timestamp, Catalog catalog) {
    checkActive();
    state.snapshots().rewind(pin, timestamp);
    newSnapshot(() -> startAgain((CatalogVersion) catalog.stored()));
  }

  @Override
  public Catalog committedCatalog() {
    return writes.base().withRoles(roles);
  }

  /** Forgets all work, after the snapshot has moved. */
  void startAgain(CatalogVersion newest) {
    participation.end();
    rollbackTo(0);
    reads.clear();
    locks.unwritten().clear();
    snapshot.reset();
    writes.startAgain(newest);
  }

  @Override
  public void startStatement() {
    checkActive();
    if (isolation.hasStatementSnapshots()) {
      snapshot.renew();
      if (writes.hasCatalogChanges()) {
        new StaleSpans(this)
            .catchUp(id ->
                system.state().table(id) instanceof TableStore store
                    && store.lastCommitTimestamp() > firstSnapshot());
      }
    }
    roles = system.serverRoles();
  }

  /** Called before the snapshot moves, so that a lost row cannot be won by asking once more. */
  void requireNoLostRace() {
    changes.requireEndedStanding(snapshot.timestamp());
    system.sequencer().lockRules().check(this);
  }

  /** Continues after the snapshot has moved. */
  void continueWith(CatalogVersion newest) {
    if (newest != writes.base()) {
      writes.rebase(newest);
    }
    readers.clear();
  }

  @Override
  public Catalog catalog() {
    return system.migrated(writes.catalog()).withRoles(roles);
  }

  @Override
  public TableReader read(TableDefinition table) {
    checkActive();
    TransactionReader reader = readers.atReadPosition(table);
    return isolation == IsolationLevel.SERIALIZABLE
        ? new RecordingReader(reader, reads(table.id()))
        : reader;
  }

  @Override
  public @Nullable PartitionedScan partition(TableDefinition table, ScanRequest request, int most) {
    return readers.partition(table, request, most);
  }

  @Override
  public @Nullable TableReader readElsewhere(TableDefinition table) {
    return readers.readElsewhere(table);
  }

  TableReads reads(long tableId) {
    return reads.computeIfAbsent(tableId, id -> new TableReads());
  }

  @Override
  public TransactionReader reader(TableDefinition table) {
    return readers.of(table);
  }

  @Override
  public boolean hasRowsOf(long tableId) {
    TableWriteSet own = writes.find(tableId);
    return own != null && own.ordinals() > 0;
  }

  @Override
  public VectorReader read(VectorIndexDefinition index) {
    checkActive();
    return system.factory().reader(index, privateIndexes.find(index, writes, pin), readers);
  }

  @Override
  public TextReader read(TextIndexDefinition index) {
    checkActive();
    return system.factory().reader(index, privateIndexes.find(index, writes, pin), readers);
  }

  /** The adjacency of a graph; for any thread that reads for this transaction. */
  GraphIndex graphIndex(PropertyGraphDefinition graph) {
    return privateIndexes.find(graph, writes, pin);
  }

  @Override
  public GraphReader read(PropertyGraphDefinition graph) {
    checkActive();
    return system.factory().reader(graph, graphIndex(graph), readers);
  }

  @Override
  public long[] insert(TableDefinition table, Batch rows) {
    beforeWrite(table);
    return changes.insert(table, rows);
  }

  @Override
  public void delete(TableDefinition table, long[] rowIds, int count) {
    beforeWrite(table);
    if (hasCounts(table)) {
      new CountCascade(this, table)
          .delete(rowIds, count, () -> changes.delete(table, rowIds, count));
    } else {
      changes.delete(table, rowIds, count);
    }
  }

  /** The counts for the rows of a branch are left to its coordinator. */
  private boolean hasCounts(TableDefinition table) {
    return !branch && writes.catalog().isLearnedFrom(table.id());
  }

  @Override
  public long[] update(TableDefinition table, long[] rowIds, Batch rows, BitSet changed) {
    beforeWrite(table);
    return hasCounts(table)
        ? new CountCascade(this, table)
            .update(rowIds, rows, () -> changes.update(table, rowIds, rows, changed))
        : changes.update(table, rowIds, rows, changed);
  }

  @Override
  public boolean claim(TableDefinition table, long rowId, LockStrength strength, boolean wait) {
    checkWritable();
    return rowLocks.claim(table, rowId, strength, wait);
  }

  @Override
  public boolean lockRow(TableDefinition table, long rowId, RowLockMode mode, boolean wait) {
    checkWritable();
    schemaLocks.lockForRows(table, mode.strength());
    return rowLocks.lock(table, rowId, mode, wait);
  }

  @Override
  public void lockForWrite(TableDefinition table, long[] rowIds, boolean deletes) {
    checkWritable();
    changes.lock(table, rowIds, deletes);
  }

  @Override
  public void setHidden(TableDefinition table, long rowId, boolean hidden) {
    checkWritable();
    if (hidden) {
      changes.release(table, new long[] {rowId}, false);
    } else {
      writes.reopen(table.id(), rowId);
    }
  }

  @Override
  public void lockKeys(TableDefinition table, int key, Batch values, DuplicateAction action) {
    checkWritable();
    schemaLocks.write(table);
    keyLocks().lock(table, key, values, action);
  }

  @Override
  public void share(TableDefinition table, long[] rowIds) {
    checkWritable();
    rowLocks.share(table, rowIds);
  }

  @Override
  public void lock(TableDefinition table, LockStrength strength, boolean atOnce) {
    lock(table, strength.mode(), atOnce);
  }

  @Override
  public void lock(TableDefinition table, LockMode mode, boolean atOnce) {
    checkWritable();
    schemaLocks.lock(table, mode, atOnce);
  }

  @Override
  public void lockExplicitly(TableDefinition table, LockMode mode, boolean atOnce) {
    checkWritable();
    schemaLocks.lockExplicitly(table, mode, atOnce);
  }

  @Override
  public boolean tryLockFinalBuckets(TableDefinition stale) {
    checkWritable();
    return schemaLocks.tryLockFinalBuckets(stale.id());
  }

  @Override
  public void truncate(TableDefinition table) {
    checkWritable();
    changes.truncate(table);
  }

  @Override
  public void change(CatalogChange wanted) {
    checkWritable();
    CatalogChange change = catalog().storable(wanted);
    if (branch) {
      definitions().changeWithShards(change);
    } else {
      new UnshardedChange(this).begin(SchemaChange.Watcher.NONE).runAlone(change);
    }
  }

  @Override
  public SchemaChange beginSchemaChange(SchemaChange.Watcher watcher) {
    return new UnshardedChange(this).begin(watcher);
  }

  PendingDefinitions definitions() {
    if (definitions == null) {
      definitions = new PendingDefinitions(this);
    }
    return definitions;
  }

  @Override
  public @Nullable StoredIndex index(TableStore store, IndexColumns columns) {
    StoredIndex index = store.keys().find(columns);
    return index != null || definitions == null
        ? index
        : definitions.newIndex(store.tableId(), columns);
  }

  /** Takes over a change of the catalog that has been checked. */
  void adopt(CatalogChange change, CatalogVersion after) {
    writes.changeCatalog(change, after);
    readers.clear();
  }

  @Override
  public long newObjectId() {
    return system.newObjectId();
  }

  @Override
  public long nextSequenceValues(long sequenceId, int count) {
    checkActive();
    locks.await(Claim.ofSequence(sequenceId)); // After a restart the values would come again.
    long first = sequence(sequenceId).take(count);
    awaitCeilings();
    return first;
  }

  @Override
  public void advanceSequence(long sequenceId, long value) {
    checkActive();
    sequence(sequenceId).advanceBeyond(value);
    awaitCeilings();
  }

  private SequenceState sequence(long sequenceId) {
    if (branch && !readOnly && system.sequencer().notLeading() != null) {
      throw BranchCommit.leaderChanged();
    }
    return sequences.find(sequenceId);
  }

  /** The values may be committed in another shard's log, which does not wait for this one. */
  private void awaitCeilings() {
    if (branch) {
      state.awaitSharedCeilings();
    }
  }

  @Override
  public SequencePlace sequencePlace(long sequenceId) {
    checkActive();
    return sequence(sequenceId).place();
  }

  @Override
  public void setSequence(long sequenceId, long value, boolean taken) {
    checkActive();
    sequence(sequenceId).set(value, taken);
  }

  @Override
  public void restartSequence(long sequenceId, long value) {
    checkWritable();
    sequences.restart(sequenceId, value);
  }

  Participation participation() {
    return participation;
  }

  TransactionSequences sequences() {
    return sequences;
  }

  @Override
  public int position() {
    return writes.position();
  }

  @Override
  public void readAt(int position) {
    readers.readAt(position);
  }

  @Override
  public int readPosition() {
    return readers.readPosition();
  }

  @Override
  public void rollbackTo(int position) {
    checkOpen();
    CatalogVersion before = writes.catalog();
    undo(position);

    if (definitions != null && before != writes.catalog()) {
      definitions.rolledBack();
    }
    readers.clear();
    privateIndexes.close();
    participation.rollbackTo(position);
  }

  @Override
  public int markLocks() {
    locks.markSavepoint(++lockMarks);
    return lockMarks;
  }

  @Override
  public void releaseLocks(int mark) {
    locks.releaseSince(mark);
    schemaLocks.forget();
  }

  @Override
  public Participant participant(Supplier<Participant> first) {
    checkActive();
    return participation.get(first);
  }

  @Override
  public void participantWrites() {
    writes.writtenElsewhere();
  }

  @Override
  public void applyActions(int from, int to) {
    checkActive();
    snapshot.atNewest(() -> checks.applyActions(from, to));
  }

  @Override
  public void checkForeignKeys(int from, int to, Due due) {
    checkActive();
    snapshot.atNewest(() -> checks.checkForeignKeys(from, to, due));
  }

  @Override
  public void completeStatement(int position) {
    checkActive();
    snapshot.atNewest(() -> checks.completeStatement(position));
  }

  @Override
  public long commit(CommitWait wait) {
    checkOpen();
    snapshot.catchUp();
    if (!participation.exists()) {
      return commitOwn(wait);
    }
    try {
      checks.checkDeferred();
      return participation.commitBefore(() -> commitOwn(wait));
    } finally {
      rollback();
    }
  }

  private long commitOwn(CommitWait wait) {
    if (writes.isEmpty()) {
      if (serial != null && serial.wasOvertaken()) {
        rollback();
        throw SerialOrder.conflict();
      }
      state.namedCommits().add(id, snapshotTimestamp());
      end();
      if (recorded) {
        system.countCommit();
      }
      return snapshotTimestamp();
    }
    try {
      checks.checkDeferred();
      long timestamp = system.sequencer().commit(this, wait);
      sequences.publish();
      return timestamp;
    } finally {
      end();
    }
  }

  @Override
  public void rollback() {
    if (!ended) {
      end();
      system.countRollback();
    }
  }

  void end() {
    if (ended) {
      return;
    }
    ended = true;
    if (serial != null) {
      serial.end();
    }

    if (keyLocks != null) {
      keyLocks.end();
    }
    if (keyShares != null) {
      keyShares.end();
    }
    if (definitions != null) {
      definitions.end();
    }
    locks.release();
    traces.end();
    writes.releaseMemory();
    privateIndexes.close();
    state.snapshots().unpin(pin);
    system.ids().end(id);
    participation.end();
  }

  @Override
  public void close() {
    end();
  }
}
