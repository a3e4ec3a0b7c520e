package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.effects.CommitEffects;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.state.IndexBuilds;
import io.phenixdb.storage.state.RowProgress;
import io.phenixdb.storage.state.Watermark;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction's catalog changes keep until its end: their indexes, their filled columns, and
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
  private final List<Filled> filled = new ArrayList<>();

  /** The rows of a table up to a timestamp fit the changes before a position of the write set. */
  private record Checked(long tableId, long timestamp, int position) {}

  private record Filled(TableStore store, int columnId) {}

  PendingDefinitions(EngineTransaction transaction) {
    this.transaction = transaction;
    this.state = transaction.system().state();
    this.writes = transaction.writeSet();
    this.indexes =
        new IndexBuilds(
            state, id -> writes.find(id) instanceof TableWriteSet own ? own.standingCount() : 0);
  }

  /**
   * Makes a change on shard 0. Shards have no common watermark, so it validates under its locks.
   */
  void changeWithShards(CatalogChange change) {
    CatalogVersion before = writes.catalog();
    CatalogVersion after = before.apply(change, transaction.system().nextPrivateVersion());
    ChangeLocks locks = new ChangeLocks(transaction);
    locks.add(ChangeFootprint.withShards(change, before, after));
    locks.take();
    new CatalogChecks(transaction.system()).check(change, after);
    NewConstraint.of(change, before, after)
        .forEach(
            new ConstraintValidation(
                    transaction, Watermark.START, new RowProgress(SchemaChange.Watcher.NONE))
                ::check);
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

  /** The indexes that the catalog needs by now, ready to be built. */
  IndexBuilds planIndexes(RowProgress progress) {
    indexes.plan(writes.base(), writes.catalog());
    indexes.start(progress);
    return indexes;
  }

  @Nullable StoredIndex newIndex(long tableId, IndexColumns columns) {
    return indexes.find(tableId, columns);
  }

  Watermark watermark(Set<Long> tableIds) {
    return transaction.system().sequencer().betweenApplies(() -> state.watermark(tableIds));
  }

  /** Has checkpoints keep the values of new columns. */
  void fills(TableDefinition table, List<ColumnDefinition> columns) {
    if (state.table(table.id()) instanceof TableStore store) {
      for (ColumnDefinition column : columns) {
        store.columns().keep(column);
        filled.add(new Filled(store, column.id()));
      }
    }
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
    Set<Long> tables = planIndexes(progress).tableIds();
    for (int round = 0; round < COMMIT_ROUNDS && !tables.isEmpty(); round++) {
      indexes.advance(watermark(tables), progress);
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
    state.prepare(effects, indexes);
  }

  /** Releases what the transaction has not committed. */
  void end() {
    indexes.close();
    for (Filled each : filled) {
      TableDefinition table = state.published().catalog().table(each.store.tableId());
      if (table == null || table.ordinalOf(each.columnId) < 0) {
        each.store.columns().abandon(each.columnId);
      }
    }
  }
}
