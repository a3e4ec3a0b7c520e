package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.runtime.schedule.Pacer;
import io.phenixdb.storage.table.state.RowProgress;
import io.phenixdb.storage.table.state.Watermark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@link SchemaChange}, which directs a {@link ChangePart} on each shard. Confined to the
 * transaction's thread.
 *
 * <ol>
 *   <li>It locks its tables against other schema changes, but not against writers.
 *   <li>It works in rounds. A round takes one snapshot, and each shard's {@link Watermark} in it;
 *       then it fills, indexes and validates the rows since the previous one. Row versions never
 *       change, so earlier results stay right.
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

  /** After this many rounds that did not gain on the writers, it locks them out. */
  private static final int MAX_LOST_ROUNDS = 4;

  private final ChangeScope scope;
  private final LocalChange home;

  /** By shard. */
  private final List<ChangePart> parts;

  private final RowProgress progress;
  private final List<Backfill> passes = new ArrayList<>();

  /** The tables of the passes and constraints. */
  private final Set<Long> checkedTables = new HashSet<>();

  private final ChangeLocks locks;

  OnlineChange(ChangeScope scope, LocalChange home, List<ChangePart> others, Watcher watcher) {
    this.scope = scope;
    this.home = home;
    this.parts = Stream.concat(Stream.of(home), others.stream()).toList();
    this.progress = new RowProgress(watcher);
    this.locks = new ChangeLocks(scope, home.transaction(), parts, watcher);
  }

  @Override
  public void add(CatalogChange change) {
    EngineTransaction transaction = home.transaction();
    transaction.checkWritable();
    CatalogVersion before = transaction.writeSet().catalog();
    CatalogVersion after = before.apply(change, transaction.system().nextPrivateVersion());
    locks.add(new ChangeFootprint(change, before, after));
    new CatalogChecks(transaction.system()).check(change, after);
    for (NewConstraint constraint : home.addConstraints(change, after)) {
      checkedTables.addAll(constraint.tableIds());
      constraint.tableIds().forEach(locks::addWritersOf);
    }
    scope.adopt(() -> {
      transaction.definitions().adopt(change, after);
      parts.stream().skip(1).forEach(part -> part.adopt(change, after.version()));
    });
  }

  @Override
  public boolean supportsPass(TableDefinition table, List<ColumnDefinition> filled) {
    return filled.isEmpty() || scope.findsCopies(table);
  }

  @Override
  public boolean reachesNodesBefore(int revision) {
    return !home.transaction().system().sequencer().log().isReadWith(revision);
  }

  @Override
  public void forEachRow(TableDefinition table, List<ColumnDefinition> filled, RowPass pass) {
    Backfill backfill = new Backfill(scope, parts, table, filled, pass);
    passes.add(backfill);
    checkedTables.add(table.id());
    locks.addWritersOf(table.id());
    if (filled.isEmpty()) {
      return;
    }
    boolean few = backlog(checkedTables) <= FEW_ROWS;
    if (few) {
      locks.take();
    } else {
      locks.reserve();
    }
    if (parts.size() > 1 && scope.transaction().committedCatalog().table(table.id()) != null) {
      home.reserve(table.id(), filled);
    }
    progress.expect(backlog(Set.of(table.id())));
    try {
      // At the transaction's own snapshot, whose rows it may read later.
      BulkWork.run(pacer(), () -> !few, () -> backfill.run(progress));
    } catch (DatabaseException e) {
      // A writer that it waited for may have corrected the row.
      if (few && e.state().code().startsWith("2")) {
        scope.transaction().lock(table, LockMode.SHARE_ROW_EXCLUSIVE, false);
      }
      throw e;
    }
  }

  @Override
  public boolean copyOnline(TableDefinition source, Runnable define, RowCopy copy) {
    if (!scope.canAdvance() || backlog(Set.of(source.id())) <= FEW_ROWS) {
      return false;
    }
    locks.addSource(source.id());
    locks.reserve();
    define.run();
    locks.reserve();
    long least = Long.MAX_VALUE;
    for (long rows = copy.findNewRows();
        rows > FEW_ROWS && rows < least;
        rows = copy.findNewRows()) {
      boolean paced = rows > LATE_ROWS && rows < least / 2;
      least = rows;
      progress.expect(rows);
      BulkWork.run(pacer(), () -> paced, () -> copy.update(progress::read));
      scope.advance();
    }
    var _ =
        locks.takeUnless(() -> {
          scope.advance();
          return false;
        });
    progress.expect(copy.findNewRows());
    copy.update(progress::read);
    return true;
  }

  /** A later action may write the transaction's own rows again, without the columns of this one. */
  @Override
  public void endAction() {
    if (checkedTables.stream().anyMatch(scope.transaction()::hasRowsOf)) {
      complete();
    }
  }

  @Override
  public void addWritersOf(long tableId) {
    locks.addWritersOf(tableId);
  }

  @Override
  public void lock() {
    locks.take();
  }

  /** Makes one change or none. Indexes that no constraint needs are left to the commit. */
  void runAlone(CatalogChange change) {
    int position = scope.transaction().position();
    try {
      add(change);
      if (checkedTables.isEmpty()) {
        locks.take();
      } else {
        complete();
      }
    } catch (DatabaseException e) {
      scope.transaction().rollbackTo(position);
      throw e;
    }
  }

  @Override
  public void complete() {
    Set<Long> tables = new HashSet<>(checkedTables);
    for (ChangePart part : parts) {
      ChangePart.Work work = part.plan();
      tables.addAll(work.indexedTables());
      progress.expect(work.rows());
    }
    catchUpAndLock(tables);
    if (!tables.isEmpty()) {
      round(tables);
    }
    parts.forEach(part -> part.finish(checkedTables));
    passes.clear();
    checkedTables.clear();
  }

  private void catchUpAndLock(Set<Long> tables) {
    for (int attempt = 1; ; attempt++) {
      catchUp(tables);
      long most = attempt < MAX_LOST_ROUNDS ? backlog(tables) + LATE_ROWS : Long.MAX_VALUE;
      if (locks.takeUnless(() -> backlog(tables) > most)) {
        return;
      }
    }
  }

  /** Works beside the writers until few rows are left. */
  private void catchUp(Set<Long> tables) {
    long least = Long.MAX_VALUE;
    int lost = 0;
    for (long rows = backlog(tables);
        rows > FEW_ROWS && lost < MAX_LOST_ROUNDS;
        rows = backlog(tables)) {
      lost += rows < least ? 0 : 1;
      least = Math.min(least, rows);
      locks.reserve();
      if (lost == 0 && rows > LATE_ROWS) {
        BulkWork.run(pacer(), () -> true, () -> round(tables));
      } else {
        round(tables);
      }
    }
  }

  private Pacer pacer() {
    return home.transaction().system().pacer();
  }

  private long backlog(Set<Long> tables) {
    return tables.isEmpty() ? 0 : parts.stream().mapToLong(part -> part.backlog(tables)).sum();
  }

  private void round(Set<Long> tables) {
    scope.readNewest(() -> {
      List<Watermark> reached = parts.stream().map(part -> part.beginRound(tables)).toList();
      for (Backfill pass : passes) {
        pass.run(progress);
        pass.continueAt(reached);
      }
      parts.forEach(part -> part.index(progress::read));
      parts.forEach(part -> part.validate(progress::read));
    });
  }
}
