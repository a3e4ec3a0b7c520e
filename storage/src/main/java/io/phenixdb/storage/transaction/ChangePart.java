package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.log.effects.PendingColumn;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.table.state.Watermark;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * The steps of an {@link OnlineChange} on one shard. They can be called remotely. Row ids are local
 * to the shard. Confined to the transaction's thread.
 */
public interface ChangePart {

  /** The tables that need new indexes, and about how many rows indexes and constraints read. */
  record Work(Set<Long> indexedTables, long rows) {}

  /** Takes over a catalog change that shard 0 has checked. It takes no lock. */
  @MethodId(1410)
  void adopt(CatalogChange change, long version);

  /** Waits for the locks of some tables. Writers pass it if that takes long. */
  @MethodId(1411)
  void awaitTables(Map<Long, TableUse> tables);

  /** The same with a timeout, after which it returns false. */
  @MethodId(1412)
  boolean tryTables(Map<Long, TableUse> tables, long patienceMillis);

  /** Locks some tables, and raises 40001 if the snapshot is too old for their use. */
  @MethodId(1413)
  void lockTables(Map<Long, TableUse> tables);

  /**
   * Begins a run of a {@link SchemaChange.RowPass}. It includes the transaction's own rows if it
   * starts below 1.
   */
  @MethodId(1414)
  void beginPass(long tableId, long firstRowId);

  /** Stores values of a new column, for committed rows with ascending ids. */
  @MethodId(1415)
  void patch(long tableId, PendingColumn column, long[] rowIds, ColumnVector values);

  /** Returns when the values are applied. */
  @MethodId(1416)
  void flushPatches();

  /** Ends the run, also after a failure. */
  @MethodId(1417)
  void endPass(long tableId);

  /** Plans the indexes of the changes so far. */
  @MethodId(1418)
  Work plan();

  /** About how many rows of some tables the next round has to read. */
  @MethodId(1419)
  long backlog(Set<Long> tableIds);

  /** Begins a round over the rows up to the current snapshot, and returns its watermark. */
  @MethodId(1420)
  Watermark beginRound(Set<Long> tableIds);

  /** Adds the rows of the round to the new indexes, and reports each batch of them. */
  @MethodId(1421)
  void index(LongConsumer read);

  /**
   * Checks the rows of the round against the new constraints. All shards must have indexed theirs.
   */
  @MethodId(1422)
  void validate(LongConsumer read);

  /** Ends the work. The commit fails if one of some tables is written after the last round. */
  @MethodId(1423)
  void finish(Set<Long> checkedTables);
}
