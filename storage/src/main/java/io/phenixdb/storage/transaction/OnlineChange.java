package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.schedule.BulkWork;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.state.IndexBuilds;
import io.phenixdb.storage.state.RowProgress;
import io.phenixdb.storage.state.Watermark;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A {@link SchemaChange} on one engine. Confined to the transaction's thread.
 *
 * <ol>
 *   <li>It locks its tables against other schema changes, but not against writers.
 *   <li>It works in rounds. A round takes a {@link Watermark}; then it fills, indexes and validates
 *       the rows since the previous one. Row versions never change, so earlier results stay right.
 *   <li>When few rows are left, it locks out writers and does a last round.
 * </ol>
 *
 * <p>A change with little or no work on rows begins with the last step.
 */
final class OnlineChange implements SchemaChange {
  /** So many rows are processed under the lock. */
  private static final int FEW_ROWS = 128;

  /** If more rows are committed during the wait for the lock, it catches up again first. */
  private static final int LATE_ROWS = 16_384;

  /** After so many rounds that did not gain on the writers, it locks them out. */
  private static final int MAX_LOST_ROUNDS = 4;

  private final EngineTransaction transaction;
  private final DatabaseState state;
  private final PendingDefinitions definitions;
  private final RowProgress progress;
  private final List<Backfill> passes = new ArrayList<>();
  private final List<NewConstraint> constraints = new ArrayList<>();

  /** The tables of the passes and constraints. */
  private final Set<Long> checkedTables = new HashSet<>();

  private final ChangeLocks locks;

  OnlineChange(EngineTransaction transaction, Watcher watcher) {
    this.transaction = transaction;
    this.state = transaction.system().state();
    this.definitions = transaction.definitions();
    this.progress = new RowProgress(watcher);
    this.locks = new ChangeLocks(transaction);
  }

  @Override
  public void add(CatalogChange change) {
    transaction.checkWritable();
    CatalogVersion before = transaction.writeSet().catalog();
    CatalogVersion after = before.apply(change, transaction.system().nextPrivateVersion());
    locks.add(new ChangeFootprint(change, before, after));
    new CatalogChecks(transaction.system()).check(change, after);
    for (NewConstraint constraint : NewConstraint.of(change, before, after)) {
      constraints.add(constraint);
      checkedTables.addAll(constraint.tableIds());
      constraint.tableIds().forEach(locks::addWritersOf);
    }
    definitions.adopt(change, after);
  }

  /**
   * Other nodes may not know patches. The history and the change feed report visible values as new
   * row versions.
   */
  @Override
  public boolean supportsPass(TableDefinition table, List<ColumnDefinition> filled) {
    TransactionSystem system = transaction.system();
    boolean reported = table.versioning() != null || system.feedsChanges();
    return filled.stream()
        .allMatch(
            column -> !system.sequencer().log().isShared() && (column.isHidden() || !reported));
  }

  @Override
  public void forEachRow(TableDefinition table, List<ColumnDefinition> filled, RowPass pass) {
    Backfill backfill = new Backfill(transaction, table, filled, pass);
    passes.add(backfill);
    checkedTables.add(table.id());
    locks.addWritersOf(table.id());
    if (filled.isEmpty()) {
      return;
    }
    boolean few = backlog(checkedTables, Watermark.START) <= FEW_ROWS;
    if (few) {
      locks.take();
    } else {
      locks.reserve();
    }
    definitions.fills(table, filled);
    progress.expect(state.liveRows(table.id()));
    try {
      // At the transaction's own snapshot, whose rows it may read later.
      BulkWork.run(
          transaction.system().pacer(), () -> !few, () -> backfill.run(Watermark.START, progress));
    } catch (DatabaseException e) {
      if (few
          && e.state()
              .code()
              .startsWith("2")) { // A writer that it waited for may have corrected the row.
        transaction.lock(table, LockMode.SHARE_ROW_EXCLUSIVE, false);
      }
      throw e;
    }
  }

  /** A later action may write the transaction's own rows again, without the columns of this one. */
  @Override
  public void endAction() {
    if (checkedTables.stream().anyMatch(transaction::hasRowsOf)) {
      complete();
    }
  }

  @Override
  public void lock() {
    locks.take();
  }

  /** Makes one change or none. Indexes that no constraint needs are left to the commit. */
  void runAlone(CatalogChange change) {
    int position = transaction.position();
    try {
      add(change);
      if (constraints.isEmpty()) {
        locks.take();
      } else {
        complete();
      }
    } catch (DatabaseException e) {
      transaction.rollbackTo(position);
      throw e;
    }
  }

  @Override
  public void complete() {
    IndexBuilds indexes = definitions.planIndexes(progress);
    constraints.forEach(constraint -> progress.expect(state.liveRows(constraint.table().id())));
    Set<Long> tables = new HashSet<>(checkedTables);
    tables.addAll(indexes.tableIds());
    Watermark reached = catchUpAndLock(tables, indexes);
    if (!tables.isEmpty()) {
      definitions.checked(checkedTables, round(tables, indexes, reached).timestamp());
    }
    indexes.removeLimits();
    passes.clear();
    constraints.clear();
    checkedTables.clear();
  }

  private Watermark catchUpAndLock(Set<Long> tables, IndexBuilds indexes) {
    Watermark from = Watermark.START;
    for (int attempt = 1; ; attempt++) {
      Watermark reached = catchUp(tables, indexes, from);
      long most = attempt < MAX_LOST_ROUNDS ? backlog(tables, reached) + LATE_ROWS : Long.MAX_VALUE;
      if (locks.takeUnless(() -> backlog(tables, reached) > most)) {
        return reached;
      }
      from = reached;
    }
  }

  /** Works beside the writers until few rows are left. */
  private Watermark catchUp(Set<Long> tables, IndexBuilds indexes, Watermark from) {
    Watermark reached = from;
    long least = Long.MAX_VALUE;
    int lost = 0;
    for (long rows = backlog(tables, reached);
        rows > FEW_ROWS && lost < MAX_LOST_ROUNDS;
        rows = backlog(tables, reached)) {
      lost += rows < least ? 0 : 1;
      least = Math.min(least, rows);
      locks.reserve();
      reached =
          lost == 0 && rows > LATE_ROWS
              ? pacedRound(tables, indexes, reached)
              : round(tables, indexes, reached);
    }
    return reached;
  }

  /** About how many rows the next round has to read. */
  private long backlog(Set<Long> tables, Watermark reached) {
    long rows = 0;
    for (long id : tables) {
      if (state.table(id) instanceof TableStore store) {
        rows += Math.min(store.liveRows(), store.settledBelow() - reached.below(id));
      }
    }
    return rows;
  }

  private Watermark pacedRound(Set<Long> tables, IndexBuilds indexes, Watermark since) {
    return BulkWork.call(transaction.system().pacer(), () -> round(tables, indexes, since));
  }

  private Watermark round(Set<Long> tables, IndexBuilds indexes, Watermark since) {
    Watermark now = definitions.watermark(tables);
    passes.forEach(pass -> transaction.readAt(now.timestamp(), () -> pass.run(now, progress)));
    indexes.advance(now, progress);
    ConstraintValidation validation = new ConstraintValidation(transaction, since, progress);
    transaction.readAt(now.timestamp(), () -> constraints.forEach(validation::check));
    return now;
  }
}
