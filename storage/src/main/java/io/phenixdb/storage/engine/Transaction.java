package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ConstraintModes;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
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
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.runtime.protocol.Since;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A transaction: a snapshot to read from and a private, append-only write set. Confined to one
 * thread at a time.
 *
 * <p>Nothing is visible to others before {@link #commit} returns; a failed commit has changed
 * nothing. A statement's start and a savepoint are positions in the write set.
 */
public interface Transaction extends AutoCloseable {
  /**
   * A row id for {@link #claim} that stands for the placement of a table's rows on shards. No row
   * has it, and its lock is on shard 0. The rebalancer needs it exclusively to move rows.
   */
  long PLACEMENT = (1L << ShardRowIds.SHIFT) - 1;

  /** The {@link #readPosition} at which reads see every write of the transaction at once. */
  int LATEST = Integer.MAX_VALUE;

  @MethodId(-379323252)
  long id();

  /**
   * The id by which {@link StorageEngine#outcome} can be asked what became of this transaction. It
   * is the same each time.
   */
  @MethodId(685064700)
  long name();

  @MethodId(1055821087)
  IsolationLevel isolation();

  @MethodId(-1384429549)
  boolean readOnly();

  /** Says whose transaction it is, for the record of what is read. */
  @MethodId(951073801)
  void setSession(long sessionId);

  /** The commit timestamp up to which this transaction sees the others' commits. */
  @MethodId(-1307458301)
  long snapshotTimestamp();

  /**
   * Has foreign keys checked and their actions done, or not: for rows that were checked where they
   * come from.
   */
  @MethodId(-208588525)
  void enforceForeignKeys(boolean enforced);

  /** Which of the deferrable constraints are deferred. */
  @MethodId(-1045382044)
  ConstraintModes constraintModes();

  /** Changes which constraints are deferred; it checks nothing. */
  @MethodId(1806904797)
  void setConstraintModes(ConstraintModes modes);

  /**
   * Checks the deferrable foreign keys that are not deferred, for all that was written so far
   * (23503).
   */
  @MethodId(848901502)
  void checkImmediateConstraints();

  /** Says who applies the rules of tables to the rows that referential actions change. */
  @MethodId(-222645997)
  void setRowRules(RowRules rules);

  /** Those of some visible rows that no foreign key without an ON DELETE action refers to. */
  @MethodId(-1324455462)
  long[] unreferenced(TableDefinition table, long[] rowIds);

  /** When the commit will be acknowledged; at first as the engine was opened. */
  @MethodId(1189763066)
  Durability durability();

  /** Chooses when the commit will be acknowledged, stronger or weaker than the engine's setting. */
  @MethodId(2053088851)
  void setDurability(Durability durability);

  /**
   * Takes a new snapshot before a statement of a READ COMMITTED transaction; does nothing at other
   * levels.
   *
   * @throws DatabaseException 40001 when a concurrent transaction has committed a change of a row
   *     that this one has changed too
   */
  @MethodId(1687469598)
  void startStatement();

  /**
   * Takes a new snapshot at any isolation level. The transaction must have done nothing but lock
   * tables.
   */
  @MethodId(1201)
  void renewSnapshot();

  /**
   * Takes the newest definitions and keeps the rows of its snapshot, so that it can write a table
   * that was altered since. Returns false if there are none, or if it cannot do so.
   *
   * @throws DatabaseException 40001 if those rows do not fit them; the transaction must then end
   */
  @MethodId(1406)
  default boolean renewDefinitions() {
    return false;
  }

  /**
   * Keeps the snapshot of a statement while the statements of a routine that it calls take their
   * own. Calls nest.
   */
  @MethodId(1202)
  void saveSnapshot();

  /** Returns to the snapshot of the matching {@link #saveSnapshot}. */
  @MethodId(1203)
  void restoreSnapshot();

  /**
   * Signals that no statement runs. A READ COMMITTED transaction may release its snapshot until its
   * next use.
   */
  @MethodId(1204)
  default void releaseSnapshot() {}

  /** May raise 40001 if a serializable transaction can no longer commit what it has written. */
  @MethodId(1205)
  default void checkSerializable() {}

  /**
   * Begins again with what is committed now, and keeps the locks: for a first statement that has
   * waited for a row and found it changed.
   */
  @MethodId(-973670705)
  void startAgain();

  /**
   * Reads from the snapshot of another transaction of this node, which must stay open during the
   * call. Allowed only before this transaction has read or written anything.
   *
   * @param timestamp the other transaction's {@link #snapshotTimestamp}
   * @param catalog its {@link #committedCatalog}
   */
  @MethodId(1456998588)
  void adoptSnapshot(long timestamp, Catalog catalog);

  /** The catalog of the snapshot, without this transaction's own changes. */
  @MethodId(338528238)
  Catalog committedCatalog();

  /**
   * Says who drives the transaction from now on.
   *
   * @param caller a thread, or what stands for one thread of a client; it never waits for a
   *     transaction that it drives itself
   * @param wait how it waits for rows that others have locked
   * @param ofOneStatement whether the transaction ends with the statement that begins now
   */
  @MethodId(-121344469)
  void setCaller(Object caller, LockWait wait, boolean ofOneStatement);

  /** The catalog of the snapshot, with this transaction's own changes. */
  @MethodId(-646923350)
  Catalog catalog();

  /** The table under this transaction. */
  @MethodId(264408778)
  TableReader read(TableDefinition table);

  /**
   * A scan of a table cut into parts for several threads, or null when the table must be read in
   * the transaction's thread: it has uncommitted rows of its own or notes what it reads, or the
   * table is too small to be worth it. While parts are read, the transaction's thread must not
   * write.
   *
   * @param most how many parts are useful
   */
  @MethodId(625549485)
  @Nullable PartitionedScan partition(TableDefinition table, ScanRequest request, int most);

  /**
   * A reader for another thread, which may look rows up and fetch them while the transaction's
   * thread waits; null when the table must be read in the transaction's thread.
   */
  @MethodId(297071272)
  @Nullable TableReader readElsewhere(TableDefinition table);

  /**
   * The shards that may have rows of a table within some ranges, in ascending order. While rows are
   * moving, these are all shards including shard 0, and equal keys need not be in the same one.
   */
  @MethodId(-401603724)
  default int[] shardsOf(TableDefinition table, List<ColumnRange> ranges) {
    return new int[] {0};
  }

  /**
   * Tells the row ids of this transaction from those of the other groups of shards, for caches that
   * their fragments share. Other nodes do not call it.
   */
  @MethodId(2508)
  default long rowIdSpace() {
    return 0;
  }

  /** Contacts shards that are about to run a task, all at once instead of one after the other. */
  @MethodId(-214327957)
  default void connectTo(int[] shards) {}

  /**
   * Lets an unused read-only transaction take a snapshot up to that old, so that any replica of a
   * shard can serve it.
   */
  @MethodId(1830110748)
  default void allowStaleness(long millis) {}

  /**
   * Runs a task on the node that has a shard. Different shards may be run and read by different
   * threads at once, while the transaction's thread does nothing else. The caller closes the
   * cursor.
   */
  @MethodId(925008240)
  default BatchCursor run(int shard, ShardTask task) {
    return task.open(this, shard);
  }

  /**
   * Runs a task that changes rows of a table, on the node that has a shard. The rows must stay in
   * that shard, and keep the values of the unique keys that do not determine it.
   *
   * @param isLast whether only {@link #completeStatement} and {@link #commit} follow; the task's
   *     request may then commit the transaction
   * @return the task's rows; null if it was not run, because the shard does not take such tasks
   */
  @MethodId(2310)
  default @Nullable List<Batch> modify(
      TableDefinition table, int shard, ShardTask task, boolean isLast) {
    return null;
  }

  /** As {@link #insert}, when only {@link #completeStatement} and {@link #commit} follow. */
  @MethodId(2311)
  default long[] insertLast(TableDefinition table, Batch rows) {
    return insert(table, rows);
  }

  /** The vector index under this transaction. */
  @MethodId(-1245635287)
  VectorReader read(VectorIndexDefinition index);

  /** The full-text index under this transaction. */
  @MethodId(-50743917)
  TextReader read(TextIndexDefinition index);

  /** The graph's adjacency under this transaction. */
  @MethodId(138940223)
  GraphReader read(PropertyGraphDefinition graph);

  /**
   * Inserts rows.
   *
   * @param rows one column a table column, in order of ordinals and in its type's layout, identity
   *     and default values already filled in
   * @return the new rows' ids, negative
   * @throws DatabaseException 23502, 23505 (after waiting for other writers of the key), 22000 for
   *     a wrong vector dimension or a component that is not finite, 22001 for a value too long
   */
  @MethodId(551127257)
  long[] insert(TableDefinition table, Batch rows);

  /**
   * Deletes visible rows, after waiting for other transactions' locks on them.
   *
   * @throws DatabaseException 40001 when a concurrent transaction has changed one of them, or
   *     waiting would have no end; 27000 when this transaction has already replaced or deleted one
   */
  @MethodId(-580393520)
  void delete(TableDefinition table, long[] rowIds, int count);

  /**
   * Replaces visible rows by new versions under new row ids; waits and fails like {@link #delete}.
   *
   * @param rows the whole new rows, one for each of {@code rowIds}
   * @return the new versions' ids, negative
   */
  @MethodId(585650467)
  default long[] update(TableDefinition table, long[] rowIds, Batch rows) {
    BitSet all = new BitSet();
    all.set(0, table.columns().size());
    return update(table, rowIds, rows, all);
  }

  /**
   * Replaces visible rows by new versions under new row ids.
   *
   * @param rows the whole new rows, one for each of {@code rowIds}
   * @param changed ordinals of the columns whose values may differ from the old ones: unique keys
   *     over others need no check. Not to be changed
   * @return the new versions' ids, negative
   */
  @MethodId(1338589870)
  long[] update(TableDefinition table, long[] rowIds, Batch rows, BitSet changed);

  /**
   * Locks a visible row until the transaction ends.
   *
   * @param strength SHARED locks of several transactions get along
   * @param wait whether to wait for those who have locked the row
   * @return false when another open transaction has locked the row, or one has changed it since the
   *     snapshot
   */
  @MethodId(-920834216)
  boolean claim(TableDefinition table, long rowId, LockStrength strength, boolean wait);

  /**
   * Locks visible rows without writing them: if this transaction writes anything, another that
   * writes one of them meanwhile or locks it for writing conflicts with it (40001), and the first
   * to commit wins. Others may share them.
   */
  @MethodId(1129447559)
  void share(TableDefinition table, long[] rowIds);

  /**
   * Locks a visible row for SELECT ... FOR UPDATE and its kin. It writes nothing.
   *
   * @param wait whether to wait for conflicting locks
   * @return false if the row is busy and {@code wait} is false, or if it has changed since the
   *     snapshot
   */
  @MethodId(1101)
  boolean lockRow(TableDefinition table, long rowId, RowLockMode mode, boolean wait);

  /**
   * Locks rows as {@link #lockRow} does without waiting, in one call for each shard.
   *
   * @return the positions of those that it has locked
   */
  @MethodId(2511)
  default BitSet lockFreeRows(TableDefinition table, long[] rowIds, RowLockMode mode) {
    BitSet locked = new BitSet();
    for (int i = 0; i < rowIds.length; i++) {
      locked.set(i, lockRow(table, rowIds[i], mode, false));
    }
    return locked;
  }

  /**
   * Prepares the insert of some values of a unique key, in their order. It locks each value that is
   * free. For the others it waits for those who remove them, or locks the row that is to be
   * updated. Of very many free values, the later ones are left to {@link #insert}.
   *
   * @param values one column for each column of the key
   * @throws DatabaseException 40001 if the snapshot is too old for the action; the locks stay
   */
  @MethodId(1102)
  void lockKeys(TableDefinition table, int key, Batch values, DuplicateAction action);

  /** Takes the locks of {@link #update} or {@link #delete} ahead of it, and fails like it. */
  @MethodId(1106)
  void lockForWrite(TableDefinition table, long[] rowIds, boolean deletes);

  /**
   * Hides a locked row from this transaction, or shows it again just before it is replaced or
   * deleted. Meanwhile other rows can take its keys. It has no effect on a replicated table.
   */
  @MethodId(2605)
  @Since(6)
  default void setHidden(TableDefinition table, long rowId, boolean hidden) {}

  /**
   * Takes the lock under which more buckets of a continuous aggregate become final. Returns false
   * if an open transaction has added old rows to its source, and raises 40001 if the snapshot lacks
   * such rows.
   *
   * @param stale the view's table of stale spans
   */
  @MethodId(2512)
  @Since(6)
  default boolean tryLockFinalBuckets(TableDefinition stale) {
    return true;
  }

  /** Locks a table in one of the two modes that the nodes of every release know. */
  @MethodId(-1130122455)
  void lock(TableDefinition table, LockStrength strength, boolean atOnce);

  /**
   * Locks a table until the transaction ends. A mode that blocks writers raises 40001 if the
   * snapshot lacks committed rows of the table. The lock is held even then, so a new snapshot is
   * complete.
   *
   * @param atOnce 55P03 instead of waiting
   */
  @MethodId(1001)
  void lock(TableDefinition table, LockMode mode, boolean atOnce);

  /** The same for LOCK TABLE, which also holds against other transactions of the same caller. */
  @MethodId(1211)
  void lockExplicitly(TableDefinition table, LockMode mode, boolean atOnce);

  /** Removes every visible row. */
  @MethodId(1568984314)
  void truncate(TableDefinition table);

  /** Whether this transaction has inserted rows into a table, or replaced any. */
  @MethodId(-1078338529)
  boolean hasRowsOf(long tableId);

  /** Changes the catalog within this transaction. */
  @MethodId(1897445768)
  void change(CatalogChange change);

  /**
   * Begins catalog changes that work on rows beside other writers, where the engine can do that.
   */
  @MethodId(1301)
  default SchemaChange beginSchemaChange(SchemaChange.Watcher watcher) {
    return this::change;
  }

  /** An id for a new catalog object; never handed out twice. */
  @MethodId(318088651)
  long newObjectId();

  /**
   * Takes {@code count} consecutive values of a sequence (outside of the transaction, as PostgreSQL
   * does).
   *
   * @return the first of them; the others follow at the sequence's increment
   */
  @MethodId(-1287375896)
  long nextSequenceValues(long sequenceId, int count);

  /** The current position of a sequence, including changes by other transactions. */
  @MethodId(1538542619)
  SequencePlace sequencePlace(long sequenceId);

  /**
   * Makes a sequence continue after {@code value} if it is beyond its current one; COPY and BY
   * DEFAULT identities use it.
   */
  @MethodId(1697693458)
  void advanceSequence(long sequenceId, long value);

  /**
   * Sets the value of a sequence at once for all sessions. A rollback does not undo it.
   *
   * @param taken whether the value itself counts as taken, so that the next one follows it
   * @throws DatabaseException 22003 outside of the sequence's bounds
   */
  @MethodId(268929846)
  void setSequence(long sequenceId, long value, boolean taken);

  /**
   * Makes a sequence continue with {@code value}; for others from the commit on.
   *
   * @param value within the sequence's bounds
   */
  @MethodId(287358053)
  void restartSequence(long sequenceId, long value);

  /**
   * The current end of the write set, for {@link #rollbackTo}: a savepoint or the start of a
   * statement.
   */
  @MethodId(617027866)
  int position();

  /**
   * Makes the readers that are obtained from now on see only the writes before a {@link #position}.
   * Keys and constraints are still checked against all writes.
   *
   * @throws DatabaseException 0A000 if a node of the previous release would have to hide a write
   */
  @Pipelined
  @MethodId(2601)
  @Since(6)
  default void readAt(int position) {
    if (position < position()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "this statement reads after it has written, which needs all nodes to be upgraded");
    }
  }

  /** The position of the last {@link #readAt}; at first {@link #LATEST}. */
  @MethodId(2602)
  int readPosition();

  /** The participant of this transaction, which the first call makes. Thread-safe. */
  @MethodId(854071512)
  Participant participant(Supplier<Participant> first);

  /** Notes that the participant writes, so that the {@link #position} advances. */
  @MethodId(-76480104)
  void participantWrites();

  /** Forgets every write and catalog change made after the position. */
  @MethodId(646366707)
  void rollbackTo(int position);

  /** Begins a savepoint for locks, and returns its positive number. */
  @MethodId(1206)
  int markLocks();

  /**
   * Releases the locks that were taken since a {@link #markLocks mark}, or all for 0. What was
   * written since must have been rolled back.
   */
  @MethodId(1207)
  void releaseLocks(int mark);

  /**
   * Does the referential actions for the writes between two positions, ahead of {@link
   * #completeStatement}. The actions that follow from those are left for a later call.
   */
  @MethodId(2603)
  void applyActions(int from, int to);

  /**
   * Checks the foreign keys of the writes between two positions (23503), so that a trigger of a
   * later write comes after them. The end of the statement or the commit checks them again.
   */
  @MethodId(2604)
  @Since(6)
  default void checkForeignKeys(int from, int to, Due due) {}

  /** When foreign keys are checked. */
  enum Due {
    /** At the end of the statement. */
    STATEMENT,
    /** By SET CONSTRAINTS, which has made them immediate. */
    SET_CONSTRAINTS,
    /** At the commit. */
    COMMIT
  }

  /**
   * Checks at a statement's end what only then can be checked: foreign keys of what was written
   * since the position (23503).
   */
  @MethodId(-1610337028)
  void completeStatement(int position);

  /**
   * Makes the writes durable (as the durability setting says) and visible.
   *
   * @return the commit timestamp, or the snapshot timestamp when nothing was written
   */
  @MethodId(-1224316504)
  default long commit() {
    return commit(CommitWait.SLEEPING);
  }

  /**
   * Makes the writes durable and visible like {@link #commit()}.
   *
   * @param wait how the calling thread waits
   */
  @MethodId(-1889915652)
  long commit(CommitWait wait);

  /** Ends the transaction without a trace; allowed in every state. */
  @MethodId(-1246299115)
  void rollback();

  /** Discards the transaction unless it has ended. The statistics count no rollback. */
  @Override
  @MethodId(-1093193271)
  void close();
}
