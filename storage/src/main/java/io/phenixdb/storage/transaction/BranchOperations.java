package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ConstraintModes;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@link Branch} that an ordinary transaction lacks. They can be called
 * remotely.
 */
public interface BranchOperations {
  /** A snapshot, and the version of the catalog in it. */
  record Snapshot(long timestamp, long catalogVersion) {
    static Snapshot of(DatabaseState.Published published) {
      return new Snapshot(published.timestamp(), published.catalog().version());
    }
  }

  /**
   * The settings that all branches of a transaction share.
   *
   * @param modes null until SET CONSTRAINTS is used
   */
  record Settings(
      long sessionId,
      boolean foreignKeys,
      @Nullable ConstraintModes modes,
      Durability durability) {}

  /**
   * What a branch begins with.
   *
   * @param recorded false for work of the engine itself
   * @param firstSnapshot that of the transaction's first statement
   */
  record Start(
      IsolationLevel isolation,
      boolean readOnly,
      boolean recorded,
      long firstSnapshot,
      Snapshot snapshot,
      Settings settings) {
    /** The same with an older snapshot that has the same catalog. */
    public Start at(long timestamp) {
      return new Start(
          isolation,
          readOnly,
          recorded,
          Math.min(firstSnapshot, timestamp),
          new Snapshot(timestamp, snapshot.catalogVersion()),
          settings);
    }
  }

  /** An operation in the write set that has ended rows whose keys may be referenced. */
  record Release(int position, long tableId, boolean update) {}

  /** The referential actions of one foreign key for one release. */
  interface Actions {
    /** Finds the referring rows, and returns whether there are any. */
    @MethodId(-1525222741)
    boolean find();

    /** Changes the rows that were found, or raises 23503. */
    @MethodId(932068475)
    void run();
  }

  /** Says whether the caller's lock waits have a timeout. At first they have none. */
  @Pipelined
  @MethodId(1105)
  void setWaitsTimed(boolean timed);

  /** Takes over changed settings. */
  @Pipelined
  @MethodId(1688985060)
  void configure(Settings settings);

  /** Moves to the snapshot of a statement. It is an older one when a routine returns. */
  @Pipelined
  @MethodId(-2105721558)
  void startStatement(Snapshot snapshot);

  /** As {@link Transaction#releaseSnapshot}, until the next statement. */
  @Pipelined
  @MethodId(1404)
  void releaseSnapshot();

  /**
   * Undoes that. It keeps later snapshots readable while their {@link #startStatement} calls are
   * queued.
   */
  @MethodId(1405)
  void retainSnapshots();

  /** As {@link Transaction#startAgain}. */
  @MethodId(-1246597925)
  void startAgain(Snapshot snapshot);

  /** Begins this shard's part of a schema change. */
  @MethodId(1400)
  ChangePart beginChange();

  /** Reads the committed rows of a newer snapshot until {@link #endVisit}. */
  @MethodId(1401)
  void beginVisit(Snapshot newer);

  /** Returns to its own snapshot, if it has left it. */
  @Pipelined
  @MethodId(1402)
  void endVisit();

  /** Takes over a catalog change that shard 0 has checked, and locks its tables. */
  @MethodId(-1222636878)
  void adopt(CatalogChange change, long version);

  /** The rows of this shard alone. */
  @MethodId(-635278534)
  ConstraintRows rows();

  /** Reads a {@link io.phenixdb.storage.catalog.LearnedTable}, which causes no conflicts. */
  @MethodId(-385261587)
  TableReader learned(TableDefinition table);

  /** Returns nothing. It is part of revision 5 of the protocol. */
  @MethodId(1787799095)
  List<TableAccess> takeReads();

  /** Makes the commit fail with 40001 if others have changed a table on this shard. */
  @MethodId(-1514406875)
  void dependOn(TableDefinition table);

  /** Those of some rows that the transaction sees. */
  @MethodId(-36452701)
  long[] visibleRows(TableDefinition table, long[] rowIds);

  /** Locks those of some rows that are visible, unchanged and free, and returns their ids. */
  @MethodId(-838709746)
  long[] claimVisible(TableDefinition table, long[] rowIds);

  /** The ids of the transaction's own rows of a table. */
  @MethodId(-1615942068)
  long[] ownRowIds(TableDefinition table);

  /** The ids that the new rows of a table have on this shard, after the commit. */
  @MethodId(483873023)
  long[] committedRowIds(long tableId);

  /**
   * Appends row versions that were made on another shard, which also keeps their history.
   *
   * @param changed the columns whose constraints must be checked; null for all
   */
  @MethodId(2062667026)
  long[] receive(TableDefinition table, Batch rows, @Nullable BitSet changed);

  /**
   * Ends row versions that continue in another shard, or copies of rows that shard 0 has ended.
   *
   * @param removesKeys whether unique keys may disappear from the table
   */
  @MethodId(-1386879933)
  void release(TableDefinition table, long[] rowIds, boolean removesKeys);

  /**
   * Checks the keys of new rows on another shard against the rows of this one (23505).
   *
   * @param values one column for each column of the key
   */
  @MethodId(1836007422)
  void requireAbsent(TableDefinition table, KeyDefinition key, Batch values);

  /** The first release from a position on, or null. */
  @MethodId(-1226305586)
  @Nullable Release nextRelease(int position);

  /** The actions for the release at a position and the n-th foreign key to its table. */
  @MethodId(-1930854366)
  Actions actions(int position, int foreignKey);

  /**
   * Checks the rows written since a position against foreign keys, period keys and exclusion
   * constraints.
   */
  @MethodId(1176799873)
  void checkRows(int position);

  /** Checks the deferred constraints. */
  @MethodId(200418728)
  void checkDeferred();

  /** As {@link Transaction#markLocks}, with the coordinator's number. */
  @Pipelined
  @MethodId(1208)
  void markLocks(int mark);

  /** As {@link Transaction#releaseLocks}. */
  @MethodId(1209)
  void releaseLocks(int mark);
}
