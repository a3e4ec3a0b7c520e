package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.IndexBuilds;
import io.phenixdb.storage.table.state.RowProgress;
import io.phenixdb.storage.table.state.Watermark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The pending state of a transaction's catalog changes: their indexes, their filled columns, and
 * how far rows are validated. Confined to the transaction's thread.
 */
final class PendingDefinitions {
  /** Each round before a commit indexes the rows that came during the previous one. */
  private static final int COMMIT_ROUNDS = 3;

  private final EngineTransaction transaction;
  private final DatabaseState state;
  private final WriteSet writes;
  private final IndexBuilds indexes;
  private final List<Checked> checked = new ArrayList<>();
  private final Set<Filled> filled = new HashSet<>();
  private volatile long firstUnprocessed;

  /** The rows of a table up to a timestamp fit the changes before a position of the write set. */
  private record Checked(long tableId, long timestamp, int position) {}

  private record Filled(TableStore store, int columnId, long tableAlteredAt) {}

  PendingDefinitions(EngineTransaction transaction) {
    this.transaction = transaction;
    this.state = transaction.system().state();
    this.writes = transaction.writeSet();
    this.indexes =
        new IndexBuilds(
            state, id -> writes.find(id) instanceof TableWriteSet own ? own.standingCount() : 0);
  }

  /**
   * Makes a change on shard 0 and validates it under its locks, which needs no {@link ChangePart}
   * on the other shards.
   */
  void changeWithShards(CatalogChange change) {
    CatalogVersion before = writes.catalog();
    CatalogVersion after = before.apply(change, transaction.system().nextPrivateVersion());
    ChangeFootprint footprint = ChangeFootprint.withShards(change, before, after);
    transaction.schemaLocks().lockTables(footprint.tables());
    footprint.objects().forEach(transaction.schemaLocks()::lockObject);
    new CatalogChecks(transaction.system()).check(change, after);
    NewConstraint.of(change, before, after)
        .forEach(new ConstraintValidation(transaction, true, Watermark.START, _ -> {})::check);
    adopt(change, after);
  }

  /** Changes the transaction's catalog, and tells the continuous aggregates. */
  void adopt(CatalogChange change, CatalogVersion after) {
    CatalogVersion before = writes.catalog();
    if (change instanceof CatalogChange.SetDistribution set) {
      new StaleSpans(transaction).redistributed(set.distribution().tableId());
    }
    transaction.adopt(change, after);
    if (change instanceof CatalogChange.CreateTable create) {
      new StaleSpans(transaction).created(create.table());
    } else if (change instanceof CatalogChange.AlterTable alter
        && alter.table().continuous() instanceof ContinuousAggregate continuous
        && before.table(continuous.staleTableId()) == null) {
      new StaleSpans(transaction).created(alter.table());
    }
  }

  /** The indexes that the current catalog needs. */
  IndexBuilds planIndexes() {
    indexes.plan(writes.base(), writes.catalog());

    return indexes;
  }

  @Nullable StoredIndex newIndex(long tableId, IndexColumns columns) {
    return indexes.find(tableId, columns);
  }

  private Watermark watermark(Set<Long> tableIds) {
    return transaction.system().sequencer().betweenApplies(() -> state.watermark(tableIds));
  }

  /** Notes a new column that gets patches. */
  void fills(long tableId, int columnId) {
    if (state.table(tableId) instanceof TableStore store) {
      filled.add(new Filled(store, columnId, store.columns().alteredAt()));
    }
  }

  /** Says where the running {@link SchemaChange.RowPass} continues on this engine. */
  void setFirstUnprocessed(long rowId) {
    firstUnprocessed = rowId;
  }

  long firstUnprocessed() {
    return firstUnprocessed;
  }

  /** Notes that some tables are filled and validated up to a timestamp. */
  void checked(Set<Long> tableIds, long timestamp) {
    tableIds.forEach(id -> checked.add(new Checked(id, timestamp, writes.position())));
  }

  /** Some catalog changes were undone. */
  void rolledBack() {
    checked.removeIf(each -> each.position > writes.position());
    indexes.plan(writes.base(), writes.catalog());
    indexes.removeLimits();
  }

  /** Brings the new indexes up to date before the commit enters the sequencer. */
  void catchUp(CommitWait wait) {
    RowProgress progress = new RowProgress(wait::indexing);
    Set<Long> tables = planIndexes().tableIds();
    progress.expect(indexes.start());
    for (int round = 0; round < COMMIT_ROUNDS && !tables.isEmpty(); round++) {
      indexes.advance(watermark(tables), progress::read);
    }
    indexes.removeLimits();
  }

  /**
   * The last step before the commit is logged, while no other is in flight.
   *
   * @throws DatabaseException 40001 if a writer got past the lock, as one of the same thread does
   */
  void prepare(CommitEffects effects) {
    for (Checked each : checked) {
      if (state.table(each.tableId) instanceof TableStore store
          && store.lastCommitTimestamp() > each.timestamp) {
        throw CommitValidator.conflict("the rows of a table that it alters");
      }
    }
    for (Filled each : filled) {
      if (each.store.columns().alteredAt() != each.tableAlteredAt
          && writes.catalog().table(each.store.tableId()) instanceof TableDefinition table
          && table.ordinalOf(each.columnId) >= 0) {
        throw CommitValidator.conflict("table " + table.name());
      }
    }
    state.prepare(effects, indexes);
  }

  /** Releases what the transaction has not committed. */
  void end() {
    indexes.close();
    if (transaction.system().sequencer().log().isShared()) {
      return; // Its commit may be in doubt. The next change of the table gives up the columns.
    }
    for (Filled each : filled) {
      TableDefinition table = state.published().catalog().table(each.store.tableId());
      if (table == null || table.ordinalOf(each.columnId) < 0) {
        each.store.columns().abandon(each.columnId);
      }
    }
  }
}
