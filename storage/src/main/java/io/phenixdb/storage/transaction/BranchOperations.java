package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ConstraintModes;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.rpc.Pipelined;
import io.phenixdb.storage.state.DatabaseState;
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
      Settings settings) {}

  /** An operation in the write set that has ended rows whose keys may be referenced. */
  record Release(int position, long tableId, boolean update) {}

  /** The referential actions of one foreign key for one release. */
  interface Actions {
    /** Finds the referring rows, and returns whether there are any. */
    boolean find();

    /** Changes the rows that were found, or raises 23503. */
    void run();
  }

  /** Takes over changed settings. */
  @Pipelined
  void configure(Settings settings);

  /** As {@link Transaction#startStatement} at READ COMMITTED. */
  @Pipelined
  void startStatement(Snapshot snapshot);

  /** As {@link Transaction#startAgain}. */
  void startAgain(Snapshot snapshot);

  /** Takes over a catalog change that shard 0 has checked. */
  void adopt(CatalogChange change, long version);

  /** The rows of this shard alone. */
  ConstraintRows rows();

  /** Reads a {@link io.phenixdb.storage.catalog.LearnedTable}, which causes no conflicts. */
  TableReader learned(TableDefinition table);

  /** The rows of tables that graphs learn from that were fetched since the last call. */
  List<TableAccess> takeReads();

  /** Makes the commit fail with 40001 if others have changed a table on this shard. */
  void dependOn(TableDefinition table);

  /** Those of some rows that the transaction sees. */
  long[] visibleRows(TableDefinition table, long[] rowIds);

  /** Locks those of some rows that are visible, unchanged and free, and returns their ids. */
  long[] claimVisible(TableDefinition table, long[] rowIds);

  /** The ids of the transaction's own rows of a table. */
  long[] ownRowIds(TableDefinition table);

  /** The ids that the new rows of a table have on this shard, after the commit. */
  long[] committedRowIds(long tableId);

  /**
   * Appends row versions that were made on another shard, which also keeps their history.
   *
   * @param changed the columns whose constraints must be checked; null for all
   */
  long[] receive(TableDefinition table, Batch rows, @Nullable BitSet changed);

  /**
   * Ends row versions that go on in another shard, or copies of rows that shard 0 has ended.
   *
   * @param removesKeys whether unique keys may disappear from the table
   */
  void release(TableDefinition table, long[] rowIds, boolean removesKeys);

  /**
   * Checks the keys of new rows on another shard against the rows of this one (23505).
   *
   * @param values one column for each column of the key
   */
  void requireAbsent(TableDefinition table, KeyDefinition key, Batch values);

  /** The first release from a position on, or null. */
  @Nullable Release nextRelease(int position);

  /** The actions for the release at a position and the n-th foreign key to its table. */
  Actions actions(int position, int foreignKey);

  /**
   * Checks the rows written since a position against foreign keys, period keys and exclusion
   * constraints.
   */
  void checkRows(int position);

  /** Checks the deferred constraints. */
  void checkDeferred();
}
