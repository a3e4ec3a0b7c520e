package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.log.effects.ColumnPatch;
import io.phenixdb.storage.log.effects.PendingColumn;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.IndexBuilds;
import io.phenixdb.storage.table.state.Watermark;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of a schema change on an engine in this process. Confined to the transaction's thread.
 */
final class LocalChange implements ChangePart {
  private final EngineTransaction transaction;
  private final DatabaseState state;
  private final PendingDefinitions definitions;
  private final PatchWriter patches;
  private final List<NewConstraint> constraints = new ArrayList<>();
  private @Nullable IndexBuilds indexes;
  private @Nullable TableReads readsBeforePass;

  // The current round has the rows between these two.
  private Watermark since = Watermark.START;
  private Watermark reached = Watermark.START;

  /** A part whose patches get their commit timestamps from a source. */
  LocalChange(EngineTransaction transaction, LongSupplier timestamps) {
    this.transaction = transaction;
    this.state = transaction.system().state();
    this.definitions = transaction.definitions();
    this.patches = new PatchWriter(transaction, timestamps);
  }

  EngineTransaction transaction() {
    return transaction;
  }

  /** Has the rounds validate the constraints that a change adds, and returns them. */
  List<NewConstraint> addConstraints(CatalogChange change, CatalogVersion after) {
    List<NewConstraint> added = NewConstraint.of(change, transaction.writeSet().catalog(), after);
    constraints.addAll(added);
    return added;
  }

  @Override
  public void adopt(CatalogChange change, long version) {
    CatalogVersion after = transaction.writeSet().catalog().apply(change, version);
    var _ = addConstraints(change, after);
    transaction.adopt(change, after);
  }

  @Override
  public void awaitTables(Map<Long, TableUse> tables) {
    transaction.schemaLocks().awaitTables(tables);
  }

  @Override
  public boolean tryTables(Map<Long, TableUse> tables, long patienceMillis) {
    return tables.entrySet().stream()
        .allMatch(each ->
            transaction
                .locks()
                .takeTentatively(
                    Claim.ofTable(each.getKey()), each.getValue().mode(), patienceMillis));
  }

  @Override
  public void lockTables(Map<Long, TableUse> tables) {
    transaction.schemaLocks().lockTables(tables);
  }

  /** The pass ends under a lock, so what it reads is no part of a serializable read set. */
  @Override
  public void beginPass(long tableId, long firstRowId) {
    readsBeforePass = transaction.reads().remove(tableId);
    definitions.setFirstUnprocessed(firstRowId);
  }

  /**
   * Logs the ids of new columns on shard 0 before other shards get values, so that a crash cannot
   * have them given out again.
   */
  void reserve(long tableId, List<ColumnDefinition> columns) {
    columns.forEach(column ->
        patch(tableId, PendingColumn.of(column), new long[0], NullColumns.of(column.type(), 0)));
    patches.flush(Durability.ON);
  }

  @Override
  public void patch(long tableId, PendingColumn column, long[] rowIds, ColumnVector values) {
    definitions.fills(tableId, column.id());
    patches.add(
        ColumnPatch.of(
            requireNonNull(transaction.committedCatalog().table(tableId)), column, rowIds, values));
  }

  @Override
  public void flushPatches() {
    patches.flush();
  }

  @Override
  public void endPass(long tableId) {
    transaction.reads().compute(tableId, (_, _) -> readsBeforePass);
  }

  @Override
  public Work plan() {
    IndexBuilds planned = definitions.planIndexes();
    indexes = planned;

    long checked =
        constraints.stream()
            .map(NewConstraint::table)
            .filter(table -> !transaction.scope().isCopy(table))
            .mapToLong(table -> state.liveRows(table.id()))
            .sum();
    return new Work(planned.tableIds(), planned.start() + checked);
  }

  @Override
  public long backlog(Set<Long> tableIds) {
    long rows = 0;
    for (long id : tableIds) {
      if (state.table(id) instanceof TableStore store) {
        rows += Math.min(store.liveRows(), store.settledBelow() - reached.below(id));
      }
    }
    return rows;
  }

  @Override
  public Watermark beginRound(Set<Long> tableIds) {
    long snapshot = transaction.snapshotTimestamp();
    Map<Long, Long> below = new HashMap<>();
    for (long id : tableIds) {
      if (state.table(id) instanceof TableStore store) {
        below.put(id, firstRowIdAfter(store, snapshot, reached.below(id)));
      }
    }
    since = reached;
    reached = new Watermark(snapshot, below);
    return reached;
  }

  /**
   * The id that separates the rows committed up to a pinned snapshot from all later ones. It takes
   * time by the number of those.
   *
   * @param least the result for an earlier snapshot, or 1
   */
  private static long firstRowIdAfter(TableStore store, long snapshot, long least) {
    long first = store.settledBelow();
    for (long rowId = first - 1; rowId >= least; rowId--) {
      long end = store.end(rowId);
      if (end > snapshot && !store.visible(rowId, snapshot)) {
        first = rowId;
      } else if (end != 0) {
        break;
      }
    }
    return first;
  }

  @Override
  public void index(LongConsumer read) {
    requireNonNull(indexes).advance(reached, read);
  }

  @Override
  public void validate(LongConsumer read) {
    constraints.forEach(new ConstraintValidation(transaction, false, since, read)::check);
  }

  @Override
  public void finish(Set<Long> checkedTables) {
    definitions.checked(checkedTables, reached.timestamp());
    requireNonNull(indexes).removeLimits();
    constraints.clear();
    reached = Watermark.START;
  }
}
