package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.RowMove;
import java.time.Clock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves rows to the shards that their distribution selects, while they are read and written.
 * Thread-safe.
 *
 * <p>While a table is marked as moving, readers and constraints look at all shards, and writers put
 * new versions in the right place. Each step moves a few rows in an ordinary transaction and skips
 * those that others have locked. When a whole pass finds no misplaced row, the mark is removed. The
 * mark is in the catalog, so that a move resumes after a restart.
 *
 * <p>When no table is moving, the groups without shards are drained: their history and their stale
 * spans move too, which otherwise stay where they were written.
 *
 * <p>A step changes a table only with the exclusive lock of its {@link Transaction#PLACEMENT}.
 * Statements that must not lose against a move hold that lock shared.
 */
public final class Rebalancer {
  /** The rows that one transaction moves at most. */
  private static final int MOVED_ROWS = 1_024;

  private static final String DRAINING = "the group has no shards";

  private final ShardCoordinator coordinator;
  private final MoveHistory history;
  private final TierRestorer tiers;
  private final CellUpkeep cells = new CellUpkeep();
  private final ReentrantLock lock = new ReentrantLock(true);
  private final Map<Long, Pass> passes = new HashMap<>();

  /** The tables that have left the groups without shards, under the catalog of a version. */
  private final Set<Long> drained = new HashSet<>();

  private long drainedVersion;
  private int turn;

  /** What a step has done. */
  public enum Outcome {
    /** Nothing is left to do. */
    DONE,
    /** There may be more. */
    ADVANCED,
    /** Other transactions are in the way; it should be repeated after a pause. */
    BLOCKED
  }

  /** A scan of some groups for the rows of a table that belong elsewhere. */
  private static final class Pass {
    /** The pass is void once this has changed. */
    final Object basis;

    final String reason;
    final int lastShard;

    /** The shard that was scanned last, and its misplaced rows that were not tried yet. */
    int shard;

    final MisplacedRows misplaced = new MisplacedRows();
    boolean found;
    boolean moved;
    boolean skipped;

    Pass(Object basis, String reason, int firstShard, int lastShard) {
      this.basis = basis;
      this.reason = reason;
      this.shard = firstShard - 1;
      this.lastShard = lastShard;
    }
  }

  /**
   * A rebalancer that does nothing until it is asked for a step.
   *
   * @param tierMover moves rows between the tiers of the shard with a number
   */
  public Rebalancer(
      ShardCoordinator coordinator, BiConsumer<Integer, RowMove> tierMover, Clock clock) {
    this.tiers = new TierRestorer(tierMover);
    this.coordinator = coordinator;
    this.history = new MoveHistory(clock);
  }

  /** What has moved since opening. */
  public MoveHistory history() {
    return history;
  }

  /** Scans a shard, moves some rows, or ends a move. Tables take turns. */
  public Outcome step() {
    lock.lock();
    try (ShardedTransaction transaction =
        new ShardedTransaction(coordinator, IsolationLevel.SNAPSHOT, false, false)) {
      transaction.setCaller(this, LockWait.SLEEPING, true);
      return step(transaction);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.SERIALIZATION_FAILURE && e.state() != SqlState.DEADLOCK_DETECTED) {
        throw e;
      }
      return Outcome.BLOCKED;
    } finally {
      lock.unlock();
    }
  }

  private Outcome step(ShardedTransaction transaction) {
    Catalog catalog = transaction.catalog();
    passes.keySet().removeIf(tableId -> catalog.table(tableId) == null);
    List<Distribution> distributions = catalog.sharding().distributions();
    for (Distribution distribution : distributions) {
      if (distribution.kind() == Distribution.Kind.SIMILARITY
          && cells.retrained(transaction, distribution) instanceof Distribution trained) {
        return commit(transaction, trained);
      }
    }
    List<Distribution> moving =
        distributions.stream().filter(each -> each.moving() != null).toList();
    return moving.isEmpty()
        ? drain(transaction)
        : advance(transaction, moving.get(Math.floorMod(turn++, moving.size())));
  }

  private Outcome advance(ShardedTransaction transaction, Distribution distribution) {
    TableDefinition table = requireNonNull(transaction.catalog().table(distribution.tableId()));
    ShardLayout layout = transaction.catalog().sharding().layout();
    Pass pass =
        resumed(
            table,
            new Pass(
                List.of(distribution, layout.groups()),
                requireNonNull(distribution.moving()),
                0,
                layout.usedGroups()));
    if (advance(transaction, table, pass) instanceof Outcome outcome) {
      return outcome;
    }
    if (pass.found) {
      return pass.moved ? Outcome.ADVANCED : Outcome.BLOCKED;
    }
    return commit(transaction, distribution.settled());
  }

  private Pass resumed(TableDefinition table, Pass fresh) {
    return passes.merge(table.id(), fresh, (old, _) -> old.basis.equals(fresh.basis) ? old : fresh);
  }

  /** Moves some rows; null at the end of the pass. */
  private @Nullable Outcome advance(
      ShardedTransaction transaction, TableDefinition table, Pass pass) {
    Router router = transaction.routing().relyingOn(table);
    if (pass.misplaced.isEmpty() || tiers.isFull()) {
      tiers.flush(transaction.catalog());
    }
    while (pass.misplaced.isEmpty() && pass.shard < pass.lastShard) {
      pass.misplaced.find(transaction, router, pass.shard + 1);
      pass.shard++;
    }
    if (pass.misplaced.isEmpty()) {
      passes.remove(table.id());
      return null;
    }
    if (!lockPlacement(transaction, table.id())) {
      return Outcome.BLOCKED;
    }
    pass.found = true;
    moveNext(transaction, router, pass);
    return Outcome.ADVANCED;
  }

  private Outcome drain(ShardedTransaction transaction) {
    Catalog catalog = transaction.catalog();
    ShardLayout layout = catalog.sharding().layout();
    if (layout.usedGroups() == layout.groups().count()) {
      return Outcome.DONE;
    }
    if (drainedVersion != catalog.version()) {
      drainedVersion = catalog.version();
      drained.clear();
    }
    for (TableDefinition table : pinnedTables(catalog)) {
      if (!drained.contains(table.id())) {
        Pass pass =
            resumed(
                table,
                new Pass(layout, DRAINING, layout.groups().count() + 1, layout.usedGroups()));
        if (advance(transaction, table, pass) instanceof Outcome outcome) {
          return outcome;
        }
        if (pass.skipped) {
          return Outcome.BLOCKED;
        }
        drained.add(table.id());
      }
    }
    transaction.change(
        new CatalogChange.SetShardMap(layout.drained(transaction.snapshotTimestamp()), DRAINING));
    transaction.commit();
    return Outcome.ADVANCED;
  }

  private static List<TableDefinition> pinnedTables(Catalog catalog) {
    return catalog.tables().values().stream()
        .flatMap(table ->
            Stream.of(
                catalog.sharding().isPartitioned(table.id()) ? HistoryTable.of(table) : null,
                StaleTable.of(table)))
        .filter(Objects::nonNull)
        .toList();
  }

  /** It never waits, so that no statement queues behind the rebalancer. */
  private static boolean lockPlacement(Transaction transaction, long tableId) {
    TableDefinition table = requireNonNull(transaction.catalog().table(tableId));
    return transaction.claim(table, Transaction.PLACEMENT, LockStrength.EXCLUSIVE, false);
  }

  private static Outcome commit(Transaction transaction, Distribution changed) {
    if (!lockPlacement(transaction, changed.tableId())) {
      return Outcome.BLOCKED;
    }
    transaction.change(new CatalogChange.SetDistribution(changed));
    transaction.commit();
    return Outcome.ADVANCED;
  }

  /** Moves the next rows, except those that others have changed or locked. */
  private void moveNext(ShardedTransaction transaction, Router router, Pass pass) {
    TableDefinition table = router.table();
    TableReader reader = transaction.read(table);
    MisplacedRows.Portion portion = pass.misplaced.take(MOVED_ROWS);
    boolean skippedBefore = pass.skipped;
    pass.skipped = true; // Until the rows are committed.

    // The shard may be on another node, and writers would wait during a round trip for each row.
    long[] claimed =
        transaction
            .branches()
            .on(pass.shard)
            .operations()
            .claimVisible(table, Arrays.stream(portion.rowIds()).map(ShardRowIds::local).toArray());
    long[] rowIds = ShardRowIds.global(pass.shard, claimed, claimed.length);
    if (rowIds.length > 0) {
      int[] targets =
          router.place(
              Batches.peek(reader, rowIds, Batches.ordinals(router.key())).columns(),
              rowIds.length);
      transaction.enforceForeignKeys(false); // No key appears or disappears.
      PartitionedWrites writes = new PartitionedWrites(transaction.branches(), router);
      int first = 0;
      for (long[] some :
          reader.batches(rowIds, rowIds.length, Batches.allColumns(table), new ScanStatistics())) {
        writes.move(some, Arrays.copyOfRange(targets, first, first + some.length), new BitSet());
        first += some.length;
      }
      transaction.commit(
          CommitWait.SLEEPING,
          () -> tiers.add(transaction.branches().begun(), table, portion.place()));
      pass.moved = true;
      history.add(table.id(), pass.shard, targets, pass.reason);
    }
    pass.skipped = skippedBefore || rowIds.length < portion.rowIds().length;
  }
}
